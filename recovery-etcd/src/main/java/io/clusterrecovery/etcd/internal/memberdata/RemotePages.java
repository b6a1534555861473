package io.clusterrecovery.etcd.internal.memberdata;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Command;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.internal.storage.BoltSource;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The pages of a database on a host, many with one command where a walk says which come next: they
 * are all over the file, and a command for each would take minutes.
 */
final class RemotePages implements BoltSource {
  /** The first pages often tell enough. */
  private static final int FIRST = 8;

  /** Half a MiB of the usual page size. */
  private static final int MOST = 128;

  private static final int OVERFLOW_AT = 12;

  /**
   * Arguments: the file, the page size. Reads lines with a page and how many are wanted from it.
   */
  private static final String SCRIPT = HostScripts.load(RemotePages.class, "read-pages.sh");

  private final RemoteBlocks blocks;
  private final String path;
  private final Map<Long, List<Run>> expected = new HashMap<>();
  private final Map<Long, byte[]> fetched = new HashMap<>();
  private int together = FIRST;

  /** Some pages, one after the other in the file: a first page, or its overflow. */
  private record Run(long page, int count, int pageSize, boolean overflow) {
    long position() {
      return page * pageSize;
    }

    int bytes() {
      return count * pageSize;
    }
  }

  RemotePages(RemoteHost host, String path) {
    this.blocks = new RemoteBlocks(host, path);
    this.path = path;
  }

  RemoteBlocks blocks() {
    return blocks;
  }

  @Override
  public long size() throws IOException {
    return blocks.size();
  }

  @Override
  public void expect(List<Long> pages, int pageSize) {
    expect(pages.stream().map(page -> new Run(page, 1, pageSize, false)).toList());
  }

  private void expect(List<Run> runs) {
    for (int i = 0; i < runs.size(); i++) {
      expected.put(runs.get(i).position(), runs.subList(i, runs.size()));
    }
  }

  @Override
  public void read(long position, ByteBuffer buffer) throws IOException {
    List<Run> next = expected.remove(position);
    if (next != null && !fetched.containsKey(position)) {
      List<Run> some = batch(next);
      fetch(some);
      if (!some.get(0).overflow) {
        together = Math.min(2 * together, MOST);
        expect(overflows(some));
      }
    }
    byte[] known = fetched.remove(position);
    if (known != null && known.length == buffer.remaining()) {
      buffer.put(known);
    } else {
      blocks.read(position, buffer);
    }
  }

  /** The first runs, as many as one command can fetch. */
  private List<Run> batch(List<Run> next) {
    int count = 0;
    long bytes = 0;
    for (Run run : next) {
      bytes += run.bytes();
      if (count == together || bytes > RemoteBlocks.LARGEST_FETCH) {
        break;
      }
      count++;
    }
    return next.subList(0, count);
  }

  /**
   * The overflow of these pages, by their headers. One that is too long for a command is read in
   * pieces when it is needed, and a damaged header is left to its reader.
   */
  private List<Run> overflows(List<Run> firsts) {
    List<Run> overflows = new ArrayList<>();
    for (Run first : firsts) {
      ByteBuffer page = ByteBuffer.wrap(requireNonNull(fetched.get(first.position())));
      int count = page.order(ByteOrder.LITTLE_ENDIAN).getInt(OVERFLOW_AT);
      if (count > 0 && count <= RemoteBlocks.LARGEST_FETCH / first.pageSize) {
        overflows.add(new Run(first.page + 1, count, first.pageSize, true));
      }
    }
    return overflows;
  }

  private void fetch(List<Run> wanted) throws IOException {

    List<Run> inOrder = wanted.stream().sorted(Comparator.comparingLong(Run::page)).toList();
    String pageSize = Integer.toString(inOrder.get(0).pageSize);
    Command reading = HostScripts.sh(SCRIPT, path, pageSize);
    int length = inOrder.stream().mapToInt(Run::bytes).sum();
    byte[] bytes = blocks.bytes(reading.stdin(Secret.of(lines(inOrder))), length);
    int at = 0;
    for (Run run : inOrder) {
      int end = at + run.bytes();
      fetched.put(run.position(), Arrays.copyOfRange(bytes, at, end));
      at = end;
    }
  }

  /** Neighbours are read in one go: that is most of them. */
  private static String lines(List<Run> inOrder) {
    StringBuilder lines = new StringBuilder();
    long page = inOrder.get(0).page;
    long end = page;
    for (Run run : inOrder) {
      if (run.page != end) {
        lines.append("%s %s\n".formatted(page, end - page));
        page = run.page;
      }
      end = run.page + run.count;
    }
    return lines.append("%s %s\n".formatted(page, end - page)).toString();
  }
}
