package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.Testimony;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The evidence about one member.
 *
 * @param member the member
 * @param standing what the caller said of it
 * @param client what its client endpoint answered
 * @param peerPort what its peer port did, as the surviving host sees it
 * @param host what was seen on its own host, where the caller gave access to it
 * @param testimonies what witnesses say of its host
 * @param beyondSurvivor whether its client endpoint has answered only this machine
 */
public record MemberEvidence(
    EtcdMember member,
    Standing standing,
    ClientAnswer client,
    PeerPort peerPort,
    EtcdOnHost host,
    List<Testimony> testimonies,
    boolean beyondSurvivor) {

  public MemberEvidence {
    testimonies = List.copyOf(testimonies);
  }

  /** A member as the survivor, its host and the witnesses show it. */
  public MemberEvidence(
      EtcdMember member,
      Standing standing,
      ClientAnswer client,
      PeerPort peerPort,
      EtcdOnHost host,
      List<Testimony> testimonies) {
    this(member, standing, client, peerPort, host, testimonies, false);
  }

  /** A member that no witness was asked about. */
  public MemberEvidence(
      EtcdMember member,
      Standing standing,
      ClientAnswer client,
      PeerPort peerPort,
      EtcdOnHost host) {
    this(member, standing, client, peerPort, host, List.of());
  }

  /** The caller's claim about a member. */
  public enum Standing {
    /** It is the one on the surviving host. */
    SURVIVOR("survivor"),
    /** The caller vouched that it is lost. */
    VOUCHED_LOST("given as lost"),
    /** The caller said nothing. */
    UNMENTIONED("not given as lost");

    private final String words;

    Standing(String words) {
      this.words = words;
    }
  }

  public enum PeerPort {
    /** Something accepted a connection. */
    OPEN,
    /** Nothing did. */
    SILENT,
    /** Its name does not resolve on the surviving host. */
    UNRESOLVED,
    /** It was not asked. */
    NOT_ASKED
  }

  public enum ClientAnswer {
    /** A linearizable read succeeded: there is quorum. */
    READ_SUCCEEDED,
    /** It answered, and entries were committed while it was watched: there is quorum. */
    COMMITS,
    /** It answered, and sees a leader. */
    SEES_LEADER,
    /** It answered, and sees no leader. */
    SEES_NO_LEADER,
    /** It did not answer. */
    SILENT;

    boolean showsQuorum() {
      return compareTo(SEES_LEADER) <= 0;
    }
  }

  boolean answers() {
    return client != ClientAnswer.SILENT
        || peerPort == PeerPort.OPEN
        || host.etcd() == EtcdOnHost.Etcd.RUNS;
  }

  /**
   * Whether it counts as down: nothing of it answers, and its host, a witness or the caller says
   * so. A host that was reached outweighs a vouch, also where it does not show how etcd is.
   */
  boolean isProvenDown() {
    return !answers()
        && !host.mayRun()
        && !isOnUnseen()
        && (standing == Standing.VOUCHED_LOST || isShownOff());
  }

  /** Whether it counts as down by more than the caller's word. */
  boolean isConfirmedDown() {
    return isProvenDown() && isShownOff();
  }

  private boolean isShownOff() {
    return host.etcd() == EtcdOnHost.Etcd.DOES_NOT_RUN
        || host.etcd() == EtcdOnHost.Etcd.CRASHES
        || host.etcd() == EtcdOnHost.Etcd.CANNOT_START
        || testimonies.stream().anyMatch(Testimony::isOff);
  }

  /**
   * Whether a witness says that its host is on, and nobody could look there. Where somebody could,
   * the host itself tells whether etcd runs.
   */
  boolean isOnUnseen() {
    return !host.isReached() && testimonies.stream().anyMatch(t -> t.state() == Testimony.State.ON);
  }

  /** Whether nothing of it answers, and its host was reached and does not show how etcd is. */
  boolean isUnclear() {
    return !answers() && host.mayRun();
  }

  /** Whether it may run where it can be stopped, and nobody called it lost. */
  boolean canBeFenced() {
    return standing == Standing.UNMENTIONED && host.mayRun();
  }

  /** {@return this member, of which its host has shown that it does not run} */
  public MemberEvidence down(EtcdOnHost shown) {
    return new MemberEvidence(
        member, standing, ClientAnswer.SILENT, PeerPort.NOT_ASKED, shown, testimonies);
  }

  /**
   * Whether it may serve where the survivor does not reach it: its host has shown nothing, or has
   * shown that a member runs which the caller has called lost.
   */
  boolean mayServeUnheard() {
    if (standing == Standing.VOUCHED_LOST && host.etcd() == EtcdOnHost.Etcd.RUNS) {
      return client == ClientAnswer.SILENT;
    }
    return standing != Standing.SURVIVOR
        && !answers()
        && (!host.hasMember() || host.etcd() == EtcdOnHost.Etcd.NO_LOGIN);
  }

  /** {@return this silent member, which has answered this machine} */
  MemberEvidence answeringDirectly(ClientAnswer answer) {
    return new MemberEvidence(member, standing, answer, peerPort, host, testimonies, true);
  }

  /** {@return what was seen, for a plan's fingerprint} */
  public String fact() {
    return new MemberEvidence(
            member,
            standing,
            client,
            peerPort,
            host.steady(),
            testimonies.stream().map(MemberEvidence::steady).toList(),
            beyondSurvivor)
        .seen();
  }

  /** Why a witness does not know can differ from one look to the next, and decides nothing. */
  static Testimony steady(Testimony said) {
    return said.state() == Testimony.State.UNKNOWN ? said.because("") : said;
  }

  public String seen() {
    return "%s (%s): client endpoint %s, peer port %s%s%s"
        .formatted(
            MemberName.label(member),
            standing.words,
            words(client) + (beyondSurvivor ? " (asked from this machine)" : ""),
            words(peerPort),
            host.inASentence(),
            testimonies.stream().map(t -> ", " + t).collect(Collectors.joining()));
  }

  private static String words(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
