package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.HostState;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.Cause.Kind;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.internal.client.EtcdDenial;
import io.clusterrecovery.etcd.internal.client.PeerHandshake;
import io.clusterrecovery.etcd.internal.status.CertificateDates;
import io.clusterrecovery.etcd.internal.status.LiveAnswer;
import io.clusterrecovery.etcd.internal.status.LocalClient;
import io.clusterrecovery.etcd.internal.status.ServiceState;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.net.Invalidity;
import io.clusterrecovery.internal.shared.text.ShortList;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The causes that any platform can have on one host: pure functions of what was seen there.
 *
 * @param state what {@code host-state.sh} has printed
 */
record HostCauses(String host, HostAnswers state, ServiceState service) {
  /**
   * etcd allocates each file of its log with 64 MB (SegmentSizeBytes, server/storage/wal/wal.go).
   */
  private static final long NEEDED_KIB = 64 << 10;

  /** One a minute. Single slow writes happen on sound disks too, such as during a start. */
  private static final int SLOW_WRITES = 5;

  private static final int NAMED = 3;

  /** More than a slow command can take. */
  private static final Duration WRONG_CLOCK = Duration.ofMinutes(2);

  Instant now() {
    return Instant.ofEpochSecond(Long.parseLong(state.text("now")));
  }

  Optional<Cause> disk() {
    String mount = state.text("mount");
    if (state.is("read_only")) {
      return Optional.of(
          cause(
              Kind.DISK_FULL,
              "The file system %s with etcd's data is read-only.".formatted(mount),
              "Look for disk errors with 'dmesg', and repair the file system.",
              List.of()));
    }
    String free = state.text("free");
    boolean full = free.matches("\\d{1,18}") && Long.parseLong(free) < NEEDED_KIB;
    String lack =
        full ? "has %s MiB free".formatted(Long.parseLong(free) >> 10) : "has no free inodes";
    return full || state.is("no_inodes")
        ? Optional.of(
            cause(
                Kind.DISK_FULL,
                "The file system %s with etcd's data %s.".formatted(mount, lack),
                "Free some space there. Delete nothing in etcd's folder 'member'.",
                List.of()))
        : Optional.empty();
  }

  /** An etcd on the port may be the member itself, in one of its starts. */
  Optional<Cause> takenPort() {
    return state.all("listener").stream()
        .map(line -> line.split(" ", 3))
        .filter(words -> words.length == 3 && !words[2].equals("etcd"))
        .findFirst()
        .map(words ->
            cause(
                Kind.PORT_TAKEN,
                "%s (process %s) listens on etcd's port %s."
                    .formatted(words[2], words[1], words[0]),
                "Stop that program, and keep it from starting again.",
                List.of(new HostCommand(host, List.of("kill", words[1])))));
  }

  Optional<Cause> slowDisk() {
    long slow = service.log().slowWrites(now());
    return slow < SLOW_WRITES
        ? Optional.empty()
        : Optional.of(
            cause(
                Kind.SLOW_DISK,
                "etcd has logged 'slow fdatasync' %s times in the last five minutes."
                    .formatted(slow),
                "Stop other load on that disk, or give etcd a faster one.",
                List.of()));
  }

  /**
   * {@return the cause, if a certificate is not valid by the host's clock}
   *
   * @param renewal the platform's cure
   * @param here the time by this machine's clock
   */
  static Optional<Cause> certificates(
      String host, CertificateDates dates, String renewal, Instant here) {
    List<HostState.CertificateSpan> invalid = dates.invalid();
    if (invalid.isEmpty()) {
      return Optional.empty();
    }
    Optional<HostState.CertificateSpan> authority =
        invalid.stream().filter(CertificateDates::isAuthority).findFirst();
    Invalidity why = dates.whyInvalid(authority.orElse(invalid.get(0)));
    String evidence =
        (why.expired()
                ? "Certificates have expired, one of them at %s: %s."
                : "Certificates are not valid yet, one of them not before %s: %s.")
            .formatted(
                why.limit(),
                ShortList.of(
                    invalid.stream().map(HostState.CertificateSpan::path).toList(), NAMED));
    if (Duration.between(dates.now(), here).abs().compareTo(WRONG_CLOCK) > 0
        && new CertificateDates(here, invalid).invalid().isEmpty()) {
      return Optional.of(
          new Cause(
              Kind.CLOCK_SKEW,
              host,
              "The host's clock says %s, and this machine's %s. By the host's clock: %s"
                  .formatted(dates.now(), here.truncatedTo(ChronoUnit.SECONDS), evidence),
              "Correct the clock that is wrong, such as with 'chronyc makestep'. Renew nothing before that.",
              List.of()));
    }
    return Optional.of(
        new Cause(
            Kind.CERTIFICATE_EXPIRED,
            host,
            why.expired()
                ? evidence
                : evidence + " The host's clock says %s.".formatted(dates.now()),
            authority.isPresent() ? CertificateDates.cureOfAuthority(why) : renewal,
            List.of()));
  }

  /** If one peer accepts the host, the fault is that of the other peers. */
  static Optional<Cause> peers(String host, List<PeerHandshake.Result> results) {
    return results.stream().anyMatch(result -> result.verdict() == PeerHandshake.Verdict.ACCEPTED)
        ? Optional.empty()
        : results.stream()
            .filter(result -> result.verdict() != PeerHandshake.Verdict.UNKNOWN)
            .filter(result -> result.verdict() != PeerHandshake.Verdict.NOT_ASKED)
            .findFirst()
            .map(result ->
                new Cause(
                    Kind.PEER_REJECTED,
                    host,
                    result.found(),
                    result.cure()
                        + (result.verdict() == PeerHandshake.Verdict.REJECTED
                            ? " etcd reads a changed authority only when it starts."
                            : ""),
                    List.of()));
  }

  Optional<Cause> noSpace(LiveAnswer live) {
    return live.alarms().stream().noneMatch(alarm -> alarm.startsWith("NOSPACE"))
        ? Optional.empty()
        : Optional.of(
            cause(
                Kind.NOSPACE,
                "etcd's alarm NOSPACE is active, so it takes no writes.",
                "Free the space of old revisions, and disarm the alarm. This keeps each key's present value.",
                List.of()));
  }

  /**
   * Without its flags, {@code etcdutl snapshot restore} stores the peer URL {@code
   * http://localhost:2380} (etcdutl/etcdutl/snapshot_command.go). A start with data does not
   * correct the stored URL. And a member that has moved still serves, over the connections that it
   * opens itself.
   *
   * @param isWrong tells whether a member's stored peer URLs no longer lead to it
   */
  Optional<Cause> wrongPeerUrl(LiveAnswer live, LocalClient client, Predicate<EtcdMember> isWrong) {
    String configured = client.settings().getOrDefault("initial-advertise-peer-urls", "");
    return live.members().stream()
            .allMatch(
                other -> Collections.disjoint(other.peerUrls(), LocalClient.parse(configured)))
        ? live.members().stream()
            .filter(entry -> entry.id().equals(live.status().memberId()))
            .filter(isWrong)
            .findFirst()
            .map(entry ->
                cause(
                    Kind.WRONG_PEER_URL,
                    "etcd has stored the peer URL %s for this member, and its settings have %s. A new address leaves that, and so does a restore by hand without this host's flags."
                        .formatted(entry.peerUrls().get(0), configured),
                    "Correct the stored peer URL, or no member can join. This loses nothing.",
                    List.of(
                        new HostCommand(
                            host,
                            client.etcdctl(
                                service.controls().etcdctl(),
                                "member",
                                "update",
                                entry.id(),
                                "--peer-urls=" + configured)))))
        : Optional.empty();
  }

  Cause denied(String why) {
    return cause(
        Kind.NO_ACCESS,
        "etcd runs, and the SDK cannot ask it: %s.".formatted(why.replaceFirst("\\.$", "")),
        EtcdDenial.cure(
            why,
            "Name the files of a client certificate under 'etcd' in a site file, and allow TCP forwarding in sshd."),
        List.of());
  }

  static Cause held(String host) {
    return new Cause(
        Kind.UNFINISHED_RUN,
        host,
        "The controllers wait since a restore.",
        CureRules.FINISH,
        List.of());
  }

  static Cause noAccess(String host, Refusal why) {
    return new Cause(Kind.NO_ACCESS, host, why.found(), why.next(), List.of());
  }

  static Cause noAccess(String host, RecoveryException why) {
    return new Cause(Kind.NO_ACCESS, host, why.found(), why.next(), List.of());
  }

  private Cause cause(Kind kind, String evidence, String cure, List<HostCommand> commands) {
    return new Cause(kind, host, evidence, cure, commands);
  }
}
