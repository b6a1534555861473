package io.clusterrecovery.etcd.internal.setup;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Finds the files that a program reads because its settings name them. */
public final class NamedFiles {
  /** The endings of such settings in the references of etcd and of Kubernetes' components. */
  private static final Pattern INPUT =
      Pattern.compile(".*(file|cert|certificate|key|authority|config|conf)");

  /**
   * A file, and the first setting that names it.
   *
   * @param path as the program sees it
   * @param onHost the host's path for it
   */
  public record NamedFile(ProgramSetting setting, String path, String onHost) {}

  private NamedFiles() {}

  /**
   * {@return each file once} Not all must exist: kubeadm deletes a kubelet's bootstrap kubeconfig.
   */
  public static List<NamedFile> of(ProgramSettings settings) {
    Map<String, NamedFile> files = new LinkedHashMap<>();
    for (ProgramSetting setting : settings.all()) {
      if (namesInput(setting)) {
        setting.values().stream()
            .map(path -> setting.is("tls-sni-cert-key") ? path.replaceFirst(":.*", "") : path)
            .map(path -> resolved(path, setting, settings.invocation()))
            .filter(path -> path.matches("/[^$`\\p{Cntrl}]+"))
            .forEach(path ->
                files.putIfAbsent(
                    path,
                    new NamedFile(setting, path, settings.invocation().onHost().apply(path))));
      }
    }
    return List.copyOf(files.values());
  }

  /** {@return the settings whose paths only a shell knows} */
  static List<ProgramSetting> unknownIn(ProgramSettings settings) {
    return settings.all().stream()
        .filter(one -> namesInput(one) && one.value().matches(".*[$`].*"))
        .toList();
  }

  private static boolean namesInput(ProgramSetting setting) {
    return INPUT.matcher(setting.key()).matches()
        && !setting.is("log-file", "lock-file", "termination-log-file", "termination-touch-file");
  }

  /**
   * A relative path begins in the unit's working directory. In Kubernetes' configuration files,
   * whose keys end with {@code File}, it begins in that file's folder
   * (pkg/kubelet/kubeletconfig/configfiles).
   */
  private static String resolved(String path, ProgramSetting setting, Invocation program) {
    if (program.origin() != Invocation.Origin.UNIT
        || !setting.name().matches(".*([-_](file|FILE)|File|(ca|cert|key)file|kubeconfig)|--config")
        || !path.matches("[\\w.][\\w./ -]*")) {
      return path;
    }
    return program
        .onHost()
        .apply(
            setting.name().endsWith("File")
                ? setting.file().replaceFirst("[^/]*$", "") + path
                : path);
  }
}
