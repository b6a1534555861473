package io.clusterrecovery.backup.internal.extract;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.collect.YamlText;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.internal.shared.files.EditedText;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;

/**
 * Finds encryption configurations: in a file, in OpenShift's archive of static resources, and in a
 * snapshot's Secrets.
 */
public record KeySources(EncryptionKeys keys, Findings findings) {

  /**
   * The name of OpenShift's Secrets and of their entry (library-go, {@code
   * pkg/operator/encryption}).
   */
  private static final String NAME = "encryption-config";

  private static final Pattern KEY_SECRET =
      Pattern.compile("openshift-(config-managed|(kube-|oauth-)?apiserver)/" + NAME + "(-.*)?");

  /** An archive has one configuration. The limit keeps any other archive out of memory. */
  private static final int MOST_IN_ARCHIVE = 30;

  /** Adds the keys of a configuration, of a Secret that wraps one, or of OpenShift's archive. */
  public void read(Path file) {
    String next =
        "Give a copy of the file that the API server's --encryption-provider-config names, or OpenShift's static_kuberesources_DATE.tar.gz.";
    try {
      if (!addFile(file)) {
        throw refused(
            Code.FILE_UNREADABLE,
            "%s is no EncryptionConfiguration, and holds none.".formatted(file),
            next);
      }
    } catch (IOException e) {
      throw refused(
          Code.FILE_UNREADABLE,
          "The encryption configuration %s cannot be read: %s."
              .formatted(file, FailureText.of(e, file)),
          next,
          e);
    }
  }

  /**
   * Offers OpenShift's archives in a snapshot's folder, whatever their date: a wrong key decrypts
   * nothing.
   */
  public void offerArchivesBeside(Path snapshot) {
    Path folder = snapshot.toAbsolutePath().resolveSibling("");
    keys.offer(() -> {
      try (Stream<Path> files = Files.list(folder)) {
        files
            .filter(file ->
                String.valueOf(file.getFileName()).matches("static_kuberesources.*\\.tar\\.gz"))
            .forEach(this::addArchive);
      } catch (IOException e) {
        noteUnreadable(folder, e);
      }
    });
  }

  /**
   * Adds the keys of OpenShift's archive, if the file exists. A damaged one costs only the objects
   * that need it.
   */
  public void addArchive(Path file) {
    try {
      if (Files.isRegularFile(file)) {
        addFile(file);
      }
    } catch (IOException e) {
      noteUnreadable(file, e);
    }
  }

  /** Offers the keys of OpenShift's own API servers, which encrypt Routes. */
  public void offerSecretsOf(Snapshot snapshot) {
    keys.offer(() ->
        snapshot.forEachEntry(entry -> {
          if (entry.kind().equals("secrets") && KEY_SECRET.matcher(entry.name()).matches()) {
            try {
              addTree(StoredObject.decode(entry, keys).tree());
            } catch (UnreadableValueException e) {
              findings
                  .notes()
                  .add(
                      "A Secret with OpenShift's keys for Routes is unreadable: %s."
                          .formatted(FailureText.of(e)));
            }
          }
        }));
  }

  private void noteUnreadable(Path file, IOException e) {
    findings
        .notes()
        .add(
            "%s cannot be searched for keys: %s."
                .formatted(PrivateFolder.origin(file), FailureText.of(e, file)));
  }

  /** {@return whether the file has a configuration} It is read once, so it can be a pipe. */
  private boolean addFile(Path file) throws IOException {
    try (PushbackInputStream in = new PushbackInputStream(Files.newInputStream(file), 2)) {
      byte[] start = in.readNBytes(2);
      in.unread(start);
      if (!GzipCompressorInputStream.matches(start, start.length)) {
        return addText(in);
      }
      try (TarArchiveInputStream tar = new TarArchiveInputStream(new GZIPInputStream(in))) {
        int found = 0;
        for (TarArchiveEntry entry;
            found < MOST_IN_ARCHIVE && (entry = tar.getNextEntry()) != null; ) {
          if (entry.getName().endsWith("/" + NAME) && addText(tar)) {
            found++;
          }
        }
        return found > 0;
      }
    }
  }

  private boolean addText(InputStream in) throws IOException {
    return addTree(YamlText.read(EditedText.decodeYaml(in.readNBytes(MasterFile.LARGEST))));
  }

  private boolean addTree(JsonNode tree) {
    Stream<JsonNode> wrapped =
        Stream.concat(
                tree.findValues("data").stream()
                    .flatMap(JsonNode::valueStream)
                    .flatMap(KeySources::decodeBase64),
                tree.path("stringData").valueStream().map(JsonNode::asText))
            .flatMap(text -> YamlText.parse(text).stream());
    List<JsonNode> configurations =
        Stream.concat(Stream.of(tree), wrapped)
            .filter(each -> each.path("resources").isArray())
            .toList();
    configurations.forEach(keys::add);
    return !configurations.isEmpty();
  }

  private static Stream<String> decodeBase64(JsonNode value) {
    try {
      return Stream.of(new String(Base64.getMimeDecoder().decode(value.asText()), UTF_8));
    } catch (IllegalArgumentException noBase64) {
      return Stream.empty();
    }
  }
}
