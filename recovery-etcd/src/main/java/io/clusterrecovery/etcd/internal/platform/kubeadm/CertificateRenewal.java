package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.HostState;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.components.ComponentWatch;
import io.clusterrecovery.etcd.internal.growth.MembershipObserver;
import io.clusterrecovery.etcd.internal.host.DataFiles;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.members.VoterReport;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodHost;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodRules;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodService;
import io.clusterrecovery.etcd.internal.status.CertificateDates;
import io.clusterrecovery.etcd.internal.status.KubernetesCertificates;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Renews the certificates of one master, and restarts what has read them.
 *
 * @param etcd the way to the master's own etcd; empty if it has none
 */
public record CertificateRenewal(RemoteHost host, Optional<EtcdCluster> etcd, String operation) {
  private static final String SCRIPT =
      ToolFolders.IN_PATH
          + RenewableCertificate.CONFIG
          + HostScripts.load(CertificateRenewal.class, "renew-certificates.sh");

  private static final Duration RETURN_LIMIT = Duration.ofMinutes(5);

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
    Stream.of("--etcd-cafile", "--requestheader-client-ca-file")
        .flatMap(flag -> api.flatMap(pod -> pod.flag(flag)).stream())
        .filter(file -> file.endsWith("ca.crt"))
        .forEach(used::add);
    CertificateDates dates = CertificateDates.of(host, used);
    List<HostState.CertificateSpan> ending = RenewalRules.ending(dates);
    boolean begun = run.remembered("renewing").isPresent() && run.remembered("restarted").isEmpty();
    RenewalRules rules =
        new RenewalRules(
            labelOf(host),
            dates,
            ending.isEmpty() && !begun
                ? List.of()
                : RenewableCertificates.read(host, pki, files.etcd().isPresent()));
    rules.judgeAuthorities(plan);
    if (!rules.hasWork() && !begun) {
      if (ending.isEmpty()) {
        plan.note("Apart from authorities, no certificate in use ends within 30 days.");
      } else if (rules.hasExpiredForeign() || run.remembered("restarted").isEmpty()) {
        plan.refuse(
            Code.FILE_UNREADABLE,
            rules.describeForeign(),
            RenewalRules.OTHER_WAY + " To renew only the other hosts, name them.");
      }
      return new Prepared<>(plan.build(), acting -> false);
    }
    rules.warn(plan);
    etcd.map(EtcdEndpoints::of)
        .flatMap(own -> own.probeTunnel(own.first()))
        .ifPresent(plan::refuse);
    ending.forEach(span -> plan.fact("ends at " + span.until(), span.path()));
    boolean dataless = files.etcd().isPresent() && lacksData(files.etcd().get());
    if (dataless) {
      plan.warn(
          "etcd on %s has no data, and a start could found an empty cluster. The kubelet stays stopped; 'recover diagnose' tells how to go on."
              .formatted(labelOf(host)));
      plan.change(stopping()).change(renewing(rules));
    } else {
      plan.change(renewing(rules)).change(restarting());
    }
    plan.remains(
        "Replace your copies of /etc/kubernetes/admin.conf, such as ~/.kube/config: they keep the old certificate.");
    plan.remains(
        "Check the workers. A kubelet whose certificate has expired needs a new kubelet.conf, from 'kubeadm kubeconfig user' on a master.");

    String address = api.flatMap(pod -> pod.flag("--advertise-address")).orElse("");
    return new Prepared<>(
        plan.build(),
        acting -> {
          boolean served =
              Boolean.parseBoolean(acting.once("renewing", () -> String.valueOf(mayServe())));
          if (dataless) {
            acting.change(
                stopping(),
                () ->
                    runChecked(
                        host,
                        "stopping the kubelet",
                        Command.of("systemctl", "stop", "kubelet").asRoot()));
          }
          acting.change(renewing(rules), () -> renew(rules, address, pki, acting));
          verify(rules.stillEnding(CertificateDates.of(host, used)), acting);
          if (!dataless) {
            acting.change(restarting(), () -> new StaticPodHost(host, files).restart(acting));
          }
          if (served && !dataless) {
            ComponentWatch.ofEtcd(host, Optional.empty())
                .await(
                    acting,
                    Wait.named("etcd on " + labelOf(host) + " serves again", RETURN_LIMIT),
                    () ->
                        serves() ? Poll.done(true) : Poll.notYet("no linearizable read succeeds"));
          }
          acting.once("restarted", () -> "yes");
          if (rules.hasExpiredForeign()) {
            throw acting.failure(
                Code.CERTIFICATE_EXPIRED,
                rules.describeForeign(),
                RenewalRules.OTHER_WAY + " Then resume the run.",
                null);
          }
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

  private void renew(RenewalRules rules, String address, String pki, RunContext run) {
    List<String> arguments =
        new ArrayList<>(List.of(RunFolder.of(run.runId()) + "/old-certificates", address, pki));
    rules.toRenew().forEach(one -> arguments.addAll(one.arguments()));
    runScript(host, "renewing the certificates", SCRIPT, arguments.toArray(String[]::new));
  }

  private void verify(List<String> stillEnding, RunContext run) {
    if (!stillEnding.isEmpty()) {
      throw run.failure(
          Code.CERTIFICATE_EXPIRED,
          "kubeadm has not renewed these certificates on %s: %s."
              .formatted(labelOf(host), String.join(", ", stillEnding)),
          "Renew them in the way that they were made, then resume the run.",
          null);
    }
  }

  /** {@return a warning if a restart of this master would take etcd's quorum away} */
  public Optional<String> findQuorumRisk() {
    try {
      if (!mayServe()) {
        return Optional.empty();
      }
      List<VoterReport> voters =
          new MembershipObserver(EtcdEndpoints.of(etcd.orElseThrow())).reports();
      return RenewalRules.quorumRisk(
          voters.size(),
          voters.stream()
              .filter(voter -> !voter.isHealthy())
              .map(voter -> voter.voter().name())
              .sorted()
              .toList());
    } catch (RefusedException e) {
      UnreadNotes.add("which members are healthy", e.found());
      return Optional.of(
          "The SDK cannot tell whether etcd keeps its quorum during the restart of %s."
              .formatted(labelOf(host)));
    }
  }

  /** A member that served must be back before the next one is stopped. */
  private boolean mayServe() {
    return ask(CertificateRenewal::mayServe);
  }

  /** A read is lost in an election, which the restart of the master before can have caused. */
  static boolean mayServe(EtcdClient client) {
    try {
      client.linearizableRead();
      return true;
    } catch (EtcdCallException e) {
      return e.isTransient() && client.status().seesLeader();
    }
  }

  private boolean serves() {
    return ask(client -> {
      client.linearizableRead();
      return true;
    });
  }

  /** {@return the answer of this master's etcd; false if it has none, or the call fails} */
  private boolean ask(Predicate<EtcdClient> question) {
    if (etcd.isEmpty()) {
      return false;
    }
    EtcdEndpoints endpoints = EtcdEndpoints.of(etcd.get());
    try (EtcdClient client = endpoints.connect(endpoints.first())) {
      return question.test(client);
    } catch (EtcdCallException e) {
      return false;
    }
  }

  private Change renewing(RenewalRules rules) {
    return Change.of(
        "renew/certificates@" + host.name(),
        "renew the certificates",
        host.name(),
        "kept in /var/lib/cluster-recovery/RUN/old-certificates",
        rules.toRenew().stream().allMatch(one -> one.lifetime().equals(RenewableCertificate.YEAR))
            ? "new ones for a year"
            : "new ones with the same lifetime");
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
