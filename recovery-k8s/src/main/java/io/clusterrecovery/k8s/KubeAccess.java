package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.k8s.internal.access.AccessSource;
import io.kubernetes.client.openapi.ApiClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The way to reach a Kubernetes API: with a kubeconfig, as kubectl does, or from inside a pod.
 *
 * <p>Reads nothing before {@link #client()}. If only a certain host can reach the API, use {@link
 * ApiTunnel}. Immutable and thread-safe.
 */
public final class KubeAccess {
  private final AccessSource source;
  private final Optional<String> context;

  private KubeAccess(AccessSource source, Optional<String> context) {
    this.source = source;
    this.context = context;
  }

  /**
   * {@return the access that kubectl would use} Uses the files in {@code KUBECONFIG}, joined if
   * there are several; otherwise {@code ~/.kube/config}; if neither exists, the service account of
   * the pod that this process runs in. Never guesses an API at localhost.
   */
  public static KubeAccess standard() {
    return standard(System.getenv());
  }

  static KubeAccess standard(Map<String, String> environment) {
    return new KubeAccess(AccessSource.standard(environment), Optional.empty());
  }

  /** {@return access with this kubeconfig} */
  public static KubeAccess kubeconfig(Path file) {
    List<Path> files = List.of(requireNonNull(file, "file"));
    return new KubeAccess(new AccessSource.Kubeconfig(files, System.getenv()), Optional.empty());
  }

  /**
   * {@return access with a kubeconfig on a host, such as {@code /etc/kubernetes/admin.conf}} The
   * file is read as root when a client is made, and is not written to this machine. It must contain
   * its certificates and keys, not the paths of other files.
   *
   * @param host the host; the caller closes it
   * @param path an absolute path there
   */
  public static KubeAccess onHost(RemoteHost host, String path) {
    return new KubeAccess(
        new AccessSource.OnHost(
            requireNonNull(host, "host"),
            requireNonNull(path, "path"),
            Optional.empty(),
            System.getenv()),
        Optional.empty());
  }

  /**
   * {@return access with the server and the authority of a kubeconfig on a host, and with a token
   * there in place of the kubeconfig's login} Use it if the client certificate has expired.
   *
   * @param tokenFile an absolute path on the host, which is read like the kubeconfig
   */
  public static KubeAccess onHost(RemoteHost host, String path, String tokenFile) {
    return new KubeAccess(
        new AccessSource.OnHost(
            requireNonNull(host, "host"),
            requireNonNull(path, "path"),
            Optional.of(tokenFile),
            System.getenv()),
        Optional.empty());
  }

  /** {@return access with the service account of the pod that this process runs in} */
  public static KubeAccess inCluster() {
    return new KubeAccess(new AccessSource.Pod(System.getenv()), Optional.empty());
  }

  /**
   * {@return this access with that context instead of the current one}
   *
   * @throws IllegalStateException if a context was already set, or if this is the access of a pod
   */
  public KubeAccess context(String name) {
    requireNonNull(name, "name");
    context.ifPresent(held -> {
      throw new IllegalStateException("context was already set to " + held);
    });
    if (source instanceof AccessSource.Pod) {
      throw new IllegalStateException("a pod's service account has no contexts");
    }
    return new KubeAccess(source, Optional.of(name));
  }

  /**
   * {@return a new client, which belongs to the caller} Does not call the API yet, but runs the
   * user's credential plugin.
   *
   * @throws RefusedException if a file cannot be read, a field cannot be used, the plugin fails, or
   *     the context does not exist; the message names the field, or lists the existing contexts
   */
  public ApiClient client() {
    return source.client(context, true);
  }

  /**
   * {@return a new client for an {@link ApiTunnel}} A tunnel uses no proxy, so this ignores {@code
   * proxy-url} and {@code HTTPS_PROXY}. Otherwise it is as {@link #client}.
   */
  public ApiClient clientForTunnel() {
    return source.client(context, false);
  }

  @Override
  public String toString() {
    return context.map(name -> "context " + name + " of ").orElse("") + source;
  }
}
