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
  public record NamedFile(Setting setting, String path, String onHost) {}

  private NamedFiles() {}

  /**
   * {@return each file once} Not all must exist: kubeadm deletes a kubelet's bootstrap kubeconfig.
   */
  public static List<NamedFile> of(ProgramSettings settings) {
    Map<String, NamedFile> files = new LinkedHashMap<>();
    for (Setting setting : settings.all()) {
      if (INPUT.matcher(setting.key()).matches()
          && !setting.is(
              "log-file", "lock-file", "termination-log-file", "termination-touch-file")) {
        setting.values().stream()
            .map(path -> setting.is("tls-sni-cert-key") ? path.replaceFirst(":.*", "") : path)
            .filter(path -> path.matches("/[^$`\\p{Cntrl}]+"))
            .forEach(
                path ->
                    files.putIfAbsent(
                        path,
                        new NamedFile(setting, path, settings.invocation().onHost().apply(path))));
      }
    }
    return List.copyOf(files.values());
  }
}
