package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.internal.shared.host.Labeled;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Members of the old cluster that still run and ask to join: the restored etcd turns them away, and
 * logs who they were (etcd's {@code server/etcdserver/api/rafthttp/http.go}).
 */
public final class OldMembers {
  /**
   * The time after the first answer to a client, since etcd serves its peers before its clients
   * ({@code embed.StartEtcd}). A peer that lives dials ten times a second, and gives up a dial
   * after 2 seconds unless its election timeout is set higher (etcd's {@code rafthttp.Transport}
   * and {@code ServerConfig.PeerDialTimeout}).
   */
  public static final Duration WATCHED = Duration.ofMillis(2200);

  /**
   * If the cluster has kept its id, the caller is a removed or an unknown member. etcd 3.4 has the
   * last two phrases, unless it is told to log otherwise.
   */
  private static final List<String> TURNED_AWAY =
      List.of(
          "request cluster ID mismatch",
          "rejected stream from remote peer because it was",
          "failed to find remote peer in cluster",
          "rejected the stream from peer",
          "failed to find member");

  private static final Pattern SENDER =
      Pattern.compile(
          "(?:\"remote-peer-(?:server-name|server-from|id-from)\":\"|stream from peer |to find member )([0-9a-f]+)\\b");

  /** The line that etcd 3.4 logs, unless it is told to log otherwise. */
  private static final Pattern UNNAMED =
      Pattern.compile("request cluster ID mismatch \\(got ([0-9a-f]+)");

  private final Map<String, EtcdMember> members;
  private final Map<String, RemoteHost> hosts;

  /**
   * Takes whoever may ask.
   *
   * @param members the members of before; of two with the same id the first counts
   * @param hosts their hosts by their names, as far as they were given
   */
  public OldMembers(List<EtcdMember> members, Map<String, RemoteHost> hosts) {
    this.members = members.stream().collect(Collectors.toMap(EtcdMember::id, m -> m, (a, b) -> a));
    this.hosts = hosts;
  }

  /**
   * Watches the log until a time.
   *
   * @param before the lines that were there before the watch
   * @param end by the run's clock, as it elapses
   * @return who has asked, with their hosts where these are known
   */
  public List<String> asking(
      Restoration restoration, List<String> before, Duration end, RunContext run) {
    Duration left = end.minus(run.clock().elapsed());
    if (left.compareTo(Duration.ZERO) > 0) {
      run.at("") // chosen by the SDK
          .await(
              Wait.named(
                  "members of the old cluster that still try to connect", left.plus(WATCHED)),
              () ->
                  run.clock().elapsed().compareTo(end) < 0
                      ? Poll.notYet("the log of the restored etcd is read at the end of this wait")
                      : Poll.done(end));
    }
    return senders(
        turnedAway(restoration).stream().filter(line -> !before.contains(line)).toList());
  }

  /** {@return the newest lines in which the restored etcd has turned somebody away} */
  static List<String> turnedAway(Restoration restoration) {
    return restoration.logged(TURNED_AWAY);
  }

  /** {@return the members of before, by name} */
  List<EtcdMember> all() {
    return members.values().stream()
        .sorted(Comparator.comparing(EtcdMember::name).thenComparing(EtcdMember::id))
        .toList();
  }

  /** {@return the members that an answer of {@link #asking} names} */
  List<EtcdMember> among(List<String> asking) {
    return all().stream().filter(member -> asking.contains(label(member.id()))).toList();
  }

  List<String> senders(List<String> lines) {
    return lines.stream().map(this::sender).flatMap(Optional::stream).distinct().sorted().toList();
  }

  private Optional<String> sender(String line) {
    Matcher named = SENDER.matcher(line);
    if (named.find()) {
      return Optional.of(label(named.group(1)));
    }
    Matcher unnamed = UNNAMED.matcher(line);
    return unnamed.find()
        ? Optional.of("a member of cluster " + unnamed.group(1) + " (etcd does not log its name)")
        : Optional.empty();
  }

  private String label(String id) {
    EtcdMember member = members.get(id);
    return member == null
        ? "member " + id
        : Labeled.memberOn(MemberName.label(member), host(member));
  }

  private String host(EtcdMember member) {
    return hosts.entrySet().stream()
        .filter(entry -> MemberName.means(entry.getKey(), member))
        .map(entry -> labelOf(entry.getValue()))
        .findFirst()
        .orElseGet(() ->
            member.peerUrls().stream()
                .map(Urls::host)
                .distinct()
                .collect(Collectors.joining(", ")));
  }
}
