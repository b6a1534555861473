package io.clusterrecovery.drill.outages;

import static io.clusterrecovery.drill.outages.OutageDrill.require;
import static io.clusterrecovery.drill.workers.KubeadmWorkload.FIRST;
import static io.clusterrecovery.drill.workers.KubeadmWorkload.SECOND;

import io.clusterrecovery.drill.Check;
import io.clusterrecovery.drill.workers.KubeadmWorkers;
import io.clusterrecovery.drill.workers.KubeadmWorkload;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Outages of a kubeadm cluster whose workers serve an application. Nobody logs in to a worker to
 * mend them.
 */
public final class KubeadmWorkerOutages {
  private static final Outage.Kind KIND =
      new Outage.Kind(
          2,
          KubeadmOutages.ONE_MASTER.setUp(),
          true,
          true,
          lab -> {
            application(lab).install();
            return lab.saveSnapshot();
          },
          List.of());

  /** Kubelets and kube-proxy back off, and read a restored state up to 90 s late. */
  private static final Duration WATCH = Duration.ofMinutes(2);

  private static final String MASTER = "master-0";
  private static final String LATE = "worker-2";

  /**
   * Two voters cannot lag, so the survivor later gets back this copy from 3,000 revisions earlier.
   */
  private static final String COPY_AND_WRITE =
      """
      set -e
      pkill -STOP -x etcd; cp -a /var/lib/etcd/member /var/lib/etcd-behind; pkill -CONT -x etcd
      cd /etc/kubernetes/pki/etcd
      curl -sZ --cacert ca.crt --cert peer.crt --key peer.key -d '{"key":"eA=="}' \\
        'https://127.0.0.1:2379/v3/kv/put?[1-3000]' > /dev/null 2>&1
      """;

  private Supplier<List<Check>> watch = List::of;
  private String shopAddress = "";

  private KubeadmWorkerOutages() {}

  /** {@return the outages; each later one changes the lab's hosts} */
  public static List<Outage> all() {
    KubeadmWorkerOutages drill = new KubeadmWorkerOutages();
    return List.of(
        Outage.of("kubeadm-lagging-survivor", KIND, "no quorum", drill::lag)
            .mendedBy(drill::raiseRevisions),
        Outage.of("kubeadm-last-night", KIND, "no quorum", drill::workForADay)
            .mendedBy(drill::restoreLastNight),
        Outage.of("kubeadm-dead-endpoint", KIND, "no quorum", drill::loseEndpoint)
            .mendedBy(drill::waitForEndpoint)
            .seenFrom("master-1"));
  }

  private void lag(OutageLab lab) {
    lab.on(COPY_AND_WRITE, 0);
    // The workers' watches move on to the later revisions.
    application(lab).deploy("forgotten");
    application(lab).awaitAnswers("forgotten", List.of(FIRST, SECOND));
    watch = application(lab).watch(List.of(FIRST, SECOND));
    Outages.crash(lab, Outages.BAD_DATABASE, 1);
    lab.whileStopped("rm -r %1$s && mv /var/lib/etcd-behind %1$s".formatted(Outages.MEMBER), 0);
    lab.awaitOn("pgrep -x etcd", 0);
  }

  private void raiseRevisions(OutageLab lab) {
    OutageLab.require(lab.type(restore(lab, "master-0 --survivor master-0 --own-data")));

    application(lab).deploy("followed");
    finishWatch(lab);
    application(lab).awaitAnswers("followed", List.of(FIRST, SECOND));
    lab.kubectl(MASTER, "delete", "deployment", "followed");
  }

  private void workForADay(OutageLab lab) {
    KubeadmWorkload application = application(lab);
    application.deploy("rolled");
    application.awaitAnswers("rolled", List.of(FIRST, SECOND));
    application.scheduleJob();
    lab.saveSnapshot();

    KubeadmWorkers.prepareHost(KubeadmWorkers.join(lab.lab(), LATE));
    lab.kubectl(MASTER, "label", "node", LATE, "pool=blue");
    lab.kubectl(MASTER, "taint", "node", LATE, "pool=blue:NoSchedule");
    lab.kubectl(
        MASTER,
        "patch",
        "deployment",
        "rolled",
        "-p",
        "spec: {strategy: {type: Recreate, rollingUpdate: null}, template: {metadata: {labels: {version: two}}}}");
    lab.kubectl(MASTER, "create", "job", "migrate", "--from=cronjob/billing");
    lab.kubectl(MASTER, "patch", "job", "migrate", "-p", "metadata: {ownerReferences: null}");
    lab.await(
        "a drain",
        () ->
            lab.kubectl(
                MASTER,
                "drain",
                SECOND,
                "--ignore-daemonsets",
                "--grace-period=1",
                "--timeout=20s"));
    lab.lab().host(SECOND).powerOff();
    lab.kubectl(MASTER, "delete", "node", SECOND);
    application.deploy("shop");
    lab.kubectl(
        MASTER,
        "patch",
        "deployment",
        "shop",
        "-p",
        "spec: {strategy: {type: Recreate, rollingUpdate: null}, template: {spec: {nodeSelector: {pool: blue}, tolerations: [{key: pool, operator: Exists}]}}}");
    application.awaitAnswers("shop", List.of(LATE));
    shopAddress = application.addressOf("shop");
    lab.await(
        "both Jobs",
        () -> {
          require(application.listJobRuns().size() == 2, "not both have run");
          lab.kubectl(MASTER, "wait", "jobs", "--all", "--for=condition=Complete", "--timeout=10s");
        });
    application.awaitAnswers("web", List.of(FIRST));
    watch = application.watch(List.of(FIRST));
    Outages.crash(lab, Outages.BAD_DATABASE, 1);
  }

  private void restoreLastNight(OutageLab lab) {
    // This "yes" accepts the plan. The question for the release gets no answer.
    String held =
        lab.type(
                "echo yes | "
                    + restore(lab, "master-0 --survivor master-0 --snapshot " + OutageLab.SNAPSHOT))
            .screen();
    LostObjects.find(
        held.replaceAll("\\s+", " "),
        "(newer pods stop.*older versions start.*CronJobs repeat.*stop all pods: worker-2.*Nodes back: worker-1).*Type yes.*Type yes");
    LostObjects.follow(lab, lab.type(LostObjects.find(held, "(?m)^ +(recover extract .*)")));
    OutageLab.Typed resumed = resume(lab, held);
    require(resumed.tasks().isEmpty(), "tasks are left: " + resumed.tasks());
    finishWatch(lab);
    KubeadmWorkload application = application(lab);
    application.awaitAnswers("shop", List.of(LATE));
    require(
        application.addressOf("shop").equals(shopAddress), "the Service has another cluster IP");
    require(
        application.listJobRuns().size() == 2, "a Job has run twice: " + application.listJobRuns());
    require(
        !lab.kubectl(MASTER, "get", "nodes").contains(SECOND), "the departed worker has a Node");
  }

  private void loseEndpoint(OutageLab lab) {
    watch = application(lab).watch(List.of(FIRST));
    lab.lab().host(MASTER).powerOff();
    lab.members().remove(MASTER);
  }

  private void waitForEndpoint(OutageLab lab) {
    String held =
        lab.type(
                "printf 'yes\\nyes\\nno\\n' | "
                    + restore(lab, "master-1 --own-data --lost master-0"))
            .screen();
    LostObjects.find(
        held.replaceAll("\\s+", " "),
        "(2 of 2 workers do not report \\(worker-0).*six minutes.*anyway");
    application(lab).keepWatching(Duration.ofMinutes(7));
    // The plan advises to move the address.
    lab.on("ip address add %s/32 dev eth0".formatted(lab.lab().host(MASTER).address()), 1);
    OutageLab.Typed resumed = resume(lab, held);
    require(!resumed.screen().contains("anyway"), "the run has asked again about silent workers");
    require(
        resumed.tasks().stream().noneMatch(task -> task.contains("workers reach")),
        "the workers' task is left");
    finishWatch(lab);
    require(!lab.kubectl("master-1", "get", "pods").contains("Terminating"), "a pod is evicted");
  }

  private static OutageLab.Typed resume(OutageLab lab, String screen) {
    OutageLab.Typed resumed = lab.type(LostObjects.find(screen, "(recover resume [-\\w]+)"));
    OutageLab.require(resumed);
    return resumed;
  }

  private void finishWatch(OutageLab lab) {
    // The check of tasks knows a recovery only by a single command.
    lab.takeTasks();
    application(lab).keepWatching(WATCH);
    List<Check> checks = watch.get();
    checks.forEach(check -> lab.tell(check.found()));
    checks.forEach(check -> require(check.ok(), check.found()));
  }

  private static String restore(OutageLab lab, String arguments) {
    return "recover run %s --ssh-config %s".formatted(arguments, lab.lab().sshConfig());
  }

  private static KubeadmWorkload application(OutageLab lab) {
    return new KubeadmWorkload(lab.lab());
  }
}
