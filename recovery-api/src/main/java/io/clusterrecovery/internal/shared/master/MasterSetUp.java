package io.clusterrecovery.internal.shared.master;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The set-up of a kubeadm master, from a backup or from the living host. A new master gets it,
 * because edits by hand exist nowhere else.
 *
 * @param addresses those at which its API server and its etcd are reached
 * @param certificates kubeadm's folder for them
 * @param port that of its API server
 * @param manifests the texts of all its static pods, by their file names without the suffix
 * @param mounted the files and folders of the host that these pods mount
 * @param kubeletFlags see {@link #findKubeletFlags}
 */
public record MasterSetUp(
    String name,
    List<String> addresses,
    String certificates,
    String dataDirectory,
    int port,
    Map<String, String> manifests,
    List<String> mounted,
    Map<String, String> kubeletFlags) {
  /** The pods that kubeadm writes, etcd and the API server first. */
  public static final List<String> CONTROL_PLANE =
      List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler");

  /** The keys that make a cluster what it is, in the folder of the certificates. */
  public static final List<String> IDENTITY =
      List.of(
          "ca.crt",
          "ca.key",
          "front-proxy-ca.crt",
          "front-proxy-ca.key",
          "etcd/ca.crt",
          "etcd/ca.key",
          "sa.key",
          "sa.pub");

  public static final String USUAL_CERTIFICATES = "/etc/kubernetes/pki";
  public static final String USUAL_DATA = "/var/lib/etcd";

  /**
   * The certificates that kubeadm makes for each master, by their authorities. It keeps existing
   * ones (kubeadm, {@code app/phases/certs}).
   */
  private static final Map<String, List<String>> SIGNED =
      Map.of(
          "ca",
          List.of("apiserver", "apiserver-kubelet-client"),
          "front-proxy-ca",
          List.of("front-proxy-client"),
          "etcd/ca",
          List.of("etcd/server", "etcd/peer", "etcd/healthcheck-client", "apiserver-etcd-client"));

  private static final Pattern OF_KUBEADM =
      Pattern.compile(
          "/etc/kubernetes/((super-admin|admin|kubelet|bootstrap-kubelet|controller-manager|scheduler)\\.conf|(manifests|tmp)/.*)|/var/lib/kubelet/.*|/etc/systemd/.*");
  private static final Pattern FLAG =
      Pattern.compile("(?<![\\w-])--([a-z][a-z0-9-]*)[= ]?((?!--)[^\\s\"']*)?");

  /**
   * kubeadm and its package set these themselves (kubeadm, {@code app/phases/kubelet/flags.go}).
   */
  private static final Pattern USUAL_FLAG =
      Pattern.compile(
          "(bootstrap-)?kubeconfig|config|container-runtime(-endpoint)?|pod-infra-container-image|hostname-override|network-plugin");

  /**
   * Controllers set these for a state of one Node (kubernetes.io, "Well-Known Labels, Annotations
   * and Taints").
   */
  private static final Pattern PASSING_TAINT =
      Pattern.compile("node\\.[a-z.-]+/.*|.*ClusterAutoscaler");

  /** {@return the flags in a kubelet's environment files and drop-ins that a person has added} */
  public static Map<String, String> findKubeletFlags(String text) {
    Map<String, String> flags = new TreeMap<>();
    FLAG.matcher(text.replaceAll("(?m)^\\h*#.*", ""))
        .results()
        .filter(flag -> !USUAL_FLAG.matcher(flag.group(1)).matches())
        .forEach(flag -> flags.put(flag.group(1), Objects.toString(flag.group(2), "")));
    return flags;
  }

  /** {@return whether a taint with this key is part of a master's set-up} */
  public static boolean isLastingTaint(String key) {
    return !PASSING_TAINT.matcher(key).matches();
  }

  /** {@return the manifest of a pod, at another address} */
  public String manifestAt(String pod, String address) {
    String text = requireNonNull(manifests.get(pod), pod);
    for (String old : addresses) {
      text = IpAddresses.replaceIn(text, old, address);
    }
    return text;
  }

  /**
   * {@return whether the pods mount this file, and kubeadm neither makes nor copies it} The
   * encryption configuration is one.
   */
  public boolean isShared(String path) {
    String own = path.replace(USUAL_CERTIFICATES + "/", certificates + "/");
    return mounted.stream().anyMatch(place -> MasterPaths.isIn(path, place))
        && !MasterPaths.isIn(path, dataDirectory)
        && !OF_KUBEADM.matcher(path).matches()
        && !identityPaths().contains(own)
        && !signedBy(key -> true).contains(own);
  }

  public List<String> identityPaths() {
    return IDENTITY.stream().map(file -> certificates + "/" + file).toList();
  }

  /**
   * {@return one master's own certificates, keys and kubeconfigs, from the authorities whose key
   * files pass the test}
   */
  public List<String> signedBy(Predicate<String> authorityKey) {
    Stream<String> pairs =
        SIGNED.entrySet().stream()
            .filter(one -> authorityKey.test("%s/%s.key".formatted(certificates, one.getKey())))
            .flatMap(one -> one.getValue().stream())
            .flatMap(file -> Stream.of(file + ".crt", file + ".key"))
            .map(file -> certificates + "/" + file);
    Stream<String> logins =
        authorityKey.test(certificates + "/ca.key")
            ? Stream.of("admin", "controller-manager", "scheduler")
            : Stream.empty();
    return Stream.concat(pairs, logins.map("/etc/kubernetes/%s.conf"::formatted)).sorted().toList();
  }

  public List<String> furtherPods() {
    return manifests.keySet().stream()
        .filter(pod -> !CONTROL_PLANE.contains(pod))
        .sorted()
        .toList();
  }

  /**
   * {@return the task for the further static pods that a new master lacks} They can name an
   * interface or a priority of one host.
   */
  public Optional<String> podsTask(String from, String to, Predicate<String> has) {
    List<String> lacking = furtherPods().stream().filter(has.negate()).toList();
    return lacking.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Copy these static pods from %s to %s, and correct the addresses in them: %s.%s"
                .formatted(
                    from,
                    to,
                    String.join(", ", lacking),
                    mounted.contains("/etc/kubernetes/super-admin.conf")
                        ? " Mount admin.conf in place of super-admin.conf, which no join makes."
                        : ""));
  }

  /** {@return the task for the kubelet's flags that a new master lacks} */
  public Optional<String> kubeletTask(String to, Predicate<String> has) {
    List<String> lacking =
        kubeletFlags.keySet().stream().filter(has.negate()).sorted().map("--"::concat).toList();
    return lacking.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Give the kubelet on %s these flags of %s, with its own values, and restart it: %s. They belong in /var/lib/kubelet/kubeadm-flags.env."
                .formatted(to, name, String.join(", ", lacking)));
  }

  /** Leaves out the manifests, which may hold secrets. */
  @Override
  public String toString() {
    return "set-up of " + name;
  }
}
