package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.Link;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.FileContent;
import io.clusterrecovery.etcd.internal.setup.ProgramSetting;
import io.clusterrecovery.etcd.internal.setup.ProgramSettings;
import io.clusterrecovery.internal.shared.text.LogQuotes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The verdicts on a container runtime that runs, and fails the kubelet.
 *
 * @param file the runtime's usual configuration file
 * @param settings that file; empty if it is absent
 */
record RuntimeFaults(
    String host, Installation runtime, String file, Optional<FileContent> settings) {
  static RuntimeFaults read(String name, RemoteHost host, HostSurvey survey) {
    Installation runtime = survey.of(Component.RUNTIME);
    String file =
        runtime
            .definition()
            .start()
            .map(start -> start.flags().get("config"))
            .filter(path -> path.startsWith("/"))
            .orElse(
                runtime.name().equals("crio")
                    ? "/etc/crio/crio.conf"
                    : "/etc/containerd/config.toml");
    // OpenShift sets CRI-O up in this file (machine-config-operator, 01-master-container-runtime).
    Optional<FileContent> dropIn =
        runtime.name().equals("crio")
            ? FileContent.read(host, "/etc/crio/crio.conf.d/00-default")
            : Optional.empty();
    Optional<FileContent> settings = dropIn.or(() -> FileContent.read(host, file));
    return new RuntimeFaults(name, runtime, settings.map(FileContent::path).orElse(file), settings);
  }

  Verdict withoutCri(Link kubelet) {
    return fail(
        "does not serve the kubelet's interface, CRI",
        kubelet.evidence(),
        "disabled_plugins",
        "Switch the CRI plugin on in %s, and restart %s. If the plugin fails to load, read why %s."
            .formatted(file, runtime.name(), runtime.log()));
  }

  Verdict withoutSandbox(String kubeletSays, Optional<ProgramSettings> kubelet) {
    String failure = "cannot make a pod's sandbox";
    if (kubeletSays.matches(
        "(?is).*(systemd cgroup|cgroup.?(driver|manager)|slice:prefix:name).*")) {
      return fail(
          failure,
          Stream.concat(
                  Stream.of(kubeletSays),
                  kubelet
                      .flatMap(own -> own.find("cgroup-driver"))
                      .map(driver ->
                          "The kubelet's %s is %s."
                              .formatted(driver, LogQuotes.clean(driver.value())))
                      .stream())
              .toList(),
          "SystemdCgroup|cgroup_manager",
          "Give the kubelet and %s the same cgroup driver, and restart the one that you have changed."
              .formatted(runtime.name()));
    }
    Optional<ProgramSetting> named =
        kubelet.stream()
            .flatMap(own -> own.all().stream())
            .filter(
                one -> one.value().matches("/.+") && kubeletSays.contains(" " + one.value() + ": "))
            .findFirst();
    if (named.isPresent()) {
      String path = LogQuotes.clean(named.get().value());
      return fail(
          failure,
          List.of(kubeletSays, "The kubelet's %s names %s.".formatted(named.get(), path)),
          "",
          "Bring %s back. Or correct %s, and restart the kubelet.".formatted(path, named.get()));
    }
    if (!kubeletSays.matches("(?is).*(image|pull).*")) {
      return fail(
          failure,
          List.of(kubeletSays),
          "",
          "Correct the quoted error. %s is set up in %s; read more %s."
              .formatted(runtime.name(), file, runtime.log()));
    }
    return fail(
        failure,
        List.of(kubeletSays),
        "sandbox_image|sandbox|pause_image",
        "If the sandbox image is missing, bring it to the host, or name another one in %s and restart %s. Read more %s."
            .formatted(file, runtime.name(), runtime.log()));
  }

  private Verdict fail(String failure, List<String> words, String keys, String cure) {
    String[] evidence =
        Stream.of(
                Stream.of("%s runs, and %s.".formatted(runtime.name(), failure)),
                words.stream(),
                setting(keys).stream())
            .flatMap(lines -> lines)
            .toArray(String[]::new);
    return new Verdict(
        Link.of(host, Link.Part.RUNTIME, Link.State.NOT_READY, evidence),
        Verdict.Basis.SETUP,
        cure,
        List.of());
  }

  private Optional<String> setting(String keys) {
    if (settings.isEmpty() || settings.get().text().isBlank()) {
      return Optional.of(
          settings
                  .map(read -> read.failure().orElse(file + " is empty"))
                  .orElse(file + " does not exist")
              + ".");
    }
    return settings
        .get()
        .text()
        .lines()
        .filter(line -> line.matches("\\s*(" + keys + ")\\s*=.*"))
        .findFirst()
        .map(line -> "%s has %s.".formatted(file, LogQuotes.clean(line)));
  }
}
