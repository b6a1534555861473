package io.clusterrecovery.backup.internal.setup;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryPart;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Secret;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.collect.Omissions;
import io.clusterrecovery.backup.internal.setup.MarkedStep.Work;
import io.clusterrecovery.etcd.EtcdSetup;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.master.MasterPaths;
import io.clusterrecovery.site.FirstMaster;
import io.clusterrecovery.site.SitePlatform;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A first master under systemd. It gets the units, settings and certificates of the lost master
 * whose name and address it has. The units are enabled only after the restore, so that no reboot
 * starts an etcd without data.
 */
record SystemdFirstMaster(EmptyHosts site, Manifest.Host old) implements FirstMaster {
  static SystemdFirstMaster of(EmptyHosts site) {
    List<Manifest.Host> members =
        site.contents().manifest().hosts().stream()
            .filter(host -> !host.member().isEmpty() && MasterPaths.isPlain(host.dataDirectory()))
            .toList();
    return members.stream()
        .filter(host -> new Master(host.name(), host.address()).equals(site.first()))
        .findFirst()
        .map(host -> new SystemdFirstMaster(site, host))
        .orElseThrow(() ->
            refused(
                Code.BACKUP_UNFIT,
                "Under systemd, the first new master gets the certificates of a lost one, and the backup has none for %s. It has those of: %s."
                    .formatted(
                        site.first(),
                        members.stream()
                            .map(host -> host.name() + " at " + host.address())
                            .collect(Collectors.joining(", "))),
                "Give the first new master the name and the address of one of these."));
  }

  @Override
  public SitePlatform platform() {
    return site.cluster().platform().onSite(site.platformSettings(), site.first());
  }

  @Override
  public RecoveryStep<?> setUp() {
    return step(
        "set up %s from the backup".formatted(old.name()), EmptyHost.Mark.READY, this::planSetUp);
  }

  private List<Work> planSetUp(Optional<String> markedBy, RunContext run, Plan.Builder plan) {
    Manifest backup = site.contents().manifest();
    List<MasterFile> files = site.contents().of(old.name());
    SystemdHostRules rules =
        new SystemdHostRules(
            old,
            files.stream().map(site.permissions()::protect).toList(),
            Omissions.lacking(site.contents(), old),
            etcdUnit(),
            backup.versions().getOrDefault("etcd", ""),
            site.platformSettings().path("etcdutl").isPresent());
    EmptyHostFacts look = host().look(old.dataDirectory(), rules.questions());
    if (MarkedStep.isReady(markedBy, look, run)) {
      return List.of();
    }
    rules.refusals(site.first(), look).forEach(plan::refuse);
    look.refusals(site.first(), backup).forEach(plan::refuse);
    plan.warn(
        "Your installer must provide on %s, and the SDK has looked for: %s."
            .formatted(old.name(), SystemdHostRules.words(rules.needs())));
    if (!site.others().isEmpty()) {
      plan.warn(
          "Your installer must set up the other new masters as for any replacement, with certificates from the cluster's old authorities. The SDK gives them nothing from the backup.");
    }
    plan.warn(
        "Clients that know %s will find the cluster. A load balancer or a DNS name must lead to that address."
            .formatted(old.address()));
    backup.gaps().forEach(plan::warn);
    site.permissions().warning(files).ifPresent(plan::warn);
    files.forEach(file -> plan.fact("file", file.path()));
    site.lastTask().ifPresent(plan::remains);
    return List.of(
        Work.of(
            "files",
            "install the %s files of the old %s".formatted(files.size(), old.name()),
            site.first(),
            acting -> install(files, acting)));
  }

  private void install(List<MasterFile> files, RunContext run) {
    host().begin(site.sha256(), run.runId());
    // The installer may have enabled the unit.
    HostCommands.ask(
        host().remote(),
        "disabling " + etcdUnit(),
        EmptyHost.command("systemctl", "disable", "--", etcdUnit() + ".service"));
    host().install(files, site.permissions());
    host().makeDataDirectory(old.dataDirectory(), old.dataOwner());
    host().run("reloading the units", "systemctl", "daemon-reload");
  }

  @Override
  public void addSteps(LostMastersRecoveryBuilder<RestoreResult> recovery) {
    List<String> units =
        old.units().stream()
            .filter(unit -> unit.enabled() || unit.name().equals(etcdUnit()))
            .map(Manifest.Unit::name)
            .toList();
    String name = "enable the units of " + old.name();
    String intent = "enable and start " + String.join(", ", units);
    Work enabling =
        Work.of(
            "units",
            intent,
            site.first(),
            acting ->
                units.forEach(unit ->
                    host()
                        .run(
                            "enabling " + unit,
                            "systemctl",
                            "enable",
                            "--now",
                            "--",
                            unit + ".service")));
    recovery
        .after(
            RecoveryPart.RESTORE,
            name,
            found ->
                step(
                    name,
                    EmptyHost.Mark.FINISHED,
                    (markedBy, run, plan) -> markedBy.isPresent() ? List.of() : List.of(enabling)))
        .describe(name, intent);
    if (!site.others().isEmpty()) {
      String others = "enable etcd on the other new masters";
      recovery
          .after(
              RecoveryPart.GROWTH,
              others,
              found ->
                  step(others, EmptyHost.Mark.FINISHED, (markedBy, run, plan) -> enablingOthers()))
          .describe(
              others,
              "enable the unit %s where the installer has left it disabled".formatted(etcdUnit()));
    }
  }

  /** A member that does not start after a reboot would cost the cluster its quorum. */
  private List<Work> enablingOthers() {
    String unit = etcdUnit() + ".service";
    return site.others().stream()
        .filter(master ->
            HostCommands.ask(
                    site.host(master).remote(),
                    "reading the state of " + unit,
                    EmptyHost.command("systemctl", "is-enabled", "--", unit))
                .text()
                .equals("disabled"))
        .map(master ->
            Work.of(
                "units",
                "enable " + etcdUnit(),
                master,
                acting ->
                    site.host(master).run("enabling " + unit, "systemctl", "enable", "--", unit)))
        .toList();
  }

  @Override
  public EtcdSetup etcd() {
    return EmptyHosts.setup(old, old.member());
  }

  @Override
  public Optional<Secret> credentials(String path) {
    return site.credentials(old, path);
  }

  private MarkedStep step(String name, EmptyHost.Mark mark, MarkedStep.Planning planning) {
    return new MarkedStep(name, site, mark, List.of(host().remote()), planning);
  }

  private String etcdUnit() {
    return site.platformSettings().optional("unit").orElse("etcd").replaceFirst("\\.service$", "");
  }

  private EmptyHost host() {
    return site.host(site.first());
  }

  @Override
  public String toString() {
    return "systemd on " + site.first();
  }
}
