package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static io.clusterrecovery.internal.shared.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.HostCommands.runScript;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.HostState;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.health.CertificateDates;
import io.clusterrecovery.etcd.internal.health.KubernetesCertificates;
import io.clusterrecovery.etcd.internal.host.DataFiles;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.RunFolder;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.host.ToolFolders;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodHost;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodRules;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodService;
import io.clusterrecovery.internal.shared.HostScripts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renews the certificates of one master, and restarts what has read them.
 *
 * @param etcd the way to the master's own etcd; empty if it has none
 */
public record CertificateRenewal(RemoteHost host, Optional<EtcdCluster> etcd, String operation) {
  private static final String SCRIPT =
      ToolFolders.IN_PATH + HostScripts.load(CertificateRenewal.class, "renew-certificates.sh");

  /**
   * What ends sooner is renewed, so that one run serves for a cluster whose masters joined in turn.
   */
  private static final Duration SOON = Duration.ofDays(30);

  private static final Duration RETURN_LIMIT = Duration.ofMinutes(5);
  private static final String NODE = "CN=system:node:";

  public Prepared<Boolean> prepared(RunContext run) {
    Plan.Builder plan = Plan.of(operation, host.name());
    StaticPodFiles files = StaticPodFiles.of(host, "/nonexistent");
    Optional<PodManifest> api =
        Optional.ofNullable(files.manifests().get(StaticPodFiles.USERS.get(0)));
    String pki =
        api.flatMap(pod -> pod.flag("--client-ca-file"))
            .map(file -> file.replaceFirst("/[^/]*$", ""))
            .orElse("/etc/kubernetes/pki");
    List<String> used =
        new ArrayList<>(CertificateDates.ofEtcd(new StaticPodService().settings(host)));
    used.addAll(KubernetesCertificates.on(host));
    CertificateDates dates = CertificateDates.of(host, used);
    List<HostState.CertificateSpan> ending =
        dates.endingWithin(SOON).stream().filter(span -> !isAuthority(span)).toList();
    boolean begun = run.remembered("renewing").isPresent() && run.remembered("restarted").isEmpty();
    authorities(dates, pki, api.isPresent(), !ending.isEmpty()).forEach(plan::refuse);
    if (ending.isEmpty() && !begun) {
      return new Prepared<>(
          plan.note("No certificate in use ends within 30 days.").build(), acting -> false);
    }
    ending.forEach(span -> plan.fact("ends at " + span.until(), span.path()));
    boolean dataless = files.etcd().isPresent() && lacksData(files.etcd().get());
    if (dataless) {
      plan.warn(
          "etcd on %s has no data, and a start could found an empty cluster. The kubelet stays stopped; 'recover diagnose' tells how to go on."
              .formatted(host.name()));
      plan.change(stopping()).change(renewing());
    } else {
      plan.change(renewing()).change(restarting());
    }
    plan.remains(
        "Replace your copies of /etc/kubernetes/admin.conf, such as ~/.kube/config: they keep the old certificate.");
    plan.remains(
        "Check the workers. A kubelet whose certificate has expired needs a new kubelet.conf, from 'kubeadm kubeconfig user' on a master.");
    String kubelet =
        ending.stream()
            .map(HostState.CertificateSpan::subject)
            .flatMap(subject -> Stream.of(subject.split(",", -1)))
            .filter(part -> part.startsWith(NODE))
            .map(part -> part.substring("CN=".length()))
            .findFirst()
            .orElse("");
    String address = api.flatMap(pod -> pod.flag("--advertise-address")).orElse("");
    return new Prepared<>(
        plan.build(),
        acting -> {
          boolean served =
              Boolean.parseBoolean(acting.once("renewing", () -> String.valueOf(serves())));
          if (dataless) {
            acting.change(
                stopping(),
                () ->
                    runChecked(
                        host,
                        "stopping the kubelet",
                        Command.of("systemctl", "stop", "kubelet").asRoot()));
          }
          acting.change(
              renewing(),
              () ->
                  runScript(
                      host,
                      "renewing the certificates",
                      SCRIPT,
                      RunFolder.of(acting.runId()) + "/old-certificates",
                      address,
                      pki,
                      kubelet));
          verify(CertificateDates.of(host, used), acting);
          if (!dataless) {
            acting.change(restarting(), () -> new StaticPodHost(host, files).restart(acting));
          }
          if (served && !dataless) {
            acting.await(
                Wait.named("etcd on " + host.name() + " serves again", RETURN_LIMIT),
                () -> serves() ? Poll.done(true) : Poll.notYet("no linearizable read succeeds"));
          }
          acting.once("restarted", () -> "yes");
          return true;
        });
  }

  /**
   * etcd founds a cluster if it finds no log ({@code bootstrap}, server/etcdserver/bootstrap.go).
   */
  private boolean lacksData(PodManifest etcd) {
    Optional<String> directory = StaticPodRules.dataDir(etcd);
    if (directory.isEmpty()) {
      return false;
    }
    String log =
        StaticPodRules.settings(etcd)
            .value("wal-dir")
            .flatMap(etcd::fileOnHost)
            .orElse(directory.get() + DataFiles.USUAL_LOG);
    DataFiles files = DataFiles.on(host, directory.get(), log);
    return !(files.data() instanceof HostData.Of);
  }

  private static boolean isAuthority(HostState.CertificateSpan span) {
    return span.path().endsWith("ca.crt");
  }

  private List<Refusal> authorities(
      CertificateDates dates, String pki, boolean master, boolean needed) {
    List<Refusal> refusals = new ArrayList<>();
    for (HostState.CertificateSpan span : dates.expired()) {
      if (isAuthority(span)) {
        refusals.add(
            new Refusal(
                Code.CERTIFICATE_EXPIRED,
                "%s: the authority %s expired at %s."
                    .formatted(host.name(), span.path(), span.until()),
                "Follow 'Manual Rotation of CA Certificates' in the documentation of Kubernetes. If the clock of the host is wrong, correct the clock instead."));
      }
    }
    if (needed
        && !(master && host.run(Command.of("test", "-f", pki + "/ca.key").asRoot()).succeeded())) {
      refusals.add(
          new Refusal(
              Code.FILE_UNREADABLE,
              "%s lacks %s/ca.key or the API server's manifest, so kubeadm cannot renew its certificates."
                  .formatted(host.name(), pki),
              "Put the missing file back. With an external authority, have that sign new certificates."));
    }
    return refusals;
  }

  private void verify(CertificateDates now, RunContext run) {
    if (!now.expired().isEmpty()) {
      throw run.failure(
          Code.CERTIFICATE_EXPIRED,
          "kubeadm has not renewed these certificates on %s: %s."
              .formatted(
                  host.name(),
                  now.expired().stream()
                      .map(HostState.CertificateSpan::path)
                      .collect(Collectors.joining(", "))),
          "They are not kubeadm's. Renew them in the way that they were made, then resume the run.",
          null);
    }
  }

  /** A member that served must be back before the next one is stopped. */
  private boolean serves() {
    if (etcd.isEmpty()) {
      return false;
    }
    EtcdEndpoints endpoints = EtcdEndpoints.of(etcd.get());
    try (EtcdClient client = endpoints.connect(endpoints.first())) {
      client.linearizableRead();
      return true;
    } catch (EtcdCallException e) {
      return false;
    }
  }

  private Change renewing() {
    return Change.of(
        "renew/certificates@" + host.name(),
        "renew the certificates",
        host.name(),
        "kept in /var/lib/cluster-recovery/RUN/old-certificates",
        "new ones for a year");
  }

  private Change stopping() {
    return Change.of(
        "renew/stop@" + host.name(), "stop the kubelet", host.name(), "may start etcd", "stopped");
  }

  private Change restarting() {
    return Change.of(
            "renew/restart@" + host.name(),
            "restart the kubelet and the control plane",
            host.name(),
            "old certificates",
            "new certificates")
        .withoutUndo();
  }
}
