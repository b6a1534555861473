package io.clusterrecovery.k8s.internal.access;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.internal.shared.files.InputLimit;
import io.kubernetes.client.util.KubeConfig;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Joins kubeconfig files as kubectl does: of what goes by the same name the first counts, and so
 * does the first current context; paths in a file are relative to it.
 */
final class Kubeconfigs {
  private static final Map<String, List<String>> PATHS =
      Map.of(
          "cluster", List.of("certificate-authority"),
          "user", List.of("client-certificate", "client-key", "tokenFile"),
          "exec", List.of("command"));

  private final Map<String, Object> contexts = new LinkedHashMap<>();
  private final Map<String, Object> clusters = new LinkedHashMap<>();
  private final Map<String, Object> users = new LinkedHashMap<>();
  private String current = "";

  private Kubeconfigs() {}

  /**
   * {@return all of them as one, in the current context if there is one}
   *
   * @throws io.clusterrecovery.RefusedException if one of them can't be read
   */
  static KubeConfig joined(List<Path> files) {
    Kubeconfigs all = new Kubeconfigs();
    // kubectl takes an empty file for an empty configuration (client-go, clientcmd.Load).
    files.stream()
        .filter(
            file -> files.size() == 1 || !Files.isRegularFile(file) || file.toFile().length() > 0)
        .forEach(all::add);
    KubeConfig config =
        new KubeConfig(
            new ArrayList<>(all.contexts.values()),
            new ArrayList<>(all.clusters.values()),
            new ArrayList<>(all.users.values()));
    config.setContext(all.current);
    return config;
  }

  /**
   * {@return a kubeconfig of another machine} It has to hold what it refers to.
   *
   * @param name how messages call it
   * @throws io.clusterrecovery.RefusedException if it is no kubeconfig, or names files
   */
  static KubeConfig embedded(byte[] content, String name) {
    KubeConfig config = KubeconfigYaml.parse(content, name);
    List<Object> entries = new ArrayList<>(config.getClusters());
    entries.addAll(config.getUsers());
    if (entries.stream().anyMatch(entry -> namesFile((Map<?, ?>) entry))) {
      throw AccessSource.unreadable(
          "The kubeconfig %s refers to other files on that host.".formatted(name),
          "Use a kubeconfig that contains its certificates and keys: kubectl config view --raw --flatten writes one.",
          null);
    }
    return config;
  }

  /**
   * Refuses the chosen user of another machine's kubeconfig if its login would run a command here.
   */
  static void refusePlugin(KubeConfig config, String name) {
    KubeFields user = Contexts.chosen(config, "user", config.getUsers());
    if (user.has("exec") || user.has("auth-provider")) {
      throw AccessSource.unreadable(
          "The kubeconfig %s logs in by a plugin. The SDK runs no command on this machine that a host names."
              .formatted(name),
          "Use a kubeconfig with a client certificate. If you trust the plugin, copy the file to this machine, and name that copy.",
          null);
    }
  }

  private static boolean namesFile(Map<?, ?> entry) {
    return entry.entrySet().stream()
        .filter(part -> part.getValue() instanceof Map<?, ?>)
        .anyMatch(part ->
            PATHS.getOrDefault(String.valueOf(part.getKey()), List.of()).stream()
                .anyMatch(((Map<?, ?>) part.getValue())::containsKey));
  }

  private void add(Path file) {
    try {
      KubeConfig read = KubeconfigYaml.parse(InputLimit.KUBECONFIG.read(file), file.toString());
      add(contexts, read.getContexts(), file);
      add(clusters, read.getClusters(), file);
      add(users, read.getUsers(), file);
      if (current.isEmpty() && read.getCurrentContext() != null) {
        current = read.getCurrentContext();
      }
    } catch (IOException e) {
      String found =
          "The kubeconfig %s cannot be read: %s.".formatted(file, FailureText.of(e, file));
      throw AccessSource.unreadable(found, "Correct the path or the permissions of the file.", e);
    } catch (InvalidPathException e) {
      throw KubeconfigYaml.noKubeconfig(
          file.toString(), "a path in it is invalid (%s)".formatted(e.getReason()));
    }
  }

  private static void add(Map<String, Object> known, List<Object> more, Path file) {
    for (Object each : more) {
      Map<?, ?> entry = (Map<?, ?>) each;
      absolute(entry, file.toAbsolutePath());
      known.putIfAbsent(String.valueOf(entry.get("name")), entry);
    }
  }

  /** A command is a path only where it has a separator in it; else it is looked for. */
  @SuppressWarnings("unchecked") // what the parser makes of YAML
  private static void absolute(Map<?, ?> entry, Path file) {
    for (Map.Entry<?, ?> part : entry.entrySet()) {
      if (!(part.getValue() instanceof Map<?, ?> inner)) {
        continue;
      }
      for (String key : PATHS.getOrDefault(String.valueOf(part.getKey()), List.of())) {
        Object path = inner.get(key);
        if (path != null && (!key.equals("command") || path.toString().contains(File.separator))) {
          ((Map<String, Object>) inner)
              .put(key, file.resolveSibling(path.toString()).normalize().toString());
        }
      }
      absolute(inner, file);
    }
  }
}
