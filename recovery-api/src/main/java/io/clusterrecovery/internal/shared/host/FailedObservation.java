package io.clusterrecovery.internal.shared.host;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.failure.Causes;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Unseen;
import io.clusterrecovery.internal.shared.threads.TimeOuts;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** A look at a host that has failed: how far it came, and why it ended. */
public record FailedObservation(Reach reach, Refusal why) {

  /** The conclusion about the host that a failure allows. */
  public enum Reach {
    /** The request went out to the host's address, and no server answered. */
    SILENT,
    /** This machine could not ask, or cannot tell whether it has. The host may be on or off. */
    NOT_ASKED,
    /**
     * A server has answered that may be the host's. Another host key proves no other disk:
     * cloud-init makes new keys when a disk boots in a new instance ({@code ssh_deletekeys} in its
     * {@code cc_ssh.py}).
     */
    ANSWERED,
    /** The SDK has seen the machine at the host's address in another cluster. */
    OTHER_MACHINE;

    /** {@return the failure, marked with this reach} For a failure whose code does not tell it. */
    public <E extends RecoveryException> E mark(E failure) {
      failure.addSuppressed(new Mark(this));
      return failure;
    }
  }

  private static final class Mark extends Exception {
    private static final long serialVersionUID = 1L;
    private final Reach reach;

    Mark(Reach reach) {
      super("the host: " + reach, null, false, false);
      this.reach = reach;
    }
  }

  /** The outermost mark counts, because an inner one can be that of a jump host. */
  public static FailedObservation of(RecoveryException failure) {
    TimeOuts.reportIfOne(failure);
    Reach reach =
        Causes.chain(failure)
            .flatMap(cause -> Stream.of(cause.getSuppressed()))
            .flatMap(each -> each instanceof Mark mark ? Stream.of(mark.reach) : Stream.empty())
            .findFirst()
            .orElseGet(() -> reachOf(failure.code()));
    return new FailedObservation(
        reach, new Refusal(failure.code(), failure.found(), failure.next()));
  }

  private static Reach reachOf(Code code) {
    return switch (code) {
      case HOST_UNREACHABLE -> Reach.SILENT;
      case JUMP_HOST_UNREACHABLE, INTERRUPTED -> Reach.NOT_ASKED;

      default -> Reach.ANSWERED;
    };
  }

  /**
   * {@return whether a read has ended with its connection} That shows nothing of the host's files.
   */
  public static boolean isDisconnected(RecoveryException failure) {
    return switch (failure.code()) {
      case CONNECTION_LOST, HOST_UNREACHABLE, JUMP_HOST_UNREACHABLE, INTERRUPTED -> true;
      default -> false;
    };
  }

  /** {@return the look whose login has neither succeeded nor failed yet} */
  public static FailedObservation underWay() {
    return new FailedObservation(
        Reach.NOT_ASKED,
        new Refusal(
            Code.HOST_UNREACHABLE,
            "The login was still under way when the SDK stopped waiting.",
            "Find out with 'ssh -v' why the login is so slow."));
  }

  /** {@return the look at a host whose SSH port has stayed silent, so that no login was tried} */
  static FailedObservation silent(RemoteHost host) {
    return new FailedObservation(
        Reach.SILENT,
        new Refusal(
            Code.HOST_UNREACHABLE,
            "%s: no answer at port %s.".formatted(host.name(), host.sshPort()),
            "Check that the host is running, that the address is correct, and that no firewall blocks the port."));
  }

  /**
   * {@return whether the host is known to be on}
   *
   * @param sshPortIsOpen as another host sees it; only called if the failure does not tell
   */
  public boolean isOn(BooleanSupplier sshPortIsOpen) {
    return switch (reach) {
      case ANSWERED -> true;
      case OTHER_MACHINE -> false;
      case SILENT, NOT_ASKED -> sshPortIsOpen.getAsBoolean();
    };
  }

  /** {@return whether any machine is on at the host's address} See {@link #isOn}. */
  public boolean isAnswered(BooleanSupplier sshPortIsOpen) {
    return reach == Reach.OTHER_MACHINE || isOn(sshPortIsOpen);
  }

  /** Shows the reason in a plan. */
  public void tell(String host, Plan.Builder plan) {
    tell(host, why.found(), plan);
  }

  /** Shows why a look has failed. That is no fact, because its words differ from look to look. */
  public static void tell(String host, String reason, Plan.Builder plan) {
    plan.add(new Unseen(about(host, reason)));
  }

  /** {@return the reason, beginning with the host's name} */
  public String about(String host) {
    return about(host, why.found());
  }

  /**
   * {@return a text, beginning with the host's name} The failure of a connection may have it
   * already.
   */
  public static String about(String host, String text) {
    return text.startsWith(host + ":") ? text : host + ": " + text;
  }
}
