package io.clusterrecovery.backup.internal.archive;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.internal.shared.master.MasterPaths;
import io.kubernetes.client.openapi.JSON;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The last entry of a backup: what the backup is of, and the digest of each other entry.
 *
 * @param cluster the UID of the namespace kube-system
 * @param time ISO 8601, in UTC
 * @param revision the snapshot has at least this one
 * @param member the master that has sent the snapshot
 * @param gaps what a recovery needs, and the backup does not hold
 */
public record Manifest(
    int format,
    String cluster,
    String time,
    long revision,
    boolean stale,
    String platform,
    String member,
    Map<String, String> versions,
    List<String> gaps,
    List<Host> hosts,
    List<Entry> entries) {
  /** The version of the format that this release writes. */
  public static final int FORMAT = 1;

  static final String NAME = "manifest.json";

  /** Each of the most files that a backup can have takes about twenty. */
  private static final long MOST_TOKENS = 100L * MasterFile.MOST;

  /** A later release may know more fields. */
  private static final ObjectMapper JSON =
      new ObjectMapper(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxTokenCount(MOST_TOKENS).build())
                  .build())
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(
              DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

  /**
   * A master whose files are in the backup. A text is empty where the master has no such thing.
   *
   * @param etcdClient the files of authority, certificate and key by which a client reaches etcd
   * @param dataOwner user and group of etcd's data directory
   * @param lacking the files that its control plane names, and that the backup does not hold
   */
  public record Host(
      String name,
      String address,
      String member,
      String clientUrl,
      List<String> etcdClient,
      boolean apiServer,
      String dataDirectory,
      String dataOwner,
      List<Unit> units,
      List<String> lacking,
      Layout layout) {}

  /**
   * The places of a master's files. All lists are empty in the backups of earlier releases.
   *
   * @param named the files outside the site's places that the backup holds because the control
   *     plane uses them
   * @param absent the paths that the control plane names, and that were no files
   * @param linked the files behind a link, whose real folders are not recorded
   * @param folders those above the files, except the operating system's own
   */
  public record Layout(
      List<String> named, List<String> absent, List<String> linked, List<Folder> folders) {
    public static final Layout UNKNOWN = new Layout(List.of(), List.of(), List.of(), List.of());
  }

  /**
   * A folder of a master.
   *
   * @param mode in octal digits
   * @param owner user and group, with a colon between them
   */
  public record Folder(String path, String mode, String owner) {
    public Folder {
      if (!MasterPaths.isPlain(path) || !mode.matches("[0-7]{1,4}") || !MasterFile.isOwner(owner)) {
        throw new IllegalArgumentException("a folder has no valid path, mode or owner");
      }
    }
  }

  /**
   * A unit of systemd.
   *
   * @param file the path of its unit file
   * @param program the path of the program that it starts
   * @param user empty for root
   */
  public record Unit(String name, String file, String program, String user, boolean enabled) {}

  /** Another entry of the archive. */
  public record Entry(String name, long length, String sha256) {}

  /** {@return the name of the backup} */
  public BackupName name() {
    return BackupName.of(cluster, Instant.parse(time), revision);
  }

  Manifest with(List<String> lacking, List<Entry> written) {
    return new Manifest(
        format, cluster, time, revision, stale, platform, member, versions, lacking, hosts,
        written);
  }

  byte[] bytes() throws IOException {
    return JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(this);
  }

  static Manifest parse(byte[] bytes) throws IOException {
    JsonNode tree = JSON.readTree(bytes);
    if (tree.path("format").asInt() != FORMAT) {
      throw new IOException(
          "its manifest has another format than %s, so it may be from a newer release"
              .formatted(FORMAT));
    }
    for (JsonNode host : tree.path("hosts")) {
      if (host instanceof ObjectNode fields) {
        fields.putIfAbsent("layout", JSON.valueToTree(Layout.UNKNOWN));
      }
    }
    return JSON.treeToValue(tree, Manifest.class);
  }
}
