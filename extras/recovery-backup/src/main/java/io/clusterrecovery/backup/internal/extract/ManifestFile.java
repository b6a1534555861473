package io.clusterrecovery.backup.internal.extract;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.OwnerOnly;
import io.clusterrecovery.backup.internal.archive.ScratchFile;
import io.clusterrecovery.internal.shared.PrivateFolder;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects YAML documents on disk, and writes them in an order in which kubectl can apply them. */
public final class ManifestFile implements AutoCloseable {

  private static final String OTHERS = "*";

  /**
   * Quotas and webhooks come last, because they can refuse other objects until their controllers
   * run. A LimitRange would add its defaults to Pods that are older than it.
   */
  private static final List<String> ORDER =
      List.of(
          "namespaces",
          ObjectId.DEFINITIONS,
          "priorityclasses",
          "runtimeclasses",
          "storageclasses",
          "serviceaccounts",
          "clusterroles",
          "roles",
          "clusterrolebindings",
          "rolebindings",
          "secrets",
          "configmaps",
          "networkpolicies",
          ObjectId.VOLUMES,
          ObjectId.CLAIMS,
          "services",
          OTHERS,
          "limitranges",
          "resourcequotas",
          "apiservices.apiregistration.k8s.io",
          "mutatingwebhookconfigurations",
          "validatingwebhookconfigurations");

  private final FileChannel spool;
  private final List<Document> documents = new ArrayList<>();

  private record Document(int rank, String id, long start, int length) {}

  /** Keeps the documents in a new file of that folder. */
  public ManifestFile(PrivateFolder folder) throws IOException {
    this.spool = create(folder.file("documents"));
  }

  private static FileChannel create(Path file) throws IOException {
    return FileChannel.open(
        file,
        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE),
        OwnerOnly.file(file));
  }

  void add(ObjectId id, String yaml) {
    byte[] bytes = ("---\n" + yaml).getBytes(UTF_8);
    int rank = ORDER.indexOf(ORDER.contains(id.kind()) ? id.kind() : OTHERS);
    try {
      documents.add(new Document(rank, id.toString(), spool.position(), bytes.length));
      Channels.newOutputStream(spool).write(bytes);
    } catch (IOException e) {
      throw ScratchFile.unwritable(e);
    }
  }

  /**
   * Writes a new file of mode 0600, and deletes it after a failure. Writes none without documents,
   * since kubectl refuses an empty one.
   */
  public Optional<Path> writeTo(Path file) throws IOException {
    if (documents.isEmpty()) {
      return Optional.empty();
    }
    documents.sort(Comparator.comparingInt(Document::rank).thenComparing(Document::id));
    OutputStream out = new BufferedOutputStream(Channels.newOutputStream(create(file)));
    try (out) {
      for (Document document : documents) {
        out.write(
            Channels.newInputStream(spool.position(document.start()))
                .readNBytes(document.length()));
      }
    } catch (IOException e) {
      Files.deleteIfExists(file);
      throw e;
    }
    return Optional.of(file);
  }

  @Override
  public void close() throws IOException {
    spool.close();
  }
}
