package io.clusterrecovery.etcd.internal.status;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.serving.DatabaseQuota;
import io.clusterrecovery.etcd.internal.setup.EtcdSettings;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The supervisor that starts etcd on the hosts of a platform. All methods only read. */
public interface EtcdService {
  /** The settings that name a certificate of etcd. */
  List<String> CERTIFICATES =
      List.of("cert-file", "trusted-ca-file", "peer-cert-file", "peer-trusted-ca-file");

  /** {@return etcd's settings by the names of their flags, with paths as the host has them} */
  Map<String, String> settings(RemoteHost host);

  /** {@return what the supervisor and etcd's log say} */
  ServiceState state(RemoteHost host);

  /**
   * Begins a look for a caller that needs directory, settings and state. A platform overrides it to
   * take all three from one reading.
   *
   * @param directory finds the data directory with a reading of its own
   */
  default ServiceObservation look(RemoteHost host, Supplier<Optional<String>> directory) {
    return new ServiceObservation(
        Concurrently.supply(directory),
        () -> settings(host),
        Concurrently.supply(() -> state(host)));
  }

  /** {@return the folder of the run that has fenced etcd on a host; empty if none has} */
  Optional<String> fencedBy(RemoteHost host);

  /** {@return whether each new master takes over the DNS name of a lost member} */
  default boolean reusesNames() {
    return false;
  }

  /** {@return etcd's unit; empty if the kubelet runs etcd} */
  default Optional<String> unitName() {
    return Optional.empty();
  }

  /**
   * {@return the quota of a restored etcd, if the platform keeps it outside of units and manifests}
   */
  default Optional<DatabaseQuota> storedQuota(RemoteHost host) {
    return Optional.empty();
  }

  /** {@return keys of different kinds that the platform's installer writes into each cluster} */
  default List<String> landmarks() {
    return List.of();
  }

  /** {@return the data directory in a definition of etcd that somebody has moved away} */
  default Optional<String> formerDataDirectory(RemoteHost host) {
    return Optional.empty();
  }

  /**
   * {@return why etcd alone cannot join again on a host, as a clause; empty if the platform has no
   * other join}
   */
  default Optional<String> whyHalfMade(RemoteHost host, RemoteHost workingMaster) {
    return Optional.empty();
  }

  /** {@return the data directory of a new member, if the platform's join sets a whole master up} */
  default Optional<String> joinDirectory() {
    return Optional.empty();
  }

  /** {@return whether the SDK can renew expired certificates of a host} */
  default boolean renewsCertificates(RemoteHost host) {
    return false;
  }

  /** {@return what a person does about an expired certificate that the SDK does not renew} */
  default String certificateCure() {
    return "Renew them, and restart the programs that use them.";
  }

  /**
   * {@return the files of the Kubernetes programs' certificates that keep the control plane down
   * when they expire}
   */
  default List<String> kubernetesCertificates(RemoteHost host) {
    return KubernetesCertificates.on(host);
  }

  /**
   * {@return whether the platform's restore starts etcd on a survivor that the same run has fenced}
   * A rewind and a restore from a copy of the database need that.
   */
  default boolean startsFencedSurvivor() {
    return true;
  }

  /** {@return whether the platform's restore takes only snapshots, and lets no host join again} */
  default boolean restoresOnlySnapshots() {
    return false;
  }

  /** {@return the operator that adds members, if the platform has one} */
  default Optional<EtcdOperator> operator() {
    return Optional.empty();
  }

  /** {@return the settings that a diagnosis needs, as far as they are set} */
  static Map<String, String> select(EtcdSettings settings, UnaryOperator<String> onHost) {
    Map<String, String> selected = new HashMap<>();
    Stream.of(
            "name",
            "initial-cluster",
            "initial-advertise-peer-urls",
            "listen-peer-urls",
            "listen-client-urls",
            "listen-client-http-urls",
            "listen-metrics-urls",
            "advertise-client-urls")
        .forEach(flag -> settings.value(flag).ifPresent(value -> selected.put(flag, value)));
    Stream.concat(
            CERTIFICATES.stream(),
            Stream.of("key-file", "peer-key-file", "peer-client-cert-file", "peer-client-key-file"))
        .forEach(
            flag -> settings.value(flag).map(onHost).ifPresent(path -> selected.put(flag, path)));
    return selected;
  }
}
