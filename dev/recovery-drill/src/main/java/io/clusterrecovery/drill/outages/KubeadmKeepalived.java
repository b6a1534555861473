package io.clusterrecovery.drill.outages;

import static io.clusterrecovery.drill.outages.KubeadmKeepalivedCluster.NEW;
import static io.clusterrecovery.drill.outages.KubeadmKeepalivedCluster.SURVIVOR;
import static io.clusterrecovery.drill.outages.KubeadmKeepalivedCluster.WORKER;
import static io.clusterrecovery.drill.outages.KubeadmKeepalivedCluster.fullName;
import static io.clusterrecovery.drill.outages.OutageDrill.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.lab.Kubeadm;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A {@link KubeadmKeepalivedCluster} loses two masters, one of them with the virtual address. A
 * person follows the screens and their tasks. The endpoint must then survive the loss of each
 * master.
 */
record KubeadmKeepalived(OutageLab lab, KubeadmKeepalivedCluster cluster) {
  private static final String NAME = "kubeadm-keepalived";

  private static final Outage.Kind KIND =
      new Outage.Kind(1, KubeadmOutages.ONE_MASTER.setUp(), true, true, lab -> "", List.of());

  private static final List<String> TODAY =
      Stream.concat(NEW.stream(), Stream.of(SURVIVOR)).toList();

  private static final String GAP = "does not run haproxy and keepalived";

  private KubeadmKeepalived(OutageLab lab) {
    this(lab, new KubeadmKeepalivedCluster(lab));
  }

  static Outage outage() {
    return Outage.of(NAME, KIND, "--own-data --lost", lab -> new KubeadmKeepalived(lab).strike())
        .seenFrom("site.yaml")
        .mendedBy(lab -> new KubeadmKeepalived(lab).mend())
        .verifiedBy(lab -> new KubeadmKeepalived(lab).loseEachMaster());
  }

  private void strike() {
    cluster.build();
    // The usual checks reach etcd in the first subnet.
    lab.members().clear();
    lab.recover("init %s -o site.yaml".formatted(fullName(SURVIVOR)));
    OutageLab.require(lab.type("echo '" + Kubeadm.siteLines(lab.lab()).strip() + "' >> site.yaml"));
    cluster.await("master-0", "holds_address");
    List.of("master-0", "master-2").forEach(name -> lab.lab().host(name).powerOff());
  }

  private void mend() {
    restoreWithAHold();
    OutageLab.Typed added = openPortsAndAdd();
    String checked = words(recover("check site.yaml"));
    require(
        checked.contains(GAP)
            && checked.matches(".* %s +NOT READY.*".formatted(fullName(SURVIVOR))),
        "the check is ready for the loss of the only master with the endpoint");
    require(words(recover("diagnose site.yaml")).contains(GAP), "the diagnosis has no note");
    require(
        words(recover("remove %s %s --plan".formatted(fullName(NEW.get(0)), fullName(SURVIVOR))))
            .contains("The cluster's endpoint ends with the host"),
        "the removal of the only master with the endpoint has no warning");
    NEW.forEach(name -> doTask(name, added));
    require(!words(recover("check site.yaml")).contains(GAP), "the check still has the gap");
    // The usual check of tasks knows neither this cluster's names nor its balancers.
    lab.takeTasks();
  }

  /** This "yes" accepts the plan. The question for the release gets no answer. */
  private void restoreWithAHold() {
    cluster.await(SURVIVOR, "holds_address");
    String takeovers = countTakeovers();
    String held =
        lab.type(
                "echo yes | recover run site.yaml --own-data --lost %s,%s --ssh-config %s"
                    .formatted(fullName("master-0"), fullName("master-2"), lab.lab().sshConfig()))
            .screen();
    cluster.await(SURVIVOR, "holds_address && reach_endpoint");
    require(
        !cluster.attempt(WORKER, "reach_endpoint").ok(),
        "the worker reaches the API during the hold");
    OutageLab.require(lab.type(LostObjects.find(held, "(recover resume [-\\w]+)")));
    cluster.await(WORKER, "reach_endpoint");
    require(
        countTakeovers().equals(takeovers), "the virtual address has left the survivor in between");
  }

  /** The survivor can also have had the address for a moment when the masters first started. */
  private String countTakeovers() {
    return cluster.on(
        SURVIVOR, "journalctl --sync; journalctl -u keepalived | grep -c 'Entering MASTER'");
  }

  private OutageLab.Typed openPortsAndAdd() {
    String add =
        NEW.stream()
            .map(name -> " --new %s=%s".formatted(fullName(name), cluster.clusterAddress(name)))
            .collect(Collectors.joining("", "add site.yaml", ""));
    String ports = LostObjects.find(words(recover(add + " --plan")), "Open ports (2379 and 2380)");
    cluster.on(
        SURVIVOR, "admit %s %s".formatted(ports.replace(" and ", ","), cluster.addresses(NEW)));
    OutageLab.Typed added = recover(add);
    OutageLab.require(added);
    require(
        words(added).split("Type yes", 2)[0].contains(GAP), "the plan does not name the balancers");
    return added;
  }

  /** Copies and edits only the files that the task names. */
  private void doTask(String host, OutageLab.Typed run) {
    List<String> tasks =
        run.tasks().stream()
            .filter(task -> task.startsWith(fullName(host)) && task.contains(GAP))
            .toList();
    require(tasks.size() == 1, "%s has not one task for the balancers: %s".formatted(host, tasks));
    String task = tasks.get(0);
    cluster.installPackages(host);
    LabHost survivor = lab.lab().host(SURVIVOR);
    for (String file : LostObjects.find(task, "files from \\S+: (.*?)\\. ").split(", ", -1)) {
      lab.lab()
          .host(host)
          .write(
              file,
              (survivor.run("cat", file).orThrow() + "\n").getBytes(UTF_8),
              survivor.run("stat", "-c", "%a", file).orThrow().strip());
    }
    LostObjects.find(
        task, "(copy of \\S+/keepalived.conf .* masters in \\S+haproxy.cfg, \\S+keepalived.conf)");
    cluster.on(host, "take_own_address");
    List.of(SURVIVOR, host)
        .forEach(name -> cluster.on(name, "list_masters " + cluster.addresses(TODAY)));
    cluster.on(host, LostObjects.find(task, "'(systemctl .*?)'"));
  }

  /** The survivor comes last, and stays off. */
  private void loseEachMaster() {
    for (String name : TODAY) {
      lab.tell("switching %s off".formatted(name));
      String other = TODAY.get(name.equals(TODAY.get(0)) ? 1 : 0);
      lab.lab().host(name).powerOff();
      cluster.await(WORKER, "reach_endpoint");
      cluster.await(other, "kube label --overwrite node --all without=" + name);
      if (!name.equals(SURVIVOR)) {
        lab.lab().host(name).boot();
        cluster.await(
            name,
            "curl -fsk https://localhost:6443/readyz && systemctl is-active haproxy keepalived");
      }
    }
    String[] counts = cluster.on(WORKER, "end_writer").strip().split(" ", -1);
    String found =
        "Of %s acknowledged writes, %s are lost. %s requests have failed."
            .formatted((Object[]) counts);
    lab.tell(found);
    require(!counts[0].equals("0") && counts[1].equals("0"), found);
    lab.takeTasks();
  }

  private OutageLab.Typed recover(String arguments) {
    return lab.type("recover %s --ssh-config %s".formatted(arguments, lab.lab().sshConfig()));
  }

  private static String words(OutageLab.Typed typed) {
    return typed.screen().replaceAll("\\s+", " ");
  }
}
