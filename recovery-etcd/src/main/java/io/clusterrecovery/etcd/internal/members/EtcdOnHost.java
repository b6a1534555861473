package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdPresence;
import io.clusterrecovery.etcd.MemberHealth.Data;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.status.MemberStatus;
import io.clusterrecovery.etcd.internal.status.ServiceState.Supervision;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A member's state, as its own host shows it.
 *
 * @param etcd what was seen
 * @param why what that is based on, where the answer is none
 * @param failure why the look has failed; no part of a plan's fingerprint
 */
public record EtcdOnHost(Etcd etcd, String why, Optional<FailedObservation> failure) {
  /** Nobody gave access to the host. */
  public static final EtcdOnHost NOT_GIVEN = new EtcdOnHost(Etcd.NOT_ASKED, "");

  /** The member's address leads to another cluster's host. */
  static final EtcdOnHost REASSIGNED =
      new EtcdOnHost(Etcd.NOT_THERE, "another cluster has its address");

  /** After any other failure something has answered there that was taken for the host. */
  private static final Set<Code> UNREACHED =
      Set.of(
          Code.HOST_UNREACHABLE,
          Code.JUMP_HOST_UNREACHABLE,
          Code.HOST_KEY_UNKNOWN,
          Code.HOST_KEY_CHANGED,
          Code.HOST_KEY_REVOKED,
          Code.HOST_CERTIFICATE_REJECTED);

  public EtcdOnHost(Etcd etcd, String why) {
    this(etcd, why, Optional.empty());
  }

  public enum Etcd {
    /** The member runs. */
    RUNS,
    /** The host answers, and nothing proves that the member is stopped. */
    MAY_RUN,
    /** The member is stopped. */
    DOES_NOT_RUN,
    /** The member does not run, and the host starts it again and again. */
    CRASHES,
    /** The member does not run, and cannot: its data is damaged or gone. */
    CANNOT_START,
    /** The host is not the member's: it is empty, or another machine. */
    NOT_THERE,
    /** The host is on, and the SDK cannot log in as root. */
    NO_LOGIN,
    /** The host was not reached. */
    UNKNOWN,
    /** The caller gave no access to the host. */
    NOT_ASKED
  }

  /** Looks afresh. A method calls a member stopped only if nothing is about to start it. */
  public static EtcdOnHost of(RestoreMethod method, RemoteHost host, EtcdMember member) {
    try {
      EtcdPresence presence = method.presence(host, member);
      return of(
          MemberStatus.of(presence.state(), Supervision.STOPPED, false, Data.UNKNOWN),
          presence.seen());
    } catch (RecoveryException e) {
      return failed(
          UNREACHED.contains(e.code()) ? Etcd.UNKNOWN : Etcd.MAY_RUN, FailedObservation.of(e));
    }
  }

  static EtcdOnHost failed(Etcd etcd, FailedObservation failure) {
    return new EtcdOnHost(etcd, "", Optional.of(failure));
  }

  /** {@return this without the words of a failure, which can differ from one look to the next} */
  EtcdOnHost steady() {
    return new EtcdOnHost(etcd, why);
  }

  /**
   * {@return the gate's view of a status} A member that is starting, or of which nothing is known,
   * may run.
   */
  public static EtcdOnHost of(MemberStatus status, String why) {
    if (status.host() != Host.ANSWERS) {
      return new EtcdOnHost(status.host() == Host.SILENT ? Etcd.UNKNOWN : Etcd.NO_LOGIN, why);
    }
    return switch (status.process()) {
      case SERVES, ANSWERS, RUNS -> new EtcdOnHost(Etcd.RUNS, why);
      case STARTING, UNKNOWN -> new EtcdOnHost(Etcd.MAY_RUN, why);
      case CRASHES -> new EtcdOnHost(Etcd.CRASHES, "");
      case STOPPED, FENCED -> new EtcdOnHost(Etcd.DOES_NOT_RUN, "");
      case NOT_INSTALLED -> new EtcdOnHost(Etcd.NOT_THERE, why);
    };
  }

  /** Whether the host was reached, and does not prove that the member is stopped. */
  public boolean mayRun() {
    return etcd == Etcd.RUNS || etcd == Etcd.MAY_RUN || etcd == Etcd.NO_LOGIN;
  }

  /** Whether the host answered, whatever it shows. */
  public boolean isReached() {
    return etcd != Etcd.UNKNOWN && etcd != Etcd.NOT_ASKED;
  }

  /** Whether the host answered and may be the member's, so that a restore has to fence it. */
  public boolean hasMember() {
    return isReached() && etcd != Etcd.NOT_THERE;
  }

  /** {@return this as the end of a sentence; empty if nobody was asked} */
  public String inASentence() {
    if (etcd == Etcd.NOT_ASKED) {
      return "";
    }
    String seen =
        switch (etcd) {
          case UNKNOWN, NO_LOGIN -> "could not be checked";
          case NOT_THERE -> "is not there";
          default -> etcd.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        };
    String reason = failure.map(look -> look.why().found().replaceFirst("\\.$", "")).orElse(why);
    return ", etcd on its host " + seen + (reason.isEmpty() ? "" : " (" + reason + ")");
  }
}
