package io.clusterrecovery.backup.internal.archive;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.exceptionfactory.jagged.UnsupportedRecipientStanzaException;
import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Secret;
import io.clusterrecovery.internal.shared.files.Sha256;
import io.clusterrecovery.internal.shared.master.MasterPaths;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.BufferUnderflowException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a backup to its last byte, and compares each entry with the manifest. The masters' files
 * stay in memory, and no name from the archive becomes a path on this machine. For one reading.
 */
public final class ArchiveReader {
  private static final int BUFFER = 128 << 10;
  private static final int LARGEST_MANIFEST = 8 << 20;
  private static final Pattern OF_HOST =
      Pattern.compile(Contents.HOSTS + "([^/.][^/]*)(/.*)", Pattern.DOTALL);

  /** The advice for a damaged backup. */
  public static final String ANOTHER =
      "Use another copy of it, or another backup: 'recover backup list' shows them.";

  private final String name;
  private final Places places;
  private final boolean signed;
  private final Map<String, Path> targets;
  private final Map<String, Manifest.Entry> read = new HashMap<>();
  private final List<MasterFile> files = new ArrayList<>();
  private final byte[] buffer = new byte[BUFFER];
  private long inMemory;
  private @Nullable String kubeadm;
  private @Nullable Manifest manifest;

  /**
   * Reads nothing yet.
   *
   * @param name what messages call the backup
   * @param signed whether a pinned signer has signed it
   * @param targets new files for large entries, by the entries' names; others are only checked
   */
  public ArchiveReader(String name, Places places, boolean signed, Map<String, Path> targets) {
    this.name = name;
    this.places = places;
    this.signed = signed;
    this.targets = targets;
  }

  /**
   * {@return what the backup holds}
   *
   * @param progress gets the number of the encrypted bytes that were read
   * @throws RefusedException if the backup is damaged, or made for other keys
   */
  public Contents read(Path encrypted, List<Secret> keys, LongConsumer progress) {
    return decrypt(
        encrypted,
        keys,
        (plain, channel) -> {
          TarArchiveInputStream tar = new TarArchiveInputStream(plain, UTF_8.name());
          for (TarArchiveEntry entry = tar.getNextEntry();
              entry != null;
              entry = tar.getNextEntry()) {
            take(entry, tar, () -> progress.accept(position(channel)));
          }
          // age proves that nothing was cut off only with its last chunk.
          plain.transferTo(OutputStream.nullOutputStream());
          return contents();
        });
  }

  /** Decrypts a safety snapshot into a new file. It has a backup's envelope, but is no archive. */
  public void readSafetySnapshot(Path encrypted, List<Secret> keys, Path target) {
    decrypt(
        encrypted,
        keys,
        (plain, channel) -> {
          try (OutputStream out = ScratchFile.create(target, channel.size())) {
            return plain.transferTo(out);
          }
        });
  }

  private interface PlainReader<T> {
    T read(InputStream plain, FileChannel encrypted) throws IOException;
  }

  private <T> T decrypt(Path encrypted, List<Secret> keys, PlainReader<T> reader) {
    try (FileChannel channel = FileChannel.open(encrypted);
        InputStream plain = new BufferedInputStream(Envelope.opening(channel, keys), BUFFER)) {
      return reader.read(plain, channel);
    } catch (UnsupportedRecipientStanzaException e) {
      throw refused(
          Code.BACKUP_KEY_WRONG,
          "The backup %s was not encrypted to this key (%s)."
              .formatted(
                  name,
                  keys.stream()
                      .flatMap(key -> Envelope.recipientOf(key).stream())
                      .collect(Collectors.joining(", "))),
          "Give the private key of one of the 'recipients' that the site file had when the backup was taken.",
          e);
    } catch (IOException
        | GeneralSecurityException
        | BufferUnderflowException
        | IllegalArgumentException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw refused(
            Code.INTERRUPTED,
            "Reading the backup %s was interrupted.".formatted(name),
            "Run it again when you are ready.",
            e);
      }
      throw refused(
          Code.BACKUP_DAMAGED,
          "The backup %s is cut short, changed, or no backup: %s."
              .formatted(name, FailureText.of(e)),
          ANOTHER,
          e);
    }
  }

  private static long position(FileChannel channel) {
    try {
      return channel.position();
    } catch (IOException closed) {
      return 0; // The next read tells why.
    }
  }

  private void take(TarArchiveEntry entry, InputStream content, Runnable progress)
      throws IOException {
    String path = entry.getName();
    if (entry.getLinkFlag() != TarArchiveEntry.LF_NORMAL
        || entry.isSparse()
        || read.containsKey(path)
        || manifest != null) {
      throw damaged("holds '%s' twice, after its manifest, or not as a plain file".formatted(path));
    }
    switch (path) {
      case Contents.SNAPSHOT, Contents.STATIC_RESOURCES -> large(entry, content, progress);
      case Contents.KUBEADM ->
          kubeadm = new String(small(entry, content, MasterFile.LARGEST), UTF_8);
      case Manifest.NAME -> manifest = Manifest.parse(small(entry, content, LARGEST_MANIFEST));
      default -> files.add(ofMaster(entry, content));
    }
  }

  private MasterFile ofMaster(TarArchiveEntry entry, InputStream content) throws IOException {
    Matcher parts = OF_HOST.matcher(entry.getName());
    String owner = entry.getUserName() + ":" + entry.getGroupName();
    if (!parts.matches() || !MasterPaths.isPlain(parts.group(2)) || !MasterFile.isOwner(owner)) {
      throw damaged(
          "names a path outside its places, or no valid owner: '%s'".formatted(entry.getName()));
    }
    return new MasterFile(
        parts.group(1),
        parts.group(2),
        entry.getMode() & 0777,
        owner,
        Secret.of(small(entry, content, MasterFile.LARGEST)));
  }

  private byte[] small(TarArchiveEntry entry, InputStream content, int limit) throws IOException {
    inMemory += entry.getSize();
    if (entry.getSize() > limit
        || inMemory > MasterFile.LARGEST_SUM + LARGEST_MANIFEST
        || files.size() > MasterFile.MOST) {
      throw damaged(
          "has more or larger files than a backup can have, such as '%s'"
              .formatted(entry.getName()));
    }
    byte[] bytes = content.readAllBytes();
    read.put(entry.getName(), new Manifest.Entry(entry.getName(), bytes.length, Sha256.hex(bytes)));
    return bytes;
  }

  private void large(TarArchiveEntry entry, InputStream content, Runnable progress)
      throws IOException {
    MessageDigest digest = Sha256.newDigest();
    Path target = targets.get(entry.getName());
    try (OutputStream out =
        target == null
            ? OutputStream.nullOutputStream()
            : ScratchFile.create(target, entry.getSize())) {
      for (int count; (count = content.readNBytes(buffer, 0, BUFFER)) > 0; progress.run()) {
        digest.update(buffer, 0, count);
        out.write(buffer, 0, count);
      }
    }
    read.put(
        entry.getName(),
        new Manifest.Entry(
            entry.getName(), entry.getSize(), HexFormat.of().formatHex(digest.digest())));
  }

  private Contents contents() {
    if (manifest == null || !read.containsKey(Contents.SNAPSHOT)) {
      throw damaged("is incomplete: it lacks its manifest or its snapshot");
    }
    read.remove(Manifest.NAME);
    Set<Manifest.Entry> listed = new HashSet<>(manifest.entries());
    Optional<Manifest.Entry> odd =
        Stream.concat(
                read.values().stream().filter(entry -> !listed.contains(entry)),
                listed.stream().filter(entry -> !read.containsKey(entry.name())))
            .findFirst();
    if (odd.isPresent()) {
      throw damaged("does not match its manifest at '%s'".formatted(odd.get().name()));
    }
    for (MasterFile file : files) {
      requirePlace(file, manifest);
    }
    return new Contents(manifest, List.copyOf(files), Optional.ofNullable(kubeadm));
  }

  /**
   * A pinned signer is trusted with units that run as root, and so with the files that they use.
   */
  private void requirePlace(MasterFile file, Manifest described) {
    boolean named =
        signed
            && described.hosts().stream()
                .anyMatch(host ->
                    host.name().equals(file.host()) && host.layout().named().contains(file.path()));
    if (!named && !places.contain(file.path())) {
      throw refused(
          Code.BACKUP_DAMAGED,
          "The backup %s names a path outside its places: %s of %s."
              .formatted(name, file.path(), file.host()),
          "If that path belongs to your control plane, add it to 'files' in the site file's section 'backup'. If not, use another backup.");
    }
  }

  private RefusedException damaged(String how) {
    return refused(Code.BACKUP_DAMAGED, "The backup %s %s.".formatted(name, how), ANOTHER);
  }
}
