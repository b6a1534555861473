package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.client.PeerCertificate;
import io.clusterrecovery.etcd.internal.host.FileContent;
import io.clusterrecovery.etcd.internal.members.QuorumObservation;
import io.clusterrecovery.etcd.internal.setup.ApiServers;
import io.clusterrecovery.etcd.internal.setup.Invocation;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.net.Certificates;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Compares the certificates and authorities of a survivor that is new, or has moved, with what the
 * restore needs.
 */
record NewHostFit(RestoreSettings settings, SurvivorInventory survivor) {
  /**
   * Each API server publishes its two authorities there (Kubernetes, {@code
   * pkg/controlplane/controller/clusterauthenticationtrust}).
   */
  private static final String AUTHORITIES =
      "/configmaps/kube-system/extension-apiserver-authentication";

  void tell(RestoreSource source, QuorumObservation seen, MemberData data, Plan.Builder plan) {
    URI endpoint = EtcdEndpoints.of(settings.etcd()).first();
    boolean elsewhere =
        seen.status().isEmpty()
            && !Urls.isLoopback(endpoint)
            && seen.named(settings.memberName())
                .filter(own ->
                    !MasterIdentity.ofHost(List.of(Urls.host(endpoint)))
                        .isAt(own.member().clientUrls()))
                .isPresent();
    boolean issued =
        settings
            .platform()
            .byInventory()
            .filter(method -> method.movedMembers().containsKey(settings.memberName()))
            .isPresent();
    if (!issued && (elsewhere || settings.forces(Setting.NEW_PEER_URL))) {
      checkCertificate("cert-file", endpoint).ifPresent(plan::refuse);
      checkCertificate("peer-cert-file", settings.peerUrl())
          .ifPresent(why -> {
            if (settings.memberHosts().isEmpty()) {
              plan.warn(why.found() + " No member can join until it has that address.");
            } else {
              plan.refuse(why);
            }
          });
    }
    if (source instanceof RestoreSource.FromSnapshot from
        && !from.signed()
        && data.hasNothingToLose()
        && !from.inspected().clusters().isEmpty()) {
      compareKeys(from.snapshot(), plan);
    }
  }

  private Optional<Refusal> checkCertificate(String setting, URI url) {
    String path = survivor.etcdSettings().get(setting);
    if (path == null || !path.startsWith("/") || !Urls.isHttps(url)) {
      return Optional.empty();
    }
    return Reading.find(() -> settings.survivor().read(path))
        .orNote("which addresses %s has".formatted(path))
        .flatMap(PeerCertificate::parse)
        .filter(found -> !found.isAcceptedAt(url))
        .map(found ->
            new Refusal(
                Code.MEMBER_MISMATCH,
                "The certificate %s on %s lacks the address %s. It is for %s."
                    .formatted(
                        path,
                        labelOf(settings.survivor()),
                        Urls.host(url),
                        String.join(", ", found.names())),
                "Issue it again with that address, and plan again. With kubeadm, the SDK does that: 'recover diagnose' prints the command."));
  }

  private void compareKeys(Snapshot snapshot, Plan.Builder plan) {
    RemoteHost host = settings.survivor();
    for (Invocation api :
        ApiServers.in(host, survivor.inventory()).effective().stream().limit(1).toList()) {
      StringBuilder stored = new StringBuilder();
      snapshot.forEachEntry(entry -> {
        if (entry.key().endsWith(AUTHORITIES)) {
          stored.append(new String(entry.value(), UTF_8));
        }
      });
      tellKeys(
          labelOf(host),
          stored.toString(),
          flag -> Optional.ofNullable(api.flags().get(flag)).flatMap(path -> api.read(host, path)),
          settings.forces(Setting.NEW_PEER_URL),
          plan);
    }
  }

  /**
   * Says which keys differ, and what follows: a pure function.
   *
   * @param files gives the file of an API server's flag
   * @param isNew whether the host is known to be new, so that a doubt is worth a warning
   */
  static void tellKeys(
      String host,
      String stored,
      Function<String, Optional<FileContent>> files,
      boolean isNew,
      Plan.Builder plan) {
    List<String> old = Certificates.bodiesIn(stored);
    Optional<FileContent> authority =
        files.apply("client-ca-file").filter(file -> !Certificates.bodiesIn(file.text()).isEmpty());
    if (old.isEmpty() || authority.isEmpty()) {
      if (isNew) {
        plan.warn(
            "The SDK cannot compare the keys on %s with those of the snapshot's cluster. If they differ, workers must join anew, and old kubeconfigs and tokens stop working."
                .formatted(host));
      }
      return;
    }
    Predicate<FileContent> differs =
        file ->
            file.failure().isEmpty()
                && Collections.disjoint(old, Certificates.bodiesIn(file.text()));
    if (differs.test(authority.get())) {
      plan.warn(
          "The authority %s on %s is not that of the snapshot's cluster, so workers and old kubeconfigs cannot log in. The service account key, which no snapshot shows, is then probably new too, so all tokens stop working. If you have the old keys, use those: with kubeadm, run 'kubeadm reset' there, put the old folder pki back, and diagnose again."
              .formatted(authority.get().path(), host));
      plan.remains(
          "The cluster has a new authority. Put it into the ConfigMap kube-public/cluster-info, if there is one. Then let each worker join anew, restart the pods that use the API, and replace old kubeconfigs and token Secrets.");
    } else if (isNew) {
      plan.warn(
          "%s has the authority of the snapshot's cluster. No snapshot shows the service account key: if that is new, all tokens stop working."
              .formatted(host));
    }
    files
        .apply("requestheader-client-ca-file")
        .filter(differs)
        .ifPresent(file ->
            plan.warn(
                "The authority %s on %s is not that of the snapshot's cluster. Aggregated API servers, such as metrics-server, may need a restart."
                    .formatted(file.path(), host)));
  }
}
