package io.clusterrecovery.k8s.internal.access;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.util.ClientBuilder;
import io.kubernetes.client.util.Config;
import io.kubernetes.client.util.KubeConfig;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Where an access to an API comes from. */
public sealed interface AccessSource {

  /** {@return a client in that context, or in the current one} */
  ApiClient client(Optional<String> context, boolean proxied);

  static AccessSource standard(Map<String, String> environment) {
    List<Path> named =
        Stream.of(environment.getOrDefault("KUBECONFIG", "").split(File.pathSeparator, -1))
            .filter(path -> !path.isEmpty())
            .map(Path::of)
            .toList();
    Path home = Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")));
    Path usual = home.resolve(".kube").resolve("config");
    boolean pod = environment.containsKey(Config.ENV_SERVICE_HOST);
    if (named.isEmpty() && pod && !Files.exists(usual)) {
      return new Pod(environment);
    }
    return new Kubeconfig(named.isEmpty() ? List.of(usual) : named, environment);
  }

  /** Kubeconfig files; of several, those that are there, joined as kubectl joins them. */
  record Kubeconfig(List<Path> files, Map<String, String> environment) implements AccessSource {
    public Kubeconfig {
      files = List.copyOf(files);
      environment = Map.copyOf(environment);
    }

    @Override
    public ApiClient client(Optional<String> context, boolean proxied) {
      List<Path> there = files.stream().filter(Files::exists).toList();
      if (there.isEmpty()) {
        String found = "No kubeconfig was found at " + this + ".";
        throw unreadable(found, "Use the path of an existing kubeconfig, or set KUBECONFIG.", null);
      }
      return made(Kubeconfigs.joined(there), context, toString(), environment, proxied);
    }

    @Override
    public String toString() {
      return files.stream().map(Path::toString).collect(Collectors.joining(", "));
    }
  }

  /** A kubeconfig on a host, which is read as root. */
  record OnHost(
      RemoteHost host, String path, Optional<String> tokenFile, Map<String, String> environment)
      implements AccessSource {
    public OnHost {
      environment = Map.copyOf(environment);
    }

    @Override
    public ApiClient client(Optional<String> context, boolean proxied) {
      byte[] content =
          host.read(path)
              .orElseThrow(() ->
                  unreadable(
                      "No kubeconfig was found at " + this + ".",
                      "Use the path of a kubeconfig on that host.",
                      null));
      KubeConfig config = Kubeconfigs.embedded(content, toString());
      tokenFile.ifPresent(file -> replaceLogins(config, file));
      Contexts.choose(config, context, toString());
      Kubeconfigs.refusePlugin(config, toString());
      return made(config, context, toString(), environment, proxied);
    }

    private void replaceLogins(KubeConfig config, String file) {
      String token =
          host.read(file)
              .map(bytes -> new String(bytes, UTF_8).strip())
              .filter(text -> !text.isEmpty())
              .orElseThrow(() ->
                  unreadable(
                      "No token was found at %s on %s.".formatted(file, labelOf(host)),
                      "Use the path of a token on that host.",
                      null));
      for (Object user : config.getUsers()) {
        Map<String, Object> login = KubeFields.of(user).inner("user").map();
        login.clear();
        login.put("token", token);
      }
    }

    @Override
    public String toString() {
      return path + " on " + labelOf(host);
    }
  }

  /** The pod this runs in. */
  record Pod(Map<String, String> environment) implements AccessSource {
    public Pod {
      environment = Map.copyOf(environment);
    }

    @Override
    public ApiClient client(Optional<String> context, boolean proxied) {
      try {
        if (!environment.containsKey(Config.ENV_SERVICE_HOST)) {
          throw new IOException(Config.ENV_SERVICE_HOST + " is not set");
        }
        SecurityProviders.keep();
        return ClientBuilder.cluster().build();
      } catch (IOException | RuntimeException e) {
        String found =
            "This process does not run in a pod with a service account: " + FailureText.of(e) + ".";
        throw unreadable(found, "Use a kubeconfig instead.", e);
      }
    }

    @Override
    public String toString() {
      return "the pod's service account";
    }
  }

  private static ApiClient made(
      KubeConfig config,
      Optional<String> context,
      String name,
      Map<String, String> environment,
      boolean proxied) {
    Contexts.choose(config, context, name);
    try {
      SecurityProviders.keep();
      KubeFields cluster = Contexts.chosen(config, "cluster", config.getClusters());
      KubeFields user = Contexts.chosen(config, "user", config.getUsers());
      return new KubeconfigClient(config, cluster, user).build(environment, proxied);
    } catch (IOException | RuntimeException e) {
      // What is wrong in a file shows as all kinds of unchecked exceptions.
      String found = "The kubeconfig %s cannot be used: %s.".formatted(name, FailureText.of(e));
      throw unreadable(found, "Correct the kubeconfig or the files that it refers to.", e);
    }
  }

  static RefusedException unreadable(String found, String next, @Nullable Throwable cause) {
    return refused(Code.FILE_UNREADABLE, found, next, cause);
  }
}
