package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.internal.shared.HostCommands.runChecked;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Upload;
import io.clusterrecovery.etcd.internal.host.RestoreTool;
import io.clusterrecovery.internal.shared.HostScripts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * An {@code etcdutl} that the caller brings along for a host without one.
 *
 * @param file where it is on this machine
 * @param path where it goes on the host
 */
public record UploadedTool(Path file, String path) {
  private static final String PROBE =
      """
      help=$("$1" snapshot restore --help 2>&1) || { echo "$help" >&2; exit 1; }
      case $help in *--initial-cluster-token*) echo restores ;; esac
      case $help in *--bump-revision*--mark-compacted*) echo raises ;; esac
      """;

  /** {@return what speaks against it here} */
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

  /** Brings it there and looks at what it can do on that host. */
  public RestoreTool install(RemoteHost host, RunContext run) {
    host.upload(Upload.of(file, path).mode("0700"), run::transferred);
    CommandResult probed = host.run(HostScripts.sh(PROBE, path).asRoot());
    if (!probed.succeeded() || !probed.wholeOut().contains("restores")) {
      throw run.failure(
          Code.TOOL_MISSING,
          "%s cannot restore snapshots on %s: %s.".formatted(file, host.name(), probed.summary()),
          "Give an etcdutl for the operating system of that host. etcd and its data are unchanged.",
          null);
    }
    return new RestoreTool(path, probed.wholeOut().contains("raises"));
  }

  void remove(RemoteHost host) {
    runChecked(host, "removing " + path, Command.of("rm", "-f", "--", path).asRoot());
  }
}
