package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One part that a working control plane needs, on one host, and whether a diagnosis has proof that
 * it works. Immutable.
 */
public final class Link {
  private final String host;
  private final Part part;
  private final State state;
  private final List<String> evidence;
  private final Optional<Instant> renewed;
  private final String cure;
  private final Optional<URI> address;

  /** The parts of the chain, the most basic first. */
  public enum Part {
    /** The SDK can run commands on the host. */
    HOST,
    /** The container runtime. */
    RUNTIME,
    /** The kubelet's process. */
    KUBELET,
    /** The host's member of etcd. */
    ETCD,
    /** The host's API server. */
    API_SERVER,
    /** The address that the host's kubelet has for the API. */
    ENDPOINT,
    /** The controller manager. */
    CONTROLLER_MANAGER,
    /** The scheduler. */
    SCHEDULER,
    /** The master's Node. */
    NODE
  }

  /** The first stage that a part fails, or why none can be named. */
  public enum State {
    /** The part works. */
    PROVEN,
    /** Its unit, manifest or object is absent or invalid. */
    UNDEFINED,
    /** It is defined, and no process comes. */
    NOT_STARTED,
    /** It ends again and again. */
    CRASHING,
    /** It runs, and its proof fails. */
    NOT_READY,
    /** It has begun so recently that it may still become ready. */
    STARTING,
    /** It needs a more basic part that does not work. */
    WAITING,
    /** The SDK could not ask. */
    UNKNOWN,
    /** It shows signs of life, and does not do its work. */
    STALLED;

    /** {@return whether the part is known to fail by a fault of its own} */
    public boolean isBroken() {
      return this == UNDEFINED
          || this == NOT_STARTED
          || this == CRASHING
          || this == NOT_READY
          || this == STALLED;
    }
  }

  private Link(
      String host,
      Part part,
      State state,
      List<String> evidence,
      Optional<Instant> renewed,
      String cure,
      Optional<URI> address) {
    this.address = address;
    this.host = requireNonNull(host, "host");
    this.part = requireNonNull(part, "part");
    this.state = requireNonNull(state, "state");
    this.evidence = evidence;
    this.renewed = renewed;
    this.cure = requireNonNull(cure, "cure");
  }

  /** {@return a link} The evidence is in sentences. */
  public static Link of(String host, Part part, State state, String... evidence) {
    return new Link(host, part, state, List.of(evidence), Optional.empty(), "", Optional.empty());
  }

  /** {@return this link, with the time when its host has last renewed the part's lease} */
  public Link withRenewal(Instant time) {
    return new Link(host, part, state, evidence, Optional.of(time), cure, address);
  }

  /** {@return this link, with the cure that its evidence calls for} */
  public Link withCure(String sentences) {
    return new Link(host, part, state, evidence, renewed, sentences, address);
  }

  /** {@return this link, with the address at which its probe got no connection or no answer} */
  public Link withAddress(URI tried) {
    return new Link(host, part, state, evidence, renewed, cure, Optional.of(tried));
  }

  /** {@return that address; empty if the probe has failed in another way, or not at all} */
  public Optional<URI> address() {
    return address;
  }

  /** {@return that cure; empty unless the probe itself has seen the cause} */
  public Optional<String> cure() {
    return Optional.of(cure).filter(text -> !text.isEmpty());
  }

  /** {@return the host's name in the diagnosis} */
  public String host() {
    return host;
  }

  /** {@return the part} */
  public Part part() {
    return part;
  }

  /** {@return the state} */
  public State state() {
    return state;
  }

  /** {@return whether the part works} */
  public boolean isProven() {
    return state == State.PROVEN;
  }

  /**
   * {@return why the part is not proven: the failure, its own words, and the settings that are
   * wrong}
   */
  public List<String> evidence() {
    return evidence;
  }

  /** {@return when this host has last renewed the part's lease; empty if it holds none} */
  public Optional<Instant> renewed() {
    return renewed;
  }

  @Override
  public String toString() {
    return Printable.line(
        "%s on %s: %s %s".formatted(part, host, state, String.join(" ", evidence)).strip());
  }
}
