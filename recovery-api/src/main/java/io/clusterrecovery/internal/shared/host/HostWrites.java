package io.clusterrecovery.internal.shared.host;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import java.util.Optional;

/** Finds a host that answers, but whose disk takes neither a lock nor a run's records. */
public final class HostWrites {

  public static final String SCRIPT_NAME = "can-write.sh";

  private static final String SCRIPT = HostScripts.load(HostWrites.class, SCRIPT_NAME);
  private static final String FOLDER = RunFolder.ROOT;
  private static final String WITHOUT_IT =
      " To go on without %s, switch off that host and keep it off. 'recover diagnose' then prints the commands.";

  private HostWrites() {}

  /** {@return the refusal of a host that cannot be written to} Throws if the host does not tell. */
  public static Optional<Refusal> refusal(RemoteHost host) {
    return refusalFor(
        labelOf(host), HostCommands.runScript(host, "checking the disk", SCRIPT, FOLDER).out());
  }

  /**
   * Likewise, but a failed read becomes a note. The host's lock still comes before any change
   * there.
   */
  public static Optional<Refusal> refusalOrNote(RemoteHost host) {
    return Reading.find(() -> refusal(host))
        .orNote("whether %s can be written to".formatted(labelOf(host)));
  }

  /** {@return the refusal, if the message of a failed write in the SDK's folder blames the disk} */
  public static Optional<Refusal> refusalFor(String host, String message) {
    if (message.contains("No space left") || message.contains("quota exceeded")) {
      return Optional.of(
          new Refusal(
              Code.DISK_FULL,
              "The run must write to %s on %s, but that file system is full."
                  .formatted(FOLDER, host),
              "Free some space or inodes there, and try again." + WITHOUT_IT.formatted(host)));
    }
    return message.contains("Read-only file system")
        ? Optional.of(readOnly(host, FOLDER))
        : Optional.empty();
  }

  public static Refusal readOnly(String host, String folder) {
    return new Refusal(
        Code.READ_ONLY,
        "The run must write to %s on %s, but that file system is read-only."
            .formatted(folder, host),
        "Look for a disk error in 'dmesg' there, mount the file system for writing, and try again."
            + WITHOUT_IT.formatted(host));
  }
}
