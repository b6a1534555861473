package io.clusterrecovery.testkit.internal.lab;

import io.clusterrecovery.testkit.LabException;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.machine.LabNetwork;
import io.clusterrecovery.testkit.internal.machine.LabPaths;
import io.clusterrecovery.testkit.internal.machine.Parallel;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Brings a lab up, as much as possible of it at the same time. */
public final class LabStart {
  private static final Duration ETCD_LIMIT = Duration.ofMinutes(5);

  private final LabPlan plan;
  private final LabFrame frame;
  private final LabPki pki;
  private final LabHosts hosts;
  private final KubernetesSeed kubernetes;
  private final Kubeadm kubeadm;
  private final LabAws aws;
  private final long started = System.nanoTime();
  private final BootstrapToken token = BootstrapToken.random();

  private LabStart(LabPlan plan, LabFrame frame) {
    this.plan = plan;
    this.frame = frame;
    this.pki = new LabPki(frame.directory().resolve("pki"));
    this.kubernetes =
        new KubernetesSeed(
            pki,
            frame.servicesAddress(),
            token.text(),
            plan.servingRequests(),
            plan.kubernetesVersion());
    this.hosts = new LabHosts(frame, plan, pki, kubernetes);
    this.kubeadm =
        new Kubeadm(
            plan.endpoint(frame),
            pki.kubernetes().publicKeyHash(),
            plan.kubernetesVersion(),
            plan.etcdVersion(),
            plan.servingRequests(),
            frame.directory());
    this.aws = new LabAws(frame);
  }

  public static StartedLab start(LabPlan plan, HostMaker maker) {
    LabNetwork.requirePrivateNamespace();
    checkParts(plan);
    LabFrame frame = LabFrame.create(maker);
    LabRemoval.atExit(frame.id());
    try {
      return new LabStart(plan, frame).run();
    } catch (RuntimeException e) {
      if (plan.keep()) {
        LabRemoval.keep(frame.id());
        throw new LabException("lab " + frame.id() + " did not come up, and is kept: " + e, e);
      }
      LabRemoval.remove(frame.id());
      throw e;
    }
  }

  /** Fails before anything is made when a part is missing. */
  private static void checkParts(LabPlan plan) {

    plan.etcd().ifPresent(LabPaths::etcd);
    if (plan.platform().kubernetes()) {
      LabPaths.kubernetes(plan.kubernetesVersion());
    }
    plan.platform().addOns(plan.kubernetesVersion());
    if (plan.aws()) {
      LabPaths.moto();
    }
  }

  private StartedLab run() {
    List<LabMember> members = plan.members(frame);
    CompletableFuture<Void> simulator = CompletableFuture.completedFuture(null);
    if (plan.needsServices()) {
      simulator = startServices(members);
    }
    Parallel.all(members.stream().<Runnable>map(member -> () -> boot(member)).toList());
    say("hosts take SSH connections");
    if (plan.etcd().isPresent() && plan.etcdRunning() && !plan.platform().pods()) {
      Parallel.all(hosts.all().stream().<Runnable>map(host -> () -> awaitEtcd(host)).toList());
      say("etcd has a leader");
    }
    plan.platform().start(starting());
    Parallel.join(simulator);
    say("the lab is up");
    return new StartedLab(
        plan,
        frame,
        hosts,
        kubeadm,
        aws,
        LabClients.write(plan, frame, pki, kubernetes),
        plan.platform().control(hosts, this::api, hosts::create));
  }

  private CompletableFuture<Void> startServices(List<LabMember> members) {
    Map<String, String> records = new LinkedHashMap<>();
    members.forEach(member -> records.put("etcd-" + member.slot(), member.address()));
    records.put("api", frame.servicesAddress());
    records.put("api-int", frame.servicesAddress());
    List<String> addresses = members.stream().map(LabMember::address).toList();
    ServicesSeed.initialFiles(frame.services(), records, plan.aws() ? List.of() : addresses);
    if (plan.aws()) {
      aws.launch(records, addresses, plan.awsAtRealPace());
    }
    hosts.services().boot();
    return plan.aws() ? Parallel.start(aws::awaitReady) : CompletableFuture.completedFuture(null);
  }

  private void boot(LabMember member) {
    LabHost host =
        plan.etcd().isPresent()
            ? hosts.founder(member)
            : hosts.bare(member.name(), member.address());
    hosts.bootNew(host);
  }

  private LabStarting starting() {
    KubeApi first = api(frame.founder(0));
    return new LabStarting(
        plan.hosts().stream().map(hosts::named).toList(),
        new LabKubernetes(first, api(plan.endpoint(frame)), plan.servingRequests()),
        first,
        pki,
        kubeadm,
        token,
        this::say);
  }

  private KubeApi api(String address) {
    return new KubeApi(address, pki.kubernetes().certificate(), kubernetes.admin());
  }

  /** The unit says by itself when it is ready, so its start is the wait. */
  private static void awaitEtcd(LabHost host) {
    host.run(ETCD_LIMIT, "systemctl", "start", "etcd.service").orThrow();
  }

  private void say(String what) {
    double seconds = (System.nanoTime() - started) / 1e9;
    plan.listener().accept(String.format(Locale.ROOT, "%5.1f s  %s", seconds, what));
  }
}
