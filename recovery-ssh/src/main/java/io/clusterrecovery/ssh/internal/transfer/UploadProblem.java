package io.clusterrecovery.ssh.internal.transfer;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.Upload;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.HostErrorText;
import io.clusterrecovery.ssh.internal.shell.Exec;
import io.clusterrecovery.ssh.internal.shell.Replies;
import io.clusterrecovery.ssh.internal.shell.Reply;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The messages for the failures of an upload. */
final class UploadProblem {
  private static final String AGAIN =
      "Correct the problem on the host, then upload the file again.";

  private UploadProblem() {}

  static Optional<RefusedException> ofPlace(Reply there, Upload upload, Failures failures) {
    String missing = there.get("missing");
    if (!missing.isEmpty()) {
      return Optional.of(
          failures.refused(
              Code.TOOL_MISSING,
              "these programs are missing, but an upload needs them: " + missing + ".",
              "Install coreutils on the host."));
    }
    String found =
        switch (there.get("place")) {
          case "read-only" -> "its folder " + there.get("folder") + " is not writable";
          case "blocked" -> "a part of the path is not a folder";
          case "other" -> "the path exists, but is not a regular file";
          case "owner" -> "the host has no user or group " + upload.owner();
          default -> "";
        };
    return found.isEmpty()
        ? Optional.empty()
        : Optional.of(refused(there.get("place"), upload.to() + ": " + found + ".", failures));
  }

  private static RefusedException refused(String place, String found, Failures failures) {
    return place.equals("read-only")
        ? failures.refused(
            Code.READ_ONLY,
            found,
            "Find out why. Linux makes a file system read-only after a disk error. Then upload the"
                + " file again, or use another path.")
        : failures.refused(Code.COMMAND_FAILED, found, AGAIN);
  }

  /** The failure that the host has reported instead of the digest. */
  static RecoveryException whileSending(
      Replies replies, Exec exec, Upload upload, Failures failures) {
    String place = replies.get("place").or(() -> replies.get("owner")).orElse("");
    if (!place.isEmpty()) {
      return notPlaced(place, upload, failures);
    }
    String said = exec.err().text().strip();
    Code code = HostErrorText.code(said);
    return code == Code.COMMAND_FAILED
        ? broken(upload, null, failures)
        : failed(code, said, upload, failures);
  }

  static StepFailedException notPlaced(String said, Upload upload, Failures failures) {
    return failed(HostErrorText.code(said), said, upload, failures);
  }

  static StepFailedException broken(
      Upload upload, @Nullable RecoveryException last, Failures failures) {
    return failures.failed(
        Code.CONNECTION_LOST,
        "the connection broke during the upload of %s%s."
            .formatted(upload.to(), last == null ? "" : ", and could not be restored"),
        "whether the complete file was put in place; an incomplete file was not",
        "Upload the file again. Data that has already arrived is not sent again.",
        last);
  }

  static StepFailedException changed(LocalFile file, Upload upload, Failures failures) {
    String found = "the file " + file.path() + " changed during the upload";
    return failed(Code.FILE_UNREADABLE, found, upload, failures);
  }

  static StepFailedException failed(Code code, String said, Upload upload, Failures failures) {
    return failures.failed(
        code,
        upload.to() + " was not changed, and the uploaded data was removed: " + said + ".",
        "nothing",
        AGAIN);
  }
}
