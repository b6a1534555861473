package io.clusterrecovery.etcd;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.growth.GrowthPlanner;
import io.clusterrecovery.etcd.internal.growth.GrowthSettings;
import io.clusterrecovery.etcd.internal.growth.MemberToAdd;
import io.clusterrecovery.etcd.internal.growth.ResetGuard;
import io.clusterrecovery.etcd.internal.history.HistoryGuard;
import io.clusterrecovery.etcd.internal.history.KnownHost;
import io.clusterrecovery.etcd.internal.members.OldAddresses;
import io.clusterrecovery.etcd.internal.restore.GrowthProof;
import io.clusterrecovery.internal.shared.plan.Composition;
import io.clusterrecovery.internal.shared.plan.Filling;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.internal.shared.plan.Goal;
import io.clusterrecovery.internal.shared.plan.SettingList;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds new members to etcd, one at a time, without risking quorum. The goal is a cluster that takes
 * writes, has no alarm, survives the loss of any minority, and no longer lists a replaced member.
 *
 * <pre>{@code
 * MemberExpander expander =
 *     MemberExpander.on(etcd)
 *         .add("master-3", URI.create("https://etcd-1.example.com:2380"), newHost)
 *         .starter(SystemdEtcd.unit("etcd"))
 *         .build();
 * Plan plan = expander.plan(); // changes nothing; show it to a person
 * Membership members = expander.expand(plan);
 * }</pre>
 *
 * <ol>
 *   <li>Asks every voter: all must be healthy and show the same member list, and no other change
 *       may be in progress. Checks from a new host that each member's certificate matches its peer
 *       URL. Checks the version and the quota of each new host's etcd, if its starter tells them.
 *       Tries the peers' connection with that etcd's certificates, and compares any data on the
 *       hosts with the cluster, as {@link HistoryCheck} does.
 *   <li>Removes the failed members that you want to replace, if they do not answer any more.
 *   <li>For each new member in turn: adds it as a learner, which does not count for quorum; starts
 *       etcd on its host; promotes it once it is in sync, if its version and quota fit and its peer
 *       port answers; reads the list back from every voter.
 *   <li>If a learner makes no progress, removes it by its id, stops its etcd, moves its data aside,
 *       and tries once more. If the second try fails too, or the learner fails in another way,
 *       removes it in the same way. If the member has become a voter in the meantime, continues
 *       with it. If the SDK cannot find that out, it undoes nothing, and the failure says so.
 *   <li>If the cluster was restored, looks for the old cluster before each change of members, and
 *       at the end. Stops if that serves again.
 *   <li>Verifies the goal by a write, by etcd's alarms, and by the peer ports of all voters.
 * </ol>
 *
 * <p>Immutable and thread-safe. Idempotent: a member that is a voter already is not changed, and a
 * member that an interrupted run has added is completed.
 *
 * <p>A voter counts as lagging if it is more than 5,000 log entries behind, since etcd would have
 * to send it a whole snapshot. A learner that fails its checks is removed, and its alarm NOSPACE
 * disarmed. kubeadm promotes the member itself, and the script of OpenShift 4.1 adds it as a voter,
 * so these checks do not apply there. A running member with a successor's name is refused, unless
 * the SDK has put it there: then nothing changes.
 *
 * <p>The addresses of the old cluster are on the host of the survivor, or of a member that has
 * joined since. The plan refuses if that list is damaged. It also refuses if it can read the list
 * on no host, and the cluster may just have been restored: it has fewer than three voters, and a
 * revision above a billion or an etcd before 3.5.10.
 */
public final class MemberExpander implements RecoveryStep<Membership> {
  private static final String OPERATION = "grow etcd";

  private final GrowthSettings settings;

  private final Optional<UnaryOperator<RecoveryStep<Membership>>> outer;

  /** Plans a growth that gets its members only then. */
  private final Optional<Function<RunContext, Prepared<Membership>>> filled;

  private MemberExpander(
      GrowthSettings settings,
      Optional<UnaryOperator<RecoveryStep<Membership>>> outer,
      Optional<Function<RunContext, Prepared<Membership>>> filled) {
    this.filled = filled;
    this.outer = outer;
    this.settings = settings;
  }

  /** Starts a description of new members for this cluster. */
  public static Builder on(EtcdCluster cluster) {
    return new Builder(cluster);
  }

  /**
   * Adds the members now, without a journal, and without a deadline except the limits of the waits.
   * The hosts are locked during this time, so that no other run changes them.
   *
   * @throws RefusedException if the plan refuses; nothing was changed
   * @throws StepFailedException if it failed after its first change; the message says if a new
   *     member could not be removed again, so that a learner may be left
   * @throws TimedOutException if a wait reached its limit after the first change; if a member did
   *     not get in sync, it was removed again
   */
  public Membership expand() {
    return RunContext.standalone().carryOut(this);
  }

  /**
   * Adds the members exactly as that plan says.
   *
   * @throws RefusedException with the code {@code PLAN_DRIFTED} and the differences, if the cluster
   *     no longer matches the plan; or as {@link #expand()}
   */
  public Membership expand(Plan accepted) {
    return RunContext.standalone().carryOut(this, accepted);
  }

  /**
   * {@return the refusals that this growth would meet after a removal} Ask before that removal, so
   * that no member leaves without a successor. The plan has no changes. The old member may still
   * run on a host that the removal fences.
   */
  public Plan planAfter(MemberRetirer removal, RunContext run) {
    return new GrowthPlanner(settings, operation(), run)
        .afterRemovalOf(removal::forecast, removal.hosts());
  }

  /**
   * {@return a refusal for each new member that this growth could not ask, because the host of
   * {@link EtcdCluster.Builder#through} forbids the tunnel} Needs no running etcd, so ask before a
   * restore or a removal. The growth's own plan includes this.
   *
   * <p>Public only for the SDK's own modules; callers do not need it.
   */
  public List<Refusal> probeTunnels() {
    return new GrowthPlanner(settings, operation(), RunContext.standalone())
        .probeTunnels(settings.adds());
  }

  @Override
  public String operation() {
    return OPERATION;
  }

  @Override
  public List<RemoteHost> hosts() {
    return Stream.concat(
            settings.adds().stream().map(MemberToAdd::host), settings.hosts().values().stream())
        .toList();
  }

  @Override
  public Prepared<Membership> prepare(RunContext run) {
    if (filled.isPresent()) {
      Composition.declare(run, this::describe);
      return filled.get().apply(run);
    }
    return Goal.NEW_VOTERS.statedBy(prepareWork(run));
  }

  private SettingList describe() {
    return settings.describe().addIf(outer.isPresent(), "within another step");
  }

  private Prepared<Membership> prepareWork(RunContext run) {
    Composition.Earlier earlier = Composition.declare(run, this::describe);
    if (earlier.willRestore()) {
      return Composition.defer(
          new GrowthPlanner(settings, operation(), run).beforeRestore(earlier),
          "etcd is restored first");
    }
    RecoveryStep<Membership> whole =
        outer
            .orElseGet(UnaryOperator::identity)
            .apply(
                new ForwardingStep<>(
                    this, own -> new GrowthPlanner(settings, operation(), own).prepared()));
    whole.hosts().stream().filter(host -> !hosts().contains(host)).forEach(run::lockAlso);
    Prepared<Membership> now = whole.prepare(run);
    return GrowthPlanner.findDeferred(settings, now.plan(), earlier)
        .map(expected ->
            Composition.<Membership>defer(expected, "its DNS record is corrected first"))
        .orElse(now);
  }

  @Override
  public String toString() {
    return "MemberExpander[%s by %s]"
        .formatted(settings.cluster(), settings.adds().stream().map(MemberToAdd::name).toList());
  }

  /** Collects the settings; each but the members can be given once. Not thread-safe. */
  public static final class Builder {
    private static final Duration DEFAULT_SYNC_LIMIT = Duration.ofMinutes(20);
    private static final Duration DEFAULT_STALL_LIMIT = Duration.ofMinutes(5);
    private static final Duration DEFAULT_RETURN_LIMIT = Duration.ofMinutes(10);

    private final EtcdCluster cluster;
    private final List<MemberToAdd> adds = new ArrayList<>();
    private final Map<String, RemoteHost> hosts = new LinkedHashMap<>();
    private final List<RemoteHost> probeHosts = new ArrayList<>();
    private final List<RemoteHost> lookouts = new ArrayList<>();
    private final List<String> foreignHosts = new ArrayList<>();
    private final List<String> reassignedHosts = new ArrayList<>();
    private @Nullable MemberStarter starter;
    private @Nullable String whyNoStarter;
    private @Nullable UnaryOperator<RecoveryStep<Membership>> outer;
    private @Nullable String keep;
    private @Nullable Duration syncLimit;
    private @Nullable Duration stallLimit;
    private @Nullable Duration returnLimit;
    private @Nullable Filling<Builder> filling;

    static {
      Filling.accessBy(Builder.class, (builder, filling) -> builder.filling = filling);
    }

    private Builder(EtcdCluster cluster) {
      this.cluster = requireNonNull(cluster, "cluster");
    }

    /**
     * Adds a member. Members are added in the order of these calls.
     *
     * @param name its name, as etcd on the new host is configured
     * @param peerUrl its peer URL, such as {@code https://etcd-1.example.com:2380}
     * @param host the host it will run on; who made it closes it
     * @throws IllegalArgumentException if the name or the URL is invalid, or was given already
     */
    public Builder add(String name, URI peerUrl, RemoteHost host) {
      return wanted(name, peerUrl, host, Optional.empty());
    }

    /**
     * Replaces a failed member while the others have quorum. The SDK first removes the failed
     * member by its id, then adds the new one as {@link #add} does. It refuses if the failed member
     * still answers, at its client endpoint or at its peer port as seen from the new host. A failed
     * member that is not in the member list any more may have been removed by an earlier run. The
     * SDK accepts that if the new host has a record of the removal, or if the number of voters
     * shows that one is missing, such as 2 of 3.
     *
     * @param failed the failed member's name, or its id as etcd prints it
     * @param name the name of the new member; it may be the same
     * @param peerUrl the peer URL of the new member; it may be the same
     * @param host the host it will run on; who made it closes it
     * @throws IllegalArgumentException if the name or the URL is invalid, or if the name, the URL
     *     or the failed member was given already
     */
    public Builder replace(String failed, String name, URI peerUrl, RemoteHost host) {
      requireNonNull(failed, "failed");
      if (adds.stream().anyMatch(a -> a.replaces().filter(failed::equals).isPresent())) {
        throw new IllegalArgumentException("'%s' is replaced already".formatted(failed));
      }
      return wanted(name, peerUrl, host, Optional.of(failed));
    }

    private Builder wanted(String name, URI peerUrl, RemoteHost host, Optional<String> replaces) {
      requireNonNull(host, "host");
      MemberToAdd add =
          new MemberToAdd(MemberName.require(name), Urls.requireWithPort(peerUrl), host, replaces);
      if (adds.stream().anyMatch(a -> a.name().equals(name) || a.peerUrl().equals(peerUrl))) {
        throw new IllegalArgumentException(
            "a member '%s' or one at %s was given already".formatted(name, peerUrl));
      }
      adds.add(add);
      return this;
    }

    /**
     * Gives the host of an existing member. The SDK reads its machine id, and refuses to add the
     * same host as a new member under another address. It also uses the host as {@link #probeFrom}
     * does.
     *
     * @throws IllegalStateException if another host of that member was named already
     */
    public Builder hostOf(String member, RemoteHost host) {
      requireNonNull(member, "member");
      RemoteHost held = hosts.putIfAbsent(member, requireNonNull(host, "host"));
      if (held != null && !held.name().equals(host.name())) {
        throw new IllegalStateException(
            "the host of '%s' was already set to '%s'".formatted(member, held.name()));
      }
      return this;
    }

    /**
     * Gives the host of an existing member, from which the SDK tries the peer port of each new
     * member before its vote. Without such a host, the first new member's port is tried only from
     * its own host, which does not show a firewall.
     */
    public Builder probeFrom(RemoteHost member) {
      probeHosts.add(requireNonNull(member, "member"));
      return this;
    }

    /**
     * Gives the host of a further member, from which the SDK looks for the old cluster before a
     * restored one grows. It also looks from the hosts of {@link #hostOf} and {@link #probeFrom},
     * but a partition can hide the old cluster from those. Without any such host, it looks from the
     * hosts that the {@link EtcdCluster} has for its certificates and tunnels. Without any host at
     * all, it refuses to grow a cluster that may just have been restored.
     */
    public Builder lookForOldClusterFrom(RemoteHost member) {
      lookouts.add(requireNonNull(member, "member"));
      return this;
    }

    /**
     * Says that another cluster has the address of a member that a restore has dropped. An etcd
     * there then stops nothing, unless it has that member's id and its cluster's.
     *
     * @param address an IP address
     */
    public Builder foreignHost(String address) {
      foreignHosts.add(OldAddresses.requireForeign(address));
      return this;
    }

    /**
     * Says that the search has found another cluster at a master's address. As in a restore, no
     * answer there counts for the old cluster.
     *
     * <p>Public only for the SDK's own modules; callers do not need it.
     */
    public Builder reassignedHost(String address) {
      reassignedHosts.add(requireNonNull(address, "address"));
      return this;
    }

    /**
     * Keeps this member's cluster, and gives up any other cluster whose data is on the given hosts.
     * Name the member at the first endpoint, or one of {@link #hostOf}. Shown in plan and report,
     * if it decides.
     */
    public Builder keepClusterOf(String member) {
      this.keep = SetOnce.value("keepClusterOf", this.keep, MemberName.require(member));
      return this;
    }

    /**
     * Sets how etcd is started on the new hosts; the systemd unit {@code etcd} by default.
     *
     * <p>The plan gets the new host's version and quota from the starter. {@code SystemdEtcd} reads
     * both, and {@code KubeadmJoin.invitedBy} reads the quota of the inviting master. In your own
     * starter, implement {@code Start.version()} and {@code Start.quota()}.
     *
     * @throws IllegalStateException if it was already set
     */
    public Builder starter(MemberStarter starter) {
      this.starter = SetOnce.value("starter", this.starter, starter);
      return this;
    }

    /**
     * Takes the default starter away, for a platform on which it cannot work.
     *
     * <p>Public only for the SDK's own modules; callers do not need it.
     *
     * @param message the message with which {@link #build()} fails unless a starter is set
     */
    public Builder requireStarter(String message) {
      this.whyNoStarter = requireNonNull(message, "message");
      return this;
    }

    /**
     * Lets the growth plan and run within another step, such as that of {@link EtcdSigner#during}.
     *
     * @param outer gets the growth within the steps given so far, and gives the step around it
     */
    public Builder within(UnaryOperator<RecoveryStep<Membership>> outer) {
      this.outer = nest(requireNonNull(outer, "outer"), this.outer);
      return this;
    }

    private static UnaryOperator<RecoveryStep<Membership>> nest(
        UnaryOperator<RecoveryStep<Membership>> around,
        @Nullable UnaryOperator<RecoveryStep<Membership>> inner) {
      return inner == null ? around : growth -> around.apply(inner.apply(growth));
    }

    /**
     * Sets how long one member may take from its start until it is a voter, more than zero; 20
     * minutes by default.
     *
     * @throws IllegalStateException if it was already set
     */
    public Builder syncLimit(Duration limit) {
      Duration given = Limits.positive("syncLimit", limit);
      this.syncLimit = SetOnce.value("syncLimit", this.syncLimit, given);
      return this;
    }

    /**
     * Sets how long a new member may make no progress, more than zero; 5 minutes by default. After
     * that time, the SDK removes the member by its id, moves its data aside, and tries once more.
     * The time does not count while the cluster does not answer or another voter is down.
     * Exception: if the cluster waits for a second voter that has never started, the time counts,
     * and the SDK starts that voter again.
     *
     * @throws IllegalStateException if it was already set
     */
    public Builder stallLimit(Duration limit) {
      Duration given = Limits.positive("stallLimit", limit);
      this.stallLimit = SetOnce.value("stallLimit", this.stallLimit, given);
      return this;
    }

    /**
     * Sets how long the SDK waits after each change until every voter is healthy and shows the same
     * member list, more than zero; 10 minutes by default. If the host of a new voter fails during
     * this time, the run continues when the host is back.
     *
     * @throws IllegalStateException if it was already set
     */
    public Builder returnLimit(Duration limit) {
      Duration given = Limits.positive("returnLimit", limit);
      this.returnLimit = SetOnce.value("returnLimit", this.returnLimit, given);
      return this;
    }

    /**
     * {@return the operation} Checks every setting, without I/O.
     *
     * @throws IllegalStateException if no member was given
     */
    public MemberExpander build() {
      if (filling == null) {
        return build(Optional.empty());
      }
      Filling<Builder> defaults = filling;
      Builder own = copy();
      Function<Builder, MemberExpander> build = whole -> own.copy().fillFrom(whole).build();
      return defaults
          .findWhole()
          .map(build)
          .orElseGet(() ->
              own.copy()
                  .fillFrom(defaults.base())
                  .build(Optional.of(run -> defaults.prepare(run, OPERATION, build::apply))));
    }

    private Builder copy() {
      return new Builder(cluster).fillFrom(this);
    }

    private Builder fillFrom(Builder other) {
      adds.addAll(
          0,
          other.adds.stream()
              .filter(theirs ->
                  adds.stream()
                      .noneMatch(own ->
                          own.name().equals(theirs.name())
                              || own.host().name().equals(theirs.host().name())))
              .toList());
      if (adds.stream().map(MemberToAdd::peerUrl).distinct().count() < adds.size()) {
        throw new IllegalArgumentException(
            "two new members have the same peer URL: give each of them with add(…)");
      }
      other.hosts.forEach(hosts::putIfAbsent);
      probeHosts.addAll(0, other.probeHosts);
      lookouts.addAll(other.lookouts);
      foreignHosts.addAll(other.foreignHosts);
      reassignedHosts.addAll(other.reassignedHosts);
      // The platform's step around the growth, such as a signer, is needed within any other.
      outer = outer == null ? other.outer : nest(outer, other.outer);
      starter = SetOnce.either(starter, other.starter);
      whyNoStarter = SetOnce.either(whyNoStarter, other.whyNoStarter);
      keep = SetOnce.either(keep, other.keep);
      syncLimit = SetOnce.either(syncLimit, other.syncLimit);
      stallLimit = SetOnce.either(stallLimit, other.stallLimit);
      returnLimit = SetOnce.either(returnLimit, other.returnLimit);
      return this;
    }

    private MemberExpander build(Optional<Function<RunContext, Prepared<Membership>>> filled) {
      if (starter == null && whyNoStarter != null) {
        throw new IllegalStateException(whyNoStarter);
      }
      if (adds.isEmpty() && filled.isEmpty()) {
        throw new IllegalStateException("no member was given: name one with add(…) or replace(…)");
      }
      MemberStarter how = starter == null ? SystemdEtcd.unit("etcd") : starter;
      return new MemberExpander(
          new GrowthSettings(
              cluster,
              adds.stream().map(add -> add.addedBy(how)).toList(),
              Collections.unmodifiableMap(new LinkedHashMap<>(hosts)),
              List.copyOf(probeHosts),
              how,
              how instanceof RestoreMethod method ? Optional.of(guard(method)) : Optional.empty(),
              how.runsAs().map(this::guard).map(ResetGuard::new),
              new GrowthProof(
                  EtcdEndpoints.of(cluster),
                  memberHosts(),
                  adds.stream().map(MemberToAdd::host).distinct().toList(),
                  List.copyOf(foreignHosts),
                  List.copyOf(reassignedHosts),
                  Optional.ofNullable(keep)),
              syncLimit == null ? DEFAULT_SYNC_LIMIT : syncLimit,
              stallLimit == null ? DEFAULT_STALL_LIMIT : stallLimit,
              returnLimit == null ? DEFAULT_RETURN_LIMIT : returnLimit),
          Optional.ofNullable(outer),
          filled);
    }

    private List<RemoteHost> memberHosts() {
      List<RemoteHost> given =
          Stream.of(hosts.values(), probeHosts, lookouts)
              .flatMap(Collection::stream)
              .distinct()
              .toList();
      return given.isEmpty() ? cluster.hosts() : given;
    }

    private HistoryGuard guard(RestoreMethod method) {
      List<KnownHost> known = new ArrayList<>();
      hosts.forEach((member, host) -> known.add(KnownHost.of(member, KnownHost.Part.STAYS, host)));
      probeHosts.forEach(host ->
          known.add(new KnownHost(Optional.empty(), KnownHost.Part.STAYS, host, Optional.empty())));
      return new HistoryGuard(
          SupervisedEtcd.historiesOf(method), known, Optional.ofNullable(keep), List.of());
    }

    @Override
    public String toString() {
      return "MemberExpander of " + cluster + ", not built yet";
    }
  }
}
