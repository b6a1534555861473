package io.clusterrecovery.etcd.internal.platform.staticpod;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.Code;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.host.RestoreTool;
import io.clusterrecovery.etcd.internal.platform.ForceNewCluster.Version;
import io.clusterrecovery.etcd.internal.platform.TemporaryTool;
import io.clusterrecovery.etcd.internal.platform.UploadedTool;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The restore tool in etcd's own image: kubeadm installs none on the host. It comes from etcd's
 * running container, or from the runtime's store: by ctr, by podman for CRI-O, or by docker.
 *
 * @param pid the process of etcd's container; empty if none runs
 */
record ImageTool(
    String image, String pid, boolean needsRunningEtcd, Optional<Version> version, String path)
    implements TemporaryTool {
  private static final String SCRIPT =
      ToolFolders.IN_PATH + HostScripts.load(ImageTool.class, "image-tool.sh");

  /** {@return the tool, if the host has a way to it} */
  static Optional<ImageTool> of(
      RemoteHost host, PodManifest etcd, RestorePaths paths, Supplier<Optional<Version>> version) {
    String pid =
        StaticPodProcesses.on(host).running(etcd).map(process -> "" + process.pid()).orElse("");
    return Reading.of(() ->
            HostCommands.ask(
                host,
                "looking into etcd's image",
                HostScripts.sh(SCRIPT, "find", etcd.image(), pid, paths.etcd()).asRoot()))
        .orNote("whether etcd's image has a restore tool")
        .filter(CommandResult::succeeded)
        .map(way ->
            new ImageTool(
                etcd.image(), pid, way.text().equals("process"), version.get(), paths.tool()));
  }

  /** Copies etcd itself out of the image, by the same way. */
  void copyEtcd(RemoteHost host, String to) {
    runScript(
        host, "copying etcd's program from its image", SCRIPT, "copy", image, pid, to, "etcd");
  }

  @Override
  public String origin() {
    return "from the image " + image;
  }

  @Override
  public List<Refusal> refusals() {
    return List.of();
  }

  /** {@code --bump-revision} came with 3.5.10 (etcd's CHANGELOG-3.5). */
  @Override
  public boolean raisesRevisions() {
    return version
        .filter(v -> v.major() > 3 || v.minor() > 5 || (v.minor() == 5 && v.patch() >= 10))
        .isPresent();
  }

  @Override
  public RestoreTool install(RemoteHost host, RunContext run) {
    runScript(
        host,
        "copying the restore tool from etcd's image",
        SCRIPT,
        "copy",
        image,
        pid,
        path,
        "etcdutl",
        "etcdctl");
    RestoreTool tool = UploadedTool.probe(host, path, "The tool " + origin(), run);
    if (raisesRevisions() && !tool.raisesRevisions()) {
      throw run.failure(
          Code.TOOL_MISSING,
          "The tool %s cannot bump revisions, although that version of etcd can."
              .formatted(origin()),
          "Give an etcdutl of the same version as etcd with %s. etcd and its data are unchanged."
              .formatted(Setting.TOOLS),
          null);
    }
    return tool;
  }
}
