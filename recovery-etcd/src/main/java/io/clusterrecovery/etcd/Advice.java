package io.clusterrecovery.etcd;

import io.clusterrecovery.Printable;
import java.util.List;

/**
 * One way out of an outage.
 *
 * @param text when to take this way, what it does and what it loses
 * @param hosts the hosts that the action is for; for a restore, the one to restore on
 * @param lost for a restore, the hosts that must be off; for a replacement, those that are removed
 *     first
 * @param reinstalled hosts that answer and have no etcd set up, so that they join as new masters
 * @param former for a restore, members that only the snapshot lists, and that must be off
 * @param commands what a person runs on hosts
 * @param needs what only a person can give before the action
 */
public record Advice(
    Action action,
    String text,
    List<String> hosts,
    List<String> lost,
    List<String> reinstalled,
    List<String> former,
    List<HostCommand> commands,
    Need needs) {

  /** Copies the lists. */
  public Advice {
    hosts = List.copyOf(hosts);
    lost = List.copyOf(lost);
    reinstalled = List.copyOf(reinstalled);
    former = List.copyOf(former);
    commands = List.copyOf(commands);
  }

  /** The advised action. After each action, diagnose again. */
  public enum Action {
    /** Fix a {@link Cause} by hand. */
    CURE,
    /** Start etcd where it is stopped. */
    START,
    /** Give members time to start. */
    WAIT,
    /** Switch silent hosts on. */
    SWITCH_ON,
    /**
     * Stop the members of another cluster, and move their data aside. Its command works on any
     * machine, and ends with the master whose cluster is kept, if there is one.
     */
    DISCARD,
    /** Renew certificates; without hosts, those of all nodes. */
    RENEW,
    /** Let hosts join. */
    ADD,
    /** Remove members, and let their hosts or others join. */
    REPLACE,
    /** Remove members. */
    REMOVE,
    /** Restore quorum from a member's own data. */
    RESTORE_OWN_DATA,
    /** Restore quorum from a copy of a member's database. */
    RESTORE_DATABASE_COPY,
    /** Restore quorum from a snapshot. */
    RESTORE_SNAPSHOT,
    /** Finish the run that has locked the hosts. A command is for the machine that began it. */
    RESUME,
    /** Give that run up. Its command works on any machine, and names the run in its third word. */
    ABANDON,
    /**
     * Put back the data that an unfinished restore has moved, and lift its fences. Its command is
     * like that of {@link #ABANDON}.
     */
    ROLL_BACK,
    /**
     * Start the controllers that an abandoned run holds. Its command is like that of {@link
     * #ABANDON}.
     */
    RELEASE_CONTROLLERS,
    /** Compact and defragment etcd's database, and disarm the alarm NOSPACE. */
    FREE_SPACE
  }

  /** An input that the SDK cannot find out or provide. */
  public enum Need {
    /** The advice can be followed as it is. */
    NOTHING,
    /** A host that is switched on, or a new one. */
    HOST,
    /** A snapshot. */
    SNAPSHOT,
    /** The word that hosts are off and stay off. */
    WORD_THAT_OFF,
    /** The choice between two histories. */
    CHOICE,
    /** A repair for which there is no command. */
    REPAIR
  }

  @Override
  public String toString() {
    return Printable.line(text);
  }
}
