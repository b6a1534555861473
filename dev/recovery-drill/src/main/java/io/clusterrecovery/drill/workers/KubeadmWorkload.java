package io.clusterrecovery.drill.workers;

import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.drill.Check;
import io.clusterrecovery.drill.LabTools;
import io.clusterrecovery.testkit.Lab;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The applications of the outages with workers. A prober on the first worker calls the unchanged
 * one.
 */
public record KubeadmWorkload(Lab lab) {
  public static final String FIRST = "worker-0";
  public static final String SECOND = "worker-1";

  /** Joins two workers and deploys the application, unless an earlier outage has done that. */
  public void install() {
    if (lab.hosts().stream().noneMatch(host -> host.name().equals(FIRST))) {
      List.of(FIRST, SECOND).forEach(name -> KubeadmWorkers.join(lab, name));
      KubeadmWorkers.installNetwork(lab);
      Prober.install(lab.host(FIRST), KubeadmApplication.CLUSTER_DNS);
      deploy(KubeadmApplication.NAME);
      awaitAnswers(KubeadmApplication.NAME, List.of(FIRST, SECOND));
    }
  }

  /** Creates a Deployment with a pod for each of two workers, and its Service. */
  public void deploy(String name) {
    KubeadmWorkers.apply(lab, KubeadmWorkers.resource("web.yaml").replace("@NAME@", name));
  }

  /** Creates the CronJob {@code billing}, which is due once, in 40 to 100 s. */
  public void scheduleJob() {
    String due =
        DateTimeFormatter.ofPattern("m H * * *")
            .withZone(ZoneOffset.UTC)
            .format(Instant.now().plusSeconds(100));
    KubeadmWorkers.apply(lab, KubeadmWorkers.resource("job.yaml").replace("@SCHEDULE@", due));
  }

  /** {@return the names of the Jobs' pods that have run} */
  public List<String> listJobRuns() {
    return lab.host(FIRST).run("cat", "/run/jobs/log").orThrow().lines().toList();
  }

  /** Waits until a Service answers from exactly these workers. */
  public void awaitAnswers(String service, List<String> workers) {
    prober().awaitAnswers(addressOf(service), workers);
  }

  public String addressOf(String service) {
    return new LabTools(lab)
        .kubectl()
        .run("get", "service", service, "-o=jsonpath={.spec.clusterIP}");
  }

  /** Starts the prober. The result ends it, and gives the checks of requests and restarts. */
  public Supplier<List<Check>> watch(List<String> workers) {
    Set<String> containers = KubeadmApplication.listContainers(lab, workers);
    prober().start(addressOf(KubeadmApplication.NAME));
    return () ->
        List.of(
            KubeadmApplication.judgeRequests(prober().stop()),
            KubeadmApplication.judgeContainers(
                containers, KubeadmApplication.listContainers(lab, workers)));
  }

  /** Waits until the prober has watched for this much longer. It makes two requests a second. */
  public void keepWatching(Duration time) {
    Instant end = Instant.now().plus(time);
    RunContext.standalone()
        .await(
            Wait.named("the end of the watch", time.plusMinutes(1)).every(Duration.ofSeconds(5)),
            () -> {
              lab.host(FIRST).run("systemctl", "is-active", "prober").orThrow();
              return Instant.now().isAfter(end) ? Poll.done(true) : Poll.notYet("the prober runs");
            });
  }

  private Prober prober() {
    return new Prober(lab.host(FIRST));
  }
}
