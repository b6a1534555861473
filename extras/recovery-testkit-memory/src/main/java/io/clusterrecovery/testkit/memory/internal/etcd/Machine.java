package io.clusterrecovery.testkit.memory.internal.etcd;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.etcd.MemberHealth;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A host of the model, with the one etcd that it can have. */
final class Machine {
  private final String memberName;
  private String name;
  private String address;
  private URI clientUrl;

  /** The peer URL in the settings of its etcd. */
  URI peerUrl;

  /** Text files, by their paths. */
  final SortedMap<String, String> files = new TreeMap<>();

  /** Data of etcd that is not in use, by the folder where it is kept; null if there was none. */
  final SortedMap<String, @Nullable Data> kept = new TreeMap<>();

  /** The data directory; null if there is none. */
  @Nullable Data data;

  boolean on = true;

  /** The host belongs to another site. It can have the name and the address of one that is gone. */
  boolean neighbour;

  /** The host no longer exists. */
  boolean gone;

  /** Nothing more can be written to its disk. */
  boolean full;

  /** Its etcd neither votes nor writes: its disk is too slow. */
  boolean slow;

  /** Its etcd may not start, also after a reboot. */
  boolean fenced;

  /** The folder of the run that fenced it last. */
  String fencedBy = "";

  /** A join has stopped its etcd for work on the data, so a reboot does not start it. */
  boolean blocked;

  /** The results of detached commands, by their names. */
  final SortedMap<String, CommandResult> jobs = new TreeMap<>();

  /** Whether a supervisor keeps etcd running, also after a reboot. */
  boolean enabled;

  /** The members that a new etcd was told of, as {@code name=url}. */
  List<String> joining = List.of();

  Flaw flaw = Flaw.NONE;

  MemberHealth.Data condition = MemberHealth.Data.SOUND;

  /** Its data directory has the folder {@code member}, and no log in it. */
  boolean logMissing;

  /** Another program has a port of its etcd. */
  boolean portTaken;

  boolean runs;

  /** When its etcd was started last. */
  Duration started = Duration.ZERO;

  /** Whether its etcd answers clients: it does from when it has first seen a leader. */
  boolean serves;

  /** The member that its etcd follows; null if it knows no leader. */
  @Nullable Machine leader;

  /** Since when its etcd has not heard of its leader; null while it does. */
  @Nullable Duration lonely;

  Machine(String name, String address, URI peerUrl, URI clientUrl) {
    this.memberName = name;
    this.name = name;
    this.address = address;
    this.peerUrl = peerUrl;
    this.clientUrl = clientUrl;
  }

  String name() {
    return name;
  }

  /** {@return the name in the settings of its etcd} Two hosts can have the same one. */
  String memberName() {
    return memberName;
  }

  void rename(String other) {
    name = other;
  }

  void moveTo(String other) {
    address = other;
  }

  /** Writes its address into the URLs of its etcd, in place of any names. */
  void advertiseAddress() {
    peerUrl = URI.create("http://%s:2380".formatted(address));
    clientUrl = URI.create("http://%s:2379".formatted(address));
  }

  Data data() {
    return requireNonNull(data, "a data directory");
  }

  Machine leader() {
    return requireNonNull(leader, "a leader");
  }

  String address() {
    return address;
  }

  URI peerUrl() {
    return peerUrl;
  }

  URI clientUrl() {
    return clientUrl;
  }

  /** The host starts anew, and with it etcd, unless that is fenced. */
  void boot() {
    endEtcd();
    enabled = data != null && !blocked;
  }

  /** Whether etcd ends at once when it is started. */
  boolean cannotStart() {
    return portTaken || condition != MemberHealth.Data.SOUND;
  }

  boolean crashes() {
    return enabled && !fenced && cannotStart();
  }

  /** Puts other data, or none, in place of its data. */
  void replace(@Nullable Data other) {
    data = other;
    condition = MemberHealth.Data.SOUND;
  }

  void endEtcd() {
    runs = false;
    serves = false;
    leader = null;
    lonely = null;
  }

  @Override
  public String toString() {
    String etcd = runs ? (serves ? "serves" : "runs") : "stopped";
    return "%s[%s, etcd %s%s, %s]"
        .formatted(
            name,
            gone ? "gone" : on ? "on" : "off",
            etcd,
            fenced ? ", fenced" : "",
            data == null
                ? "no data"
                : "life %d term %d index %d".formatted(data.life(), data.term(), data.index()));
  }
}
