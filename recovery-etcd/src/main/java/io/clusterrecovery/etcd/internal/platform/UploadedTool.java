package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Upload;
import io.clusterrecovery.etcd.internal.host.RestoreTool;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * An {@code etcdutl} that the caller brings along for a host without one.
 *
 * @param file where it is on this machine
 * @param path where it goes on the host
 */
public record UploadedTool(Path file, String path) implements TemporaryTool {
  private static final String PROBE =
      """
      help=$("$1" snapshot restore --help 2>&1) || { status=$?; echo "$help" >&2; exit "$status"; }
      case $help in *--initial-cluster-token*) echo restores ;; esac
      case $help in *--bump-revision*--mark-compacted*) echo raises ;; esac
      """;

  @Override
  public String origin() {
    return file + ", uploaded by the SDK";
  }

  @Override
  public boolean raisesRevisions() {
    return false;
  }

  @Override
  public List<Refusal> refusals() {
    if (Files.isRegularFile(file) && Files.isReadable(file)) {
      return List.of();
    }
    return List.of(
        new Refusal(
            Code.TOOL_MISSING,
            "The SDK cannot upload the restore tool %s: this machine has no such file, or this user may not read it."
                .formatted(file),
            "Give the path of an etcdutl for the operating system of the host."));
  }

  @Override
  public RestoreTool install(RemoteHost host, RunContext run) {
    host.upload(Upload.of(file, path).mode("0700"), run::transferred);
    return probe(host, path, file.toString(), run);
  }

  /** {@return what a tool on a host can do} */
  public static RestoreTool probe(RemoteHost host, String path, String origin, RunContext run) {
    CommandResult probed =
        HostCommands.ask(
            host, "trying " + origin, HostScripts.sh(PROBE, path).asRoot().env("ETCDCTL_API", "3"));
    if (HostCommands.couldNotRun(probed)) {
      throw RestoreCommand.notRun(origin, host, probed, run);
    }
    if (!probed.succeeded() || !probed.wholeOut().contains("restores")) {
      throw run.failure(
          Code.TOOL_MISSING,
          "%s cannot restore snapshots on %s: %s."
              .formatted(origin, labelOf(host), probed.summary()),
          "Give an etcdutl for the operating system of that host. etcd and its data are unchanged.",
          null);
    }
    return new RestoreTool(path, probed.wholeOut().contains("raises"));
  }
}
