package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.etcd.internal.setup.NamedFiles;
import io.clusterrecovery.etcd.internal.setup.NamedFiles.NamedFile;
import io.clusterrecovery.etcd.internal.setup.ProgramSetting;
import io.clusterrecovery.etcd.internal.setup.ProgramSettings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the files and sockets that a component's settings name with the host. Pure functions.
 */
record FileRules(Installation installed, ProgramSettings settings) {
  /** {@return the paths whose state the rules need} */
  Stream<String> paths() {
    return Stream.concat(
        files().map(NamedFile::onHost), socket().map(FileRules::socketPath).stream());
  }

  List<Mismatch> check(MentionedPaths there) {
    return Stream.of(
            files()
                .filter(file -> !isOptional(file, there))
                .flatMap(file -> check(file, there).stream()),
            invalid(),
            socket()
                .filter(setting -> !there.exists(socketPath(setting)))
                .map(setting -> missingSocket(setting, there))
                .stream())
        .flatMap(found -> found)
        .toList();
  }

  Stream<Mismatch> invalid() {
    return settings.invalid().stream()
        .map(setting ->
            new Mismatch(
                "%s names %s, which is not valid YAML.".formatted(setting, setting.value()),
                "Correct %s.".formatted(setting.value())));
  }

  /** {@return the files that have changed since the process began} */
  List<String> newer(MentionedPaths there) {
    return NamedFiles.of(settings).stream()
        .map(NamedFile::onHost)
        .filter(path ->
            installed.started().filter(start -> there.hasChangedAfter(path, start)).isPresent())
        .toList();
  }

  Stream<NamedFile> files() {
    Stream<NamedFile> ofUnit =
        installed.unit().stream()
            .flatMap(unit ->
                Stream.concat(
                    unit.requiredFiles().stream()
                        .filter(path -> !path.contains("*"))
                        .map(path -> named("EnvironmentFile", path)),
                    unit.invocation().command().stream()
                        .limit(1)
                        .filter(path -> path.startsWith("/"))
                        .map(path -> named("ExecStart", path))));
    return Stream.concat(ofUnit, NamedFiles.of(settings).stream());
  }

  private static NamedFile named(String key, String path) {
    return new NamedFile(new ProgramSetting(key, path, ""), path, path);
  }

  /**
   * A kubelet needs its bootstrap kubeconfig only to get the other one and its certificate
   * (pkg/kubelet/certificate/bootstrap). A host needs no name servers.
   */
  private boolean isOptional(NamedFile file, MentionedPaths there) {

    return file.setting().is("bootstrap-kubeconfig")
        || (file.setting().is("resolv-conf") && there.exists(file.onHost()))
        || (!installed.runs() && !there.exists(file.onHost()) && comesByBootstrap(file, there));
  }

  private boolean comesByBootstrap(NamedFile file, MentionedPaths there) {
    return file.setting().is("kubeconfig", "client-certificate", "client-key")
        && settings
            .find("bootstrap-kubeconfig")
            .filter(one -> there.exists(one.value()))
            .isPresent();
  }

  Optional<Mismatch> check(NamedFile file, MentionedPaths there) {
    String names = "%s names %s".formatted(file.setting(), file.path());
    Optional<Definition.Pod> unmounted =
        installed.pod().filter(pod -> pod.manifest().fileOnHost(file.path()).isEmpty());
    if (unmounted.isPresent()) {
      // The image may have the file, and does if the program runs.
      return installed.runs()
          ? Optional.empty()
          : Optional.of(
              there.exists(file.path())
                  ? new Mismatch(
                      names + ". That file is on the host, but no volume brings it into the pod.",
                      "Mount %s in the pod.".formatted(file.path()))
                  : new Mismatch(
                      names + ", which is neither on the host nor in a volume of the pod.",
                      "Correct %s.".formatted(file.setting())));
    }
    String elsewhere =
        file.onHost().equals(file.path()) ? "" : " (on the host %s)".formatted(file.onHost());
    String cure =
        installed.runs() && comesByBootstrap(file, there)
            ? "The kubelet asks for a new certificate: find its request with 'kubectl get csr', check it, and approve it."
            : "Put %s back, or correct %s.".formatted(file.onHost(), file.setting());
    return defect(file.onHost(), there)
        .map(defect ->
            new Mismatch(
                "%s%s, which %s.".formatted(names, elsewhere, defect), cure, Verdict.Lack.FILE));
  }

  private static Optional<String> defect(String path, MentionedPaths there) {
    if (!there.exists(path)) {
      return Optional.of("does not exist");
    }
    if (there.isFolder(path)) {
      return Optional.of("is a folder");
    }
    return there.isEmptyFile(path) ? Optional.of("is empty") : Optional.empty();
  }

  private Optional<ProgramSetting> socket() {
    return settings
        .find("container-runtime-endpoint")
        .filter(setting -> socketPath(setting).startsWith("/"));
  }

  private static String socketPath(ProgramSetting setting) {
    return setting.value().replaceFirst("^unix://", "");
  }

  private static Mismatch missingSocket(ProgramSetting setting, MentionedPaths there) {
    String others =
        there.runtimeSockets().isEmpty()
            ? ""
            : " The host has %s.".formatted(String.join(" and ", there.runtimeSockets()));
    return new Mismatch(
        "%s names the socket %s, which does not exist.%s"
            .formatted(setting, socketPath(setting), others),
        "Give the kubelet and the container runtime the same socket.");
  }
}
