package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.etcd.EtcdMember;
import java.net.URI;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

/**
 * The hosts that any program could ask in place of an {@link Attempt}, with its arguments and what
 * the hosts have stored. It says nothing about what the SDK does ask.
 */
@NullUnmarked
record Sight(StorySite site, Attempt attempt) {
  boolean sees(Machine at) {
    return !Excuse.UNKNOWN_HOST.when(!hasLogin(at) && !isAmong(readMembers(), at))
        && !Excuse.OUT_OF_REACH.when(!hasLogin(at) && !site.world.routed && !isConnected(at));
  }

  /** {@return whether it sees a running member of this cluster} */
  boolean seesCluster(int life) {
    return site.world.machines().stream()
        .anyMatch(at -> at.runs && at.data.life() == life && sees(at));
  }

  /** A site's key opens each host, so a command can also log in at the members of its source. */
  boolean hasLogin(Machine at) {
    TypedCommand command = attempt.command;
    return command.givenHosts().contains(at)
        || (!command.isSingleCall() && isAmong(command.sourceMembers(site).stream(), at));
  }

  /**
   * {@return whether a replaced host has founded a cluster that has no key of the source or of a
   * master} A stranger at an old address blocks nothing.
   */
  boolean isStranger(Machine at) {
    Set<String> ours = new HashSet<>();
    site.masters.forEach(one -> ours.addAll(HostRecord.of(one).readableKeys()));
    attempt.command.source(site).map(HostRecord::clientKeys).ifPresent(ours::addAll);
    return site.isSuperseded(at)
        && at.data.life() > 1
        && !ours.isEmpty()
        && Collections.disjoint(ours, HostRecord.clientKeys(at.data.agreed()));
  }

  private boolean isConnected(Machine at) {
    Step step = attempt.command.step();
    Stream<Machine> joining =
        step.is("add") ? step.hosts().stream().map(site.world::machine) : Stream.empty();
    return Stream.concat(
            joining,
            attempt.command.givenHosts().stream()
                .filter(from ->
                    step.restores()
                        ? step.hosts().contains(from.name())
                        : site.world.etcd().reads(from)))
        .anyMatch(from -> site.world.connected(from, at));
  }

  private Stream<EtcdMember> readMembers() {
    List<Machine> read =
        attempt.command.givenHosts().stream().filter(site.world::isReached).toList();
    return Stream.of(
            attempt.command.sourceMembers(site).stream(),
            read.stream()
                .filter(StorySite::isReadable)
                .flatMap(at -> at.data.agreed().members().stream()),
            site.restores.stream()
                .filter(past ->
                    past.command().equals(attempt.command)
                        || (read.contains(past.survivor()) && past.isRecorded()))
                .flatMap(past -> past.dropped().stream()))
        .flatMap(members -> members);
  }

  private boolean isAmong(Stream<EtcdMember> members, Machine at) {
    return members
        .flatMap(member -> Stream.concat(member.peerUrls().stream(), member.clientUrls().stream()))
        .map(URI::getHost)
        .map(site.world::at)
        .anyMatch(Optional.of(at)::equals);
  }
}
