package io.clusterrecovery.etcd;

import io.clusterrecovery.Printable;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/**
 * The diagnosed state of one host and its etcd member.
 *
 * @param name the host's name
 * @param revision the newest revision in its database; empty if that cannot be read
 * @param evidence what the states are based on, such as etcd's last fatal line
 */
public record MemberHealth(
    String name, Host host, Etcd etcd, Data data, OptionalLong revision, List<String> evidence) {

  /** Copies the list. */
  public MemberHealth {
    evidence = List.copyOf(evidence);
  }

  /** Whether the SDK reaches a host. */
  public enum Host {
    /** The SDK runs commands there. */
    ANSWERS,
    /** The host is on, and the SDK cannot log in, or its commands fail or hang there. */
    NO_LOGIN,
    /** Nothing answers. */
    SILENT,
    /**
     * This machine could not ask, such as through a ProxyCommand that fails, and no other host
     * could. The host may be on or off.
     */
    NOT_ASKED
  }

  /** The state of a member. */
  public enum Etcd {
    /** A voter that answers a linearizable read. */
    SERVING,
    /** etcd runs, and answers no linearizable read. */
    RUNNING,
    /** etcd runs, and has no vote. */
    LEARNER,
    /** etcd does not run, and nothing starts it. */
    STOPPED,
    /** etcd does not run yet, and something is about to start it. */
    STARTING,
    /** etcd ends at each start. */
    CRASHING,
    /** A run of this SDK keeps etcd from starting. */
    FENCED,
    /** The member was added, and has never started. */
    NEVER_STARTED,
    /** The cluster does not list this host. */
    REMOVED,
    /** The host has no unit or manifest for etcd. */
    NOT_INSTALLED,
    /** The SDK could not look. */
    UNKNOWN
  }

  /** The state of a member's data. */
  public enum Data {
    /** The SDK has found no damage. */
    SOUND,
    /** The data directory is empty. */
    NONE,
    /** etcd cannot open {@code member/snap/db}. */
    DATABASE_DAMAGED,
    /** etcd cannot read its write-ahead log. */
    LOG_DAMAGED,
    /** Database and log are from different times. */
    OUT_OF_STEP,
    /** The SDK could not read the data. */
    UNKNOWN;

    /** {@return whether no start can bring the member back with this data} */
    public boolean isBroken() {
      return this != SOUND && this != UNKNOWN;
    }

    /** {@return the state in words, such as "log damaged"} */
    public String phrase() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  @Override
  public String toString() {
    return Printable.record(this);
  }
}
