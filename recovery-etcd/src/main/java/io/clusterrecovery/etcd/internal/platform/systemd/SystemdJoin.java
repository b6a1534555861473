package io.clusterrecovery.etcd.internal.platform.systemd;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Command;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.internal.hold.ApiServerStop;
import io.clusterrecovery.etcd.internal.platform.EtcdRuntime.Join;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A new member under systemd. A drop-in below {@code /run} has the settings for its first start,
 * until the member votes. The unit is enabled only then: after an earlier reboot, etcd would found
 * a cluster of its own. The host's own configuration stays unchanged.
 */
record SystemdJoin(SystemdRuntime etcd, RemoteHost host, JoinDropIn dropIn) implements Join {
  @Override
  public List<Refusal> refusals() {
    return EtcdUnitRules.joinRefusals(labelOf(host), etcd.unit());
  }

  @Override
  public String subject(JoiningMember member) {
    return member.name();
  }

  @Override
  public boolean isFenced() {
    return UnitFence.exists(host, etcd.name());
  }

  @Override
  public boolean isRunning() {
    return etcd.unit().unit().running();
  }

  @Override
  public boolean hasBegun() {
    return dropIn.exists();
  }

  @Override
  public void stop(RunContext run) {
    runChecked(
        host, "stopping " + etcd.name(), Command.of("systemctl", "stop", etcd.name()).asRoot());
  }

  @Override
  public void start(List<String> initialCluster, RunContext run) {
    dropIn.write(etcd.unit(), initialCluster);
    etcd.unfenceAndStart();
  }

  @Override
  public Optional<String> failure() {
    return UnitFailure.of(host, etcd.name());
  }

  @Override
  public void removeSettings() {
    dropIn.remove();
  }

  @Override
  public void unfence() {
    etcd.users().forEach(user -> UnitFence.liftAndStart(host, user));
    etcd.pods().lift();
    ApiServerStop.start(host);
  }

  @Override
  public List<String> bootUnits() {
    return Stream.of(List.of(etcd.name()), etcd.users(), List.of("kubelet"))
        .flatMap(List::stream)
        .distinct()
        .toList();
  }
}
