package io.clusterrecovery.drill.workers;

import io.clusterrecovery.drill.Check;
import io.clusterrecovery.drill.LabTools;
import io.clusterrecovery.drill.LiveApplication;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.machine.LabPaths;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * An application that serves on two workers during a recovery. The probers and the workers'
 * runtimes judge it, because a restored API lists pods that do not exist.
 */
public final class KubeadmApplication implements LiveApplication {
  /** kubeadm gives CoreDNS the tenth address of the Services' range. */
  static final String CLUSTER_DNS = "10.96.0.10";

  private static final String REQUESTS = "application-requests";
  private static final String RESTARTS = "application-restarts";
  private static final String DEPLOYMENT = "new-deployment";
  static final String NAME = "web";
  private static final List<String> WORKERS = List.of("worker-0", "worker-1");

  private final Lab lab;
  private final List<Prober> probers;
  private final boolean hasDns;
  private Set<String> firstContainers = Set.of();

  private KubeadmApplication(Lab lab, List<LabHost> workers, boolean hasDns) {
    this.lab = lab;
    this.probers = workers.stream().map(worker -> Prober.install(worker, CLUSTER_DNS)).toList();
    this.hasDns = hasDns;
  }

  /** Joins the workers, and returns when the application serves and the probers run. */
  public static KubeadmApplication start(Lab lab, Consumer<String> tell) {
    tell.accept("joining two workers, with a pod network and an application");
    List<LabHost> workers = WORKERS.stream().map(name -> KubeadmWorkers.join(lab, name)).toList();
    KubeadmWorkers.installNetwork(lab);
    boolean hasDns = LabPaths.coreDns().isPresent();
    if (hasDns) {
      KubeadmWorkers.installDns(lab);
    } else {
      tell.accept("the lab has no CoreDNS, which comes only from conda-forge");
    }
    KubeadmApplication application = new KubeadmApplication(lab, workers, hasDns);
    String service = application.deploy(NAME);
    application.firstContainers = listContainers(lab, WORKERS);
    application.probers.forEach(prober -> prober.start(service));
    tell.accept("each worker now calls " + service + " twice a second");
    return application;
  }

  @Override
  public List<String> workers() {
    return WORKERS;
  }

  @Override
  public void prepareHost(LabHost host) {
    KubeadmWorkers.prepareHost(host);
  }

  /**
   * Stops the probers, and returns the checks. The new Deployment comes first: it proves that the
   * workers have read the restored state, and only then can that state have done its harm.
   */
  @Override
  public List<Check> finish() {
    Check deployed = Check.of(DEPLOYMENT, this::deployAnother);
    return List.of(
        Check.of(
            REQUESTS,
            () ->
                judgeRequests(probers.stream().flatMap(prober -> prober.stop().stream()).toList())),
        Check.of(RESTARTS, () -> judgeContainers(firstContainers, listContainers(lab, WORKERS))),
        deployed);
  }

  static Check judgeRequests(List<String> requests) {
    List<String> failed = requests.stream().filter(line -> !line.endsWith(" ok")).toList();
    return new Check(
        REQUESTS,
        failed.isEmpty() && !requests.isEmpty(),
        "%s of %s requests failed".formatted(failed.size(), requests.size())
            + (failed.isEmpty() ? "" : ", such as from " + failed.get(0)));
  }

  /** A kubelet restarts a container by making another, with a new id. */
  static Check judgeContainers(Set<String> before, Set<String> now) {
    long ended = before.stream().filter(id -> !now.contains(id)).count();
    return new Check(
        RESTARTS,
        ended == 0 && !before.isEmpty(),
        "%s of %s containers restarted or stopped".formatted(ended, before.size()));
  }

  private Check deployAnother() {
    deploy("new");
    return new Check(DEPLOYMENT, true, "a new Deployment gets traffic on both workers");
  }

  /** {@return the Service's name or address, once each worker reaches the pods on both} */
  private String deploy(String name) {
    KubeadmWorkers.apply(lab, KubeadmWorkers.resource("web.yaml").replace("@NAME@", name));
    String service =
        hasDns
            ? name + ".default.svc.cluster.local"
            : new LabTools(lab)
                .kubectl()
                .run("get", "service", name, "-o=jsonpath={.spec.clusterIP}");
    probers.forEach(prober -> prober.awaitAnswers(service, WORKERS));
    return service;
  }

  /** {@return the ids of the application's running containers} */
  static Set<String> listContainers(Lab lab, List<String> workers) {
    Set<String> running = new HashSet<>();
    for (String name : workers) {
      LabHost worker = lab.host(name);
      List<String> tasks =
          worker.run("ctr", "-n", "k8s.io", "tasks", "ls").orThrow().lines().toList();
      worker
          .run(
              "ctr",
              "-n",
              "k8s.io",
              "containers",
              "ls",
              "-q",
              "labels.\"io.kubernetes.container.name\"==" + NAME)
          .orThrow()
          .lines()
          .filter(id ->
              tasks.stream().anyMatch(task -> task.startsWith(id) && task.contains("RUNNING")))
          .forEach(running::add);
    }
    return running;
  }
}
