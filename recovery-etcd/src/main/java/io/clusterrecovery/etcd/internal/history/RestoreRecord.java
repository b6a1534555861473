package io.clusterrecovery.etcd.internal.history;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.internal.JsonText;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The record that a verified restore leaves on the host, so that the same restore is recognised
 * when it is asked for again: {@code /var/lib/cluster-recovery/RUN/restore.json}.
 *
 * @param verifiedAt ISO-8601, UTC
 * @param revision its revision when it was verified
 */
public record RestoreRecord(
    String run,
    String member,
    String snapshotSha256,
    String clusterId,
    String verifiedAt,
    long revision) {

  /** A restore adds so much to the highest revision that it has seen, where etcd's tool can. */
  public static final long BUMP = 1_000_000_000;

  /** A later version may know more of it. */
  private static final ObjectMapper JSON =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  private static final String NAME = "restore.json";

  /** Argument: the folder of a run that is left out. */
  private static final String REVISIONS =
      HostScripts.load(RestoreRecord.class, "restored-revisions.sh");

  /** {@return whether only a restore explains the way from one revision to another} */
  public static boolean isLeap(long from, long to) {
    return to - from > BUMP / 2;
  }

  /** Every record on the host, whichever run wrote it. */
  public static List<RestoreRecord> readAll(RemoteHost host) {
    String script = HostScripts.load(RestoreRecord.class, "restore-records.sh");
    CommandResult result = runScript(host, "reading the records of earlier restores", script);
    return result.wholeOut().lines().flatMap(line -> parse(line).stream()).toList();
  }

  /**
   * {@return the highest revision that a restore by another run has recorded on the host; 0 if
   * there is none} Restores that were rolled back or never verified count too: clients may have
   * seen them.
   */
  public static long highestRevision(RemoteHost host, RunId except) {
    return highestRevision(
        runScript(
                host, "reading the revisions of earlier restores", REVISIONS, RunFolder.of(except))
            .out());
  }

  public static long highestRevision(String printed) {
    return printed
        .lines()
        .mapToLong(line ->
            line.matches("\\d{1,18}")
                ? Long.parseLong(line)
                : parse(line).map(RestoreRecord::revision).orElse(0L))
        .max()
        .orElse(0);
  }

  public void writeTo(RemoteHost host) {
    String path = RunFolder.of(new RunId(run)) + "/" + NAME;
    HostFile.write(host, path, Secret.of(JsonText.of(JSON, this)));
  }

  public boolean describes(String memberName, String sourceId) {
    return member.equals(memberName) && snapshotSha256.equals(sourceId);
  }

  public Instant verified() {
    return Instant.parse(verifiedAt);
  }

  private static Optional<RestoreRecord> parse(String line) {
    try {
      return Optional.ofNullable(JSON.readValue(line, RestoreRecord.class));
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }
}
