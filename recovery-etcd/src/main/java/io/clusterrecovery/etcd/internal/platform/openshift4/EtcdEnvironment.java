package io.clusterrecovery.etcd.internal.platform.openshift4;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * etcd's settings on a master, from the file {@code etcd.env} that the operator writes for the
 * recovery scripts (github.com/openshift/cluster-etcd-operator, {@code
 * pkg/etcdenvvar/etcd_env.go}).
 *
 * @param variables the variables in that file
 */
record EtcdEnvironment(Map<String, String> variables) {
  private static final String CERTIFICATES = "/etc/kubernetes/static-pod-resources/etcd-certs/";
  private static final String IN_POD = "/etc/kubernetes/static-pod-certs/";
  private static final String FILE = CERTIFICATES + "configmaps/etcd-scripts/etcd.env";
  private static final Pattern EXPORT = Pattern.compile("(?m)^export (\\w+)=\"?([^\"\\n]*)");
  private static final String NAME = "_ETCD_NAME";
  private static final String PEER = "/etcd-peer-";

  static EtcdEnvironment on(RemoteHost host) {
    return parse(host.read(FILE).map(bytes -> new String(bytes, UTF_8)).orElse(""));
  }

  static EtcdEnvironment parse(String text) {
    Map<String, String> variables = new TreeMap<>();
    EXPORT.matcher(text).results().forEach(found -> variables.put(found.group(1), found.group(2)));
    return new EtcdEnvironment(variables);
  }

  /**
   * {@return the settings by the names of etcd's flags; none if the file does not name this host's
   * member} {@code initial-cluster} has all masters that the operator knows.
   */
  Map<String, String> settings() {
    String certificate = file("ETCDCTL_CERT");
    return nodes()
        .filter(node -> certificate.endsWith(PEER + value(node + NAME) + ".crt"))
        .findFirst()
        .map(own ->
            Map.of(
                "name",
                value(own + NAME),
                "initial-cluster",
                nodes()
                    .map(node -> value(node + NAME) + "=" + peerUrl(node))
                    .collect(Collectors.joining(",")),
                "initial-advertise-peer-urls",
                peerUrl(own),
                "advertise-client-urls",
                "https://" + value(own + "_IP") + ":2379",
                "cert-file",
                certificate.replace(PEER, "/etcd-serving-"),
                "peer-cert-file",
                certificate,
                "peer-key-file",
                file("ETCDCTL_KEY"),
                "trusted-ca-file",
                file("ETCDCTL_CACERT"),
                "peer-trusted-ca-file",
                file("ETCDCTL_CACERT")))
        .orElse(Map.of());
  }

  Optional<DatabaseQuota> quota() {
    return DatabaseQuota.ofFlag(Optional.of(value("ETCD_QUOTA_BACKEND_BYTES")));
  }

  /** {@return the beginnings of each master's variables} */
  private Stream<String> nodes() {
    return variables.keySet().stream()
        .filter(key -> key.startsWith("NODE_") && key.endsWith(NAME))
        .map(key -> key.substring(0, key.length() - NAME.length()));
  }

  private String peerUrl(String node) {
    return "https://" + value(node + "_ETCD_URL_HOST") + ":2380";
  }

  private String file(String variable) {
    return value(variable).replace(IN_POD, CERTIFICATES);
  }

  private String value(String variable) {
    return variables.getOrDefault(variable, "");
  }
}
