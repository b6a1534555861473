package io.clusterrecovery.site.internal.recovery;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.master.LocalBalancers;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.site.ClusterHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The task for load balancers that the SDK does not manage. They list the masters' addresses, and
 * the endpoint answers as long as one of these works. So no try of the endpoint shows an outdated
 * list.
 *
 * @param fresh the masters that have joined
 */
public record BalancerTask(Site site, SiteSettings settings, List<Master> fresh) {
  private static final String SEARCH = HostScripts.load(BalancerTask.class, "old-addresses.sh");

  <R> RecoveryStep<R> addTo(RecoveryStep<R> step) {
    return OpenTasks.leaving(step, TaskSubject.OTHER_BALANCERS.name(), this::find);
  }

  /**
   * {@return the task, if addresses of API servers have changed} The Machine API registers its
   * hosts by itself, but deregisters only an instance that still exists ({@code delete} in
   * pkg/actuators/machine/reconciler.go of openshift/machine-api-provider-aws).
   */
  public Optional<String> find() {
    SiteLayout layout = settings.layout();
    List<String> before =
        apiAddresses(Stream.concat(settings.lost().stream(), layout.retired().stream()));
    List<String> after =
        apiAddresses(
            Stream.concat(layout.first().map(any -> settings.survivor()).stream(), fresh.stream()));
    List<String> gone = before.stream().filter(address -> !after.contains(address)).toList();
    List<String> added = after.stream().filter(address -> !before.contains(address)).toList();
    List<String> edits = new ArrayList<>();
    if (!added.isEmpty() && !(settings.masters() instanceof NewMasters.OfMachines)) {
      edits.add("add " + String.join(", ", added));
    }
    if (!gone.isEmpty()) {
      edits.add("remove " + String.join(", ", gone));
    }
    if (edits.isEmpty() || settings.balancer().isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        "Update each load balancer that lists the masters, also a proxy on the workers: %s. The SDK manages none here."
                .formatted(String.join("; ", edits))
            + (gone.isEmpty()
                ? ""
                : String.join(
                    "", Concurrently.map(working(), master -> search(master, withFurther(gone))))));
  }

  private List<String> apiAddresses(Stream<Master> masters) {
    return masters
        .filter(master ->
            settings
                .layout()
                .description()
                .flatMap(cluster -> cluster.connections().described(master))
                .map(host -> host.runs(ClusterHost.Role.API))
                .orElse(settings.layout().stacked()))
        .map(Master::address)
        .toList();
  }

  /** keepalived may list its peers in another network. */
  private List<String> withFurther(List<String> gone) {
    return Stream.concat(settings.lost().stream(), settings.layout().retired().stream())
        .filter(master -> gone.contains(master.address()))
        .flatMap(master -> master.addresses().stream().filter(Master::isIpAddress))
        .toList();
  }

  private List<Master> working() {
    SiteLayout layout = settings.layout();
    return Stream.of(
            List.of(settings.survivor()),
            layout.staying(),
            layout.rejoining(),
            layout.apiHosts(),
            fresh.stream().filter(site::isReached).toList())
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  private String search(Master master, List<String> gone) {
    try {
      List<String> files =
          runScript(
                  site.host(master), "searching for old addresses", SEARCH, String.join("\n", gone))
              .text()
              .lines()
              .map(Printable::line)
              .sorted()
              .toList();
      // The lost masters' addresses in other networks are not known.
      List<String> further =
          LocalBalancers.read(site.host(master)).orElse(LocalBalancers.NONE).programs().stream()
              .flatMap(program -> program.listingMasters().stream())
              .filter(file -> !files.contains(file))
              .distinct()
              .toList();
      return (files.isEmpty()
              ? ""
              : " %s still has an old address in %s."
                  .formatted(master.name(), String.join(", ", files)))
          + (further.isEmpty()
              ? ""
              : " %s lists masters in %s, perhaps by other addresses."
                  .formatted(master.name(), String.join(", ", further)));
    } catch (RecoveryException e) {
      if (e.code() == Code.INTERRUPTED) {
        throw e;
      }
      return " The SDK could not search the files of %s. %s".formatted(master.name(), e.found());
    }
  }
}
