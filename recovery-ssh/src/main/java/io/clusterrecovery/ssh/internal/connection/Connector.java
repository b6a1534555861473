package io.clusterrecovery.ssh.internal.connection;

import com.jcraft.jsch.JSch;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.Session;
import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.ssh.internal.BoundedCalls;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.Warnings;
import io.clusterrecovery.ssh.internal.config.IgnoredKeywords;
import io.clusterrecovery.ssh.internal.login.LoginKeys;
import io.clusterrecovery.ssh.internal.trust.HostTrust;
import io.clusterrecovery.ssh.internal.trust.TrustedKeys;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes sessions, each within the limit; everything that goes wrong here is a refusal. */
final class Connector {
  private final SshSettings settings;
  private final Failures failures;

  Connector(SshSettings settings, Failures failures) {
    this.settings = settings;
    this.failures = failures;
  }

  Session connect() {
    settings.ignored().slips().forEach(Warnings::logOnce);
    try {
      return connectWithAnyKeyType();
    } catch (RefusedException e) {
      throw ConnectFailure.withSlips(ConnectFailure.withIgnored(e, settings), settings);
    }
  }

  private Session connectWithAnyKeyType() {
    ConnectionCredentials proof = loadCredentials();
    HostKeyTypes types = new HostKeyTypes(proof.host().trust());
    while (true) {
      ServerOffer offer = new ServerOffer();
      try {
        Session session = connectInTurn(proof, offer, types.algorithms());
        List<String> ignored = settings.ignored().despiteSuccess(offer.chosen());
        if (!ignored.isEmpty()) {
          // No front end rewords a line of the log, so it names no setting.
          Warnings.logOnce(
              IgnoredKeywords.describe(ignored)
                  + " The system's ssh does: docs/hardened.md says how to use it.");
        }
        return session;
      } catch (RefusedException e) {
        HostKeyTypes left = types.without(proof.host().rejectedTypes(), offer.hostKeys());
        boolean another = !left.isEmpty() && !left.algorithms().equals(types.algorithms());
        if (!another || !ConnectFailure.isOfKey(e.getCause(), proof)) {
          throw e;
        }
        types = left;
      }
    }
  }

  private ConnectionCredentials loadCredentials() {
    try {
      return new ConnectionCredentials(trustedKeys(), loadKeys(), new LoginMessage());
    } catch (RefusedException e) {
      throw Reach.NOT_ASKED.mark(e);
    }
  }

  private Session connectInTurn(ConnectionCredentials proof, ServerOffer offer, String hostKeys) {
    try {
      return LoginTurns.take(
          settings.address(),
          settings.connectLimit(),
          turn -> connect(proof, offer, hostKeys, turn));
    } catch (InterruptedException e) {
      throw failures.interrupted("waiting for other logins", "nothing", e);
    }
  }

  private Session connect(
      ConnectionCredentials proof, ServerOffer offer, String hostKeys, LoginTurns.Turn turn) {
    Route route = route();
    turn.follow(() -> route.reach() == Reach.ANSWERED);
    try {
      Session session = newSession(proof, hostKeys);
      offer.listenTo(session);
      route.carry(session);
      return connect(session, route, proof);
    } catch (JSchException e) {
      throw Reach.NOT_ASKED.mark(ConnectFailure.of(e, proof, settings, failures));
    }
  }

  private Route route() {
    SshSettings via = settings.via();
    if (!settings.command().isEmpty()) {
      return new CommandRoute(settings.command());
    }
    return new Sockets(settings.limits().answer(), via == null ? null : Jump.to(via, failures));
  }

  private Session connect(Session session, Route route, ConnectionCredentials proof) {
    boolean connected = false;
    long greetingEnd = System.nanoTime() + settings.limits().greeting().toNanos();
    try {
      BoundedCalls.call(
          "ssh-connect-" + settings.host(),
          settings.connectLimit(),
          () -> route.reach() == Reach.ANSWERED || System.nanoTime() - greetingEnd < 0,
          () -> open(session, route));
      connected = true;
      return session;
    } catch (ExecutionException e) {
      throw explain(
          route, e.getCause(), () -> ConnectFailure.of(e.getCause(), proof, settings, failures));
    } catch (TimeoutException e) {
      throw explain(route, e, () -> ConnectFailure.late(route.reach(), settings, failures, e));
    } catch (InterruptedException e) {
      throw failures.interrupted("connecting", "nothing", e);
    } finally {
      if (!connected) {
        route.close();
        session.disconnect();
      }
    }
  }

  /** The other codes come from a server that has answered. */
  private RefusedException explain(
      Route route, @Nullable Throwable cause, Supplier<RefusedException> otherwise) {
    RefusedException refusal = route.refusal(failures, cause).orElseGet(otherwise);
    return refusal.code() == Code.HOST_UNREACHABLE ? route.reach().mark(refusal) : refusal;
  }

  private Session open(Session session, Route route) throws JSchException {
    session.connect((int) settings.connectLimit().toMillis());
    new KeepAlive(session, route, settings.silence()).start(settings.host());
    return session;
  }

  private Session newSession(ConnectionCredentials proof, String hostKeys) throws JSchException {
    JSch jsch = new JSch();
    jsch.setIdentityRepository(proof.login());
    Session session = jsch.getSession(settings.user(), settings.host(), settings.port());
    session.setUserInfo(proof.message());
    session.setHostKeyRepository(proof.host());
    session.setHostKeyAlias(settings.trust().alias());
    session.setConfig(Algorithms.settings(hostKeys));
    // Where no plain key is known, a certificate that is refused must say why.
    session.setConfig(
        "host_certificate_to_key_fallback", proof.host().trust().known().isEmpty() ? "no" : "yes");
    session.setDaemonThread(true);
    session.setTimeout((int) settings.silence().toMillis());
    return session;
  }

  private TrustedKeys trustedKeys() {
    String host = settings.host();
    String alias = settings.trust().alias();
    String name = alias == null ? host : alias;
    try {
      HostTrust trust = settings.trust().of(host, settings.port());
      return new TrustedKeys(trust, List.of(name, "[%s]:%s".formatted(host, settings.port())));
    } catch (IOException e) {
      throw failures.refused(
          Code.HOST_KEY_UNKNOWN,
          "the known hosts files cannot be read: " + FailureText.of(e) + ".",
          "Use files in OpenSSH's known_hosts format that this user may read.",
          e);
    }
  }

  /** A mistyped name misses its entry in the SSH configuration, and so its key. */
  private LoginKeys loadKeys() {
    try {
      return LoginKeys.load(settings.login(), failures);
    } catch (RefusedException e) {
      boolean direct = settings.via() == null && settings.command().isEmpty();
      if (direct && !settings.login().named() && isNameUnknown()) {
        throw ConnectFailure.unknownName(failures, e);
      }
      throw e;
    }
  }

  private boolean isNameUnknown() {
    return Concurrently.join(
        Concurrently.start(
                () -> new InetSocketAddress(settings.host(), settings.port()).isUnresolved())
            .completeOnTimeout(false, settings.connectLimit().toMillis(), TimeUnit.MILLISECONDS));
  }
}
