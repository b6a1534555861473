package io.clusterrecovery.etcd.internal.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes a new bbolt database, bucket by bucket and in the order of the keys. Memory does not grow
 * with it. The layout is that of bbolt's {@code internal/common/page.go} and {@code meta.go}.
 */
public final class BoltOutput {
  private static final int ELEMENT = 16;
  private static final int META = 0x04;

  /** A leaf of one page would leave half of it empty beside a value of 2 KiB. */
  private static final int LEAF_PAGES = 4;

  private final FileChannel file;
  private final int pageSize;
  private final Tree buckets = new Tree(true);
  private long nextPage = 2;

  /** Gives a bucket its entries, in the order of their keys. */
  @FunctionalInterface
  public interface Filling {
    void fill(Tree bucket) throws IOException;
  }

  /** An entry of a leaf, or the first key of a branch's child. */
  private record Element(ByteBuffer key, ByteBuffer value, long child) {
    int size() {
      return ELEMENT + key.remaining() + value.remaining();
    }
  }

  /** Begins a database in an empty file. */
  public BoltOutput(FileChannel file, int pageSize) {
    this.file = file;
    this.pageSize = pageSize;
  }

  /** Adds a bucket. They must come in the order of their names. */
  public void bucket(String name, Filling filling) throws IOException {
    Tree tree = new Tree(false);
    filling.fill(tree);
    buckets.add(UTF_8.encode(name), allocate(2 * Long.BYTES).putLong(0, tree.finish()));
  }

  /** Writes the list of buckets, an empty list of free pages, and both meta pages. */
  public void finish() throws IOException {
    long root = buckets.finish();
    long freelist = nextPage++;
    write(page(freelist, BoltPages.FREELIST, 0, 1));
    for (int id = 0; id < 2; id++) {
      ByteBuffer page = page(id, META, 0, 1);
      new BoltMeta(pageSize, root, freelist, nextPage, id).writeTo(page);
      write(page);
    }
  }

  private ByteBuffer page(long id, int kind, int count, int pages) {
    return allocate(pages * pageSize)
        .putLong(0, id)
        .putShort(8, (short) kind)
        .putShort(10, (short) count)
        .putInt(12, pages - 1);
  }

  private void write(ByteBuffer page) throws IOException {
    long start = page.getLong(0) * pageSize;
    while (page.hasRemaining()) {
      file.write(page, start + page.position());
    }
  }

  private static ByteBuffer allocate(int size) {
    return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** The tree of one bucket. It keeps one unwritten page of each level, the leaves' first. */
  public final class Tree {
    private final boolean ofBuckets;
    private final List<List<Element>> levels = new ArrayList<>(List.of(new ArrayList<>()));
    private long leafSize = BoltPages.HEADER;

    private Tree(boolean ofBuckets) {
      this.ofBuckets = ofBuckets;
    }

    /** Adds a copy of an entry whose key comes after all earlier ones. */
    public void add(ByteBuffer key, ByteBuffer value) throws IOException {
      Element entry = new Element(copy(key), copy(value), 0);
      List<Element> leaf = levels.getFirst();
      if (!leaf.isEmpty() && leafSize + entry.size() > (long) LEAF_PAGES * pageSize) {
        flush(0, leaf);
        leafSize = BoltPages.HEADER;
      }
      leaf.add(entry);
      leafSize += entry.size();
    }

    private static ByteBuffer copy(ByteBuffer bytes) {
      return allocate(bytes.remaining()).put(0, bytes, bytes.position(), bytes.remaining());
    }

    /**
     * A full branch leaves two children to the next one, because bbolt panics at a branch with one
     * ({@code rebalance} in node.go).
     */
    private void flush(int level, List<Element> elements) throws IOException {
      Element child = new Element(elements.getFirst().key(), allocate(0), write(level, elements));
      elements.clear();
      if (levels.size() == level + 1) {
        levels.add(new ArrayList<>());
      }
      List<Element> branch = levels.get(level + 1);
      branch.add(child);
      if (branch.size() >= 4 && sizeOf(branch) > pageSize) {
        flush(level + 1, branch.subList(0, branch.size() - 2));
      }
    }

    /** {@return the root page} */
    private long finish() throws IOException {
      for (int level = 0; level < levels.size() - 1; level++) {
        flush(level, levels.get(level));
      }
      return write(levels.size() - 1, levels.getLast());
    }

    private static int sizeOf(List<Element> elements) {
      return BoltPages.HEADER + elements.stream().mapToInt(Element::size).sum();
    }

    private long write(int level, List<Element> elements) throws IOException {
      long id = nextPage;
      int pages = Math.ceilDiv(sizeOf(elements), pageSize);
      nextPage += pages;
      ByteBuffer page =
          page(id, level == 0 ? BoltPages.LEAF : BoltPages.BRANCH, elements.size(), pages);
      int at = BoltPages.HEADER;
      int data = at + ELEMENT * elements.size();
      for (Element element : elements) {
        int keySize = element.key().remaining();
        int valueSize = element.value().remaining();
        if (level == 0) {
          page.putInt(at, ofBuckets ? 1 : 0).putInt(at + 4, data - at);
          page.putInt(at + 8, keySize).putInt(at + 12, valueSize);
        } else {
          page.putInt(at, data - at).putInt(at + 4, keySize).putLong(at + 8, element.child());
        }
        page.put(data, element.key(), 0, keySize)
            .put(data + keySize, element.value(), 0, valueSize);
        data += keySize + valueSize;
        at += ELEMENT;
      }
      BoltOutput.this.write(page);
      return id;
    }
  }
}
