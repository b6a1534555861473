package io.clusterrecovery.backup.internal.collect;

import io.clusterrecovery.Command;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.archive.Places;
import io.clusterrecovery.etcd.EtcdSetup;
import io.clusterrecovery.etcd.HostComponent;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.master.LocalBalancers;
import io.clusterrecovery.internal.shared.master.MasterPaths;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.site.ClusterHost;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One master's files for a backup.
 *
 * @param gaps its files that the backup does not hold
 */
public record MasterFiles(Manifest.Host host, List<MasterFile> files, List<String> gaps) {
  /**
   * Reads a master. Changes nothing.
   *
   * @param masters how many masters share the limits of a backup
   */
  public static MasterFiles read(
      ClusterHost master, RemoteHost host, RestoreMethod method, Places places, int masters) {

    CompletableFuture<EtcdSetup> reading = Concurrently.start(() -> EtcdSetup.on(host, method));
    List<HostComponent> all = EtcdSetup.componentsOn(host, places.units());
    List<HostComponent> balancers =
        all.stream()
            .filter(one -> one.isUnit() && LocalBalancers.UNITS.contains(one.name()))
            .toList();
    // A recovery needs and starts each unit in the manifest; a balancer only if the site names it.
    List<HostComponent> components =
        all.stream()
            .filter(one -> !balancers.contains(one) || places.units().contains(one.name()))
            .toList();
    Places searched = places.withBalancers(balancers.stream().map(HostComponent::name).toList());
    EtcdSetup setup = Concurrently.join(reading);
    Set<String> used =
        Stream.of(
                components.stream().flatMap(one -> one.paths().stream()),
                setup.tls().stream(),
                balancers.stream().flatMap(MasterFiles::configurationsOf),
                places.credentials().stream())
            .flatMap(some -> some)
            .filter(MasterPaths::isWanted)
            .collect(Collectors.toCollection(TreeSet::new));
    Listing listing;
    List<Listing.Entry> fitting;
    List<MasterFile> files;
    do {
      listing = Listing.read(host, used, searched);
      fitting = listing.within(MasterFile.LARGEST_SUM / masters, MasterFile.MOST / masters);
      files = fetch(master.name(), host, fitting);
    } while (used.addAll(namedOnlyOnDisk(components, files, used, host)));
    List<String> held = files.stream().map(MasterFile::path).toList();
    List<String> tooLarge =
        listing.files().stream()
            .filter(Predicate.not(fitting::contains))
            .map(Listing.Entry::path)
            .toList();
    List<String> lacking = tooLarge.stream().filter(used::contains).toList();
    Manifest.Layout layout =
        new Manifest.Layout(
            held.stream().filter(path -> !places.contain(path)).toList(),
            used.stream().filter(path -> !held.contains(path) && !lacking.contains(path)).toList(),
            listing.linked(),
            Listing.readFolders(host, held));
    String data = setup.member().flatMap(any -> method.dataDirectory(host)).orElse("");
    Manifest.Host described =
        new Manifest.Host(
            master.name(),
            master.master().address(),
            setup.member().orElse(""),
            setup.clientUrl().map(URI::toString).orElse(""),
            setup.tls(),
            setup.apiServer().isPresent(),
            data,
            data.isEmpty() ? "" : Listing.readOwner(host, data),
            components.stream().filter(HostComponent::isUnit).map(MasterFiles::unit).toList(),
            lacking,
            layout);
    return new MasterFiles(described, files, gaps(described, components, tooLarge));
  }

  /** Both balancers take {@code -f FILE}, and haproxy takes it several times. */
  private static Stream<String> configurationsOf(HostComponent balancer) {
    List<String> words = balancer.command();
    return IntStream.range(1, words.size())
        .filter(i -> words.get(i - 1).equals("-f"))
        .mapToObj(words::get);
  }

  private static List<MasterFile> fetch(
      String master, RemoteHost host, List<Listing.Entry> fitting) {
    return fitting.stream()
        .flatMap(entry ->
            host
                .read(entry.path())
                .map(content ->
                    new MasterFile(
                        master,
                        entry.path(),
                        Integer.parseInt(entry.mode(), 8) & 0777,
                        entry.owner(),
                        Secret.of(content)))
                .stream())
        .toList();
  }

  /**
   * A restored host loads the copies of a unit's files, also edits that systemd has not loaded
   * here.
   */
  private static List<String> namedOnlyOnDisk(
      List<HostComponent> components, List<MasterFile> files, Set<String> used, RemoteHost host) {
    return components.stream()
        .filter(HostComponent::isUnit)
        .flatMap(loaded -> Components.unit(unit(loaded), files).requiredFiles().stream())
        .filter(path -> MasterPaths.isWanted(path) && !used.contains(path))
        .filter(path ->
            HostCommands.holds(
                host, "looking for " + path, Command.of("test", "-f", path).asRoot()))
        .toList();
  }

  private static Manifest.Unit unit(HostComponent unit) {
    return new Manifest.Unit(
        unit.name(),
        unit.file(),
        unit.command().stream().findFirst().orElse(""),
        unit.user(),
        unit.isEnabled());
  }

  private static List<String> gaps(
      Manifest.Host host, List<HostComponent> components, List<String> tooLarge) {
    List<String> gaps = new ArrayList<>();
    host.lacking()
        .forEach(path ->
            gaps.add(
                "The backup lacks %s, which the control plane uses on %s. It is over the backup's limits."
                    .formatted(path, host.name())));
    List<String> unused = tooLarge.stream().filter(path -> !host.lacking().contains(path)).toList();
    if (!unused.isEmpty()) {
      gaps.add(
          "The backup lacks %s files of %s that are over its limits, such as %s."
              .formatted(unused.size(), host.name(), unused.get(0)));
    }
    for (HostComponent component : components) {
      component.requiredFiles().stream()
          .filter(host.layout().absent()::contains)
          .forEach(path ->
              gaps.add(
                  "The backup lacks %s, which %s names. %s has no such file."
                      .formatted(path, component, host.name())));
      component
          .unknownSettings()
          .forEach(setting ->
              gaps.add(
                  "The backup may lack files of %s on %s: the SDK cannot tell which ones %s names."
                      .formatted(component, host.name(), setting)));
    }
    return gaps;
  }
}
