package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.host.Listener;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Says why a client does not reach an address, whichever component it is: a pure function of what
 * was just tried. The questions are those of {@link Rung}, and the first "no" is the cause. For a
 * server that answers, {@link CertificateTrial} goes on with the login and its rights.
 *
 * <p>A load balancer may drop the connections that it sends back to their sender. So the endpoint
 * stays unknown if it is silent for the only master whose API is ready, while that master's Node
 * works.
 *
 * @param client the hosts that have tried, in words
 * @param answer what they got
 * @param reachedBy other hosts that get through
 */
public record AddressLadder(
    URI url, String client, PeerPort answer, Owner owner, List<String> reachedBy) {

  /** The questions, in their order. */
  public enum Rung {
    /** Does the name resolve? */
    NAME,
    /** Does a master that answers have the address? */
    OWNER,
    /** Does something listen there? */
    LISTENER,
    /** Does that answer on its own host? */
    OWN_HOST,
    /** Does it answer the client? */
    CLIENT
  }

  /** The first "no", with its evidence and cure in sentences. */
  public record Fault(Rung rung, String found, String cure) {}

  /** Who has the address. */
  public sealed interface Owner {
    /** No master has it, as far as the SDK sees. */
    record Nobody() implements Owner {}

    /** It is that of a master which does not answer. */
    record Silent(String name) implements Owner {}

    /** It is that of a master which runs, and could not be asked. */
    record Unasked(String name) implements Owner {}

    /** The name should lead to this master, and leads to another address. */
    record Missed(String name, String address) implements Owner {}

    /**
     * A master has it.
     *
     * @param listeners all of that host; none if it cannot list them
     * @param listens whether one of them is at that address and port
     * @param answersItself whether the host can connect there
     */
    record Holder(String name, List<Listener> listeners, boolean listens, boolean answersItself)
        implements Owner {}
  }

  /** {@return the first "no"; empty if the client gets a connection, or has not tried} */
  public Optional<Fault> climb() {
    if (answer == PeerPort.UNRESOLVED) {
      return Optional.of(
          new Fault(
              Rung.NAME,
              "The name %s does not resolve on %s.".formatted(Urls.host(url), client),
              "Correct the name %s, its record in DNS, or the resolver."
                  .formatted(Urls.host(url))));
    }
    if (answer != PeerPort.SILENT) {
      return Optional.empty();
    }
    return Optional.of(
        switch (owner) {
          case Owner.Nobody _ -> reachedBy.isEmpty() ? unheld() : partlyReached();
          case Owner.Silent lost ->
              new Fault(
                  Rung.OWNER,
                  "%s leads to %s, which does not answer.".formatted(place(), lost.name()),
                  "Switch %s on. If it is gone for good, its clients need that address on another master, or another address."
                      .formatted(lost.name()));
          case Owner.Unasked master ->
              new Fault(
                  Rung.CLIENT,
                  "%s does not answer from %s, and the SDK could not look on %s."
                      .formatted(place(), client, master.name()),
                  "Check that %s listens there, and open port %s between the masters."
                      .formatted(master.name(), port()));
          case Owner.Missed missed ->
              new Fault(
                  Rung.OWNER,
                  "%s does not answer from %s. That name leads to %s, which %s does not have."
                      .formatted(place(), client, missed.address(), missed.name()),
                  "Let the name %s lead to %s again. Or, if a NAT forwards %s there, open port %s on that way."
                      .formatted(Urls.host(url), missed.name(), missed.address(), port()));
          case Owner.Holder holder -> at(holder);
        });
  }

  private Fault unheld() {
    return new Fault(
        Rung.OWNER,
        "%s does not answer from %s, and no master that the SDK sees has that address."
            .formatted(place(), client),
        "If %s is a virtual address, start keepalived or kube-vip on a master that works. If it is a load balancer or another server, start that, and open port %s to it. Or correct the address."
            .formatted(Urls.host(url), port()));
  }

  private Fault partlyReached() {
    return new Fault(
        Rung.CLIENT,
        "%s answers from %s, but not from %s."
            .formatted(place(), String.join(", ", reachedBy), client),
        "Open port %s on the way to %s. Or, if that is a load balancer, take the masters that do not work out of it."
            .formatted(port(), Urls.host(url)));
  }

  private Fault at(Owner.Holder holder) {
    if (holder.answersItself()) {
      return new Fault(
          Rung.CLIENT,
          "%s answers on %s itself, but not from %s.".formatted(place(), holder.name(), client),
          "Open port %s between the masters, in their firewalls and in the network."
              .formatted(port()));
    }
    if (holder.listens()) {
      return new Fault(
          Rung.OWN_HOST,
          "A program listens at %s, and not even %s itself can connect there."
              .formatted(place(), holder.name()),
          "Open port %s in the firewall of %s.".formatted(port(), holder.name()));
    }
    if (holder.listeners().isEmpty()) {
      return new Fault(
          Rung.LISTENER,
          "%s does not answer on %s itself.".formatted(place(), holder.name()),
          "On %s, start the server of port %s. Or open that port in its firewall."
              .formatted(holder.name(), port()));
    }
    String elsewhere =
        holder.listeners().stream()
            .filter(one -> one.port() == port())
            .map(one -> " %s listens on %s.".formatted(one.program(), one))
            .distinct()
            .collect(Collectors.joining());
    return new Fault(
        Rung.LISTENER,
        "Nothing listens at %s on %s.%s".formatted(place(), holder.name(), elsewhere),
        "Start the server of port %s on %s. Or give client and server the same address and port."
            .formatted(port(), holder.name()));
  }

  private int port() {
    return Urls.port(url);
  }

  private String place() {
    return IpAddresses.bracketed(Urls.host(url)) + ":" + port();
  }
}
