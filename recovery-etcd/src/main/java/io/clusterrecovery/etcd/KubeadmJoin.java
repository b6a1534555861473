package io.clusterrecovery.etcd;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Start;
import io.clusterrecovery.etcd.internal.platform.kubeadm.JoinConfigurationFactory;
import io.clusterrecovery.etcd.internal.platform.kubeadm.JoinModel;
import io.clusterrecovery.etcd.internal.platform.kubeadm.JoinSource;
import io.clusterrecovery.etcd.internal.platform.kubeadm.KubeadmEnd;
import io.clusterrecovery.etcd.internal.platform.kubeadm.KubeadmJob;
import io.clusterrecovery.etcd.internal.platform.kubeadm.KubeadmMaster;
import io.clusterrecovery.etcd.internal.platform.kubeadm.KubeadmStart;
import io.clusterrecovery.etcd.internal.platform.kubeadm.PreflightTrial;
import io.clusterrecovery.internal.shared.master.MasterSetUp;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * etcd started by {@code kubeadm join} of a control plane, as a static pod. Immutable and
 * thread-safe.
 *
 * <ol>
 *   <li>Waits until the new host gets an answer from the cluster's endpoint. If the endpoint is
 *       that host itself, kubeadm reaches the master of {@link #invitedBy} in its place.
 *   <li>{@link MemberExpander} adds the member. kubeadm finds this member by its peer URL, and does
 *       not add another one.
 *   <li>Writes the configuration to a file below {@code /run}, mode 0600, and deletes the file when
 *       kubeadm has ended. No secret is passed as an argument.
 *   <li>Starts {@code kubeadm join --config FILE} once, as a detached command: it continues if the
 *       connection breaks or this program ends.
 *   <li>kubeadm promotes the member as soon as etcd allows that, and the expander waits. If kubeadm
 *       has ended without promoting the member, the expander does.
 *   <li>If kubeadm fails before etcd has started, or the member makes no progress: once the member
 *       is removed by its id, kubeadm and the control plane's containers are ended, etcd's data is
 *       moved aside, and {@code kubeadm reset} undoes the rest, so that the host can join again.
 * </ol>
 *
 * <p>kubeadm of 1.33 and newer joins etcd first and then waits for the certificate of its kubelet,
 * so that requests can be approved once the expander is done; {@link #ended} then waits for its
 * end. An older one waits for the certificate first: approve it meanwhile, from another thread.
 *
 * <p>Your own settings win, and your patches apply after the SDK's. A manifest with a JSON patch of
 * yours gets none of the survivor's edits. Encryption is the exception: the new API server always
 * gets that flag, and the plan refuses a different configuration on the new host. Patches need
 * kubeadm 1.22. {@code kubeadm upgrade} discards the edits, as on the old masters.
 *
 * <p>The join needs no anonymous access to {@code cluster-info}. From kubeadm 1.31 on, the
 * expander's {@code syncLimit} is also kubeadm's limit for the new member.
 *
 * <p>Before the member is added, the new host must get an answer from the cluster's endpoint. The
 * SDK tries that with {@code curl} on the host; without {@code curl}, it skips this check.
 *
 * <p>With {@code configuredBy}, revoke your token yourself, and name an old master with {@code
 * like}. kubeadm checks ports other than the API's, CPUs and memory, and pulls images, only in the
 * join itself. Nothing listens on a new host yet, so a plan sees only a firewall that drops or
 * rejects the connection.
 */
public final class KubeadmJoin implements MemberStarter {

  private static final Duration END_LIMIT = Duration.ofMinutes(10);

  private final JoinSource source;
  private final Optional<JoinModel> model;
  private final Optional<String> dataDirectory;

  private KubeadmJoin(
      JoinSource source, Optional<JoinModel> model, Optional<String> dataDirectory) {
    this.model = model;
    this.source = source;
    this.dataDirectory = dataDirectory;
  }

  /**
   * {@return a starter that joins hosts with the given configurations}
   *
   * @param configuration gives the text of kubeadm's {@code JoinConfiguration} for a new member,
   *     with bootstrap token and certificate key; called when the join starts, not for a plan, so
   *     the function may create the token and the key. It must register the node by the member's
   *     name, at the address in its peer URL. The token stays yours: the SDK does not revoke it
   */
  public static KubeadmJoin configuredBy(Function<JoiningMember, Secret> configuration) {
    return new KubeadmJoin(
        new JoinSource.Given(requireNonNull(configuration, "configuration")),
        Optional.empty(),
        Optional.empty());
  }

  /**
   * {@return a starter that joins hosts by the help of a master that works} When a join starts,
   * {@code kubeadm} on that master makes a bootstrap token for 2 hours, and stores the control
   * plane's certificates in the cluster, encrypted and for 2 hours. Both are deleted when the join
   * has ended or is undone.
   *
   * @param master the master; the caller closes it
   * @param more gives further settings for a new member, as YAML of a {@code JoinConfiguration},
   *     such as {@code nodeRegistration: {criSocket: …}}; an empty text for none
   */
  public static KubeadmJoin invitedBy(RemoteHost master, Function<JoiningMember, String> more) {
    return new KubeadmJoin(
        new JoinConfigurationFactory(
            requireNonNull(master, "master"), requireNonNull(more, "more")),
        Optional.of(new JoinModel(master)),
        Optional.empty());
  }

  /**
   * {@return this, where new masters get the set-up of that master} That is its manifests with
   * their edits, the files that they mount, its data directory, port and taints. Your own settings
   * and patches win, and so do files on the new host. {@link #invitedBy} sets this by itself.
   *
   * @param master the caller closes it
   */
  public KubeadmJoin like(RemoteHost master) {
    return new KubeadmJoin(
        source, Optional.of(new JoinModel(requireNonNull(master, "master"))), dataDirectory);
  }

  /**
   * {@return this, with another data directory of etcd on the host} The default is that of the
   * master in {@link #like}, or else {@code /var/lib/etcd}.
   *
   * @throws IllegalArgumentException if the path is not absolute
   */
  public KubeadmJoin dataDirectory(String path) {
    if (!path.startsWith("/")) {
      throw new IllegalArgumentException("'%s' is not an absolute path".formatted(path));
    }
    return new KubeadmJoin(source, model, Optional.of(path));
  }

  /**
   * {@return a step that waits up to 10 minutes until kubeadm has ended on the host} The step
   * changes nothing. It fails if kubeadm has failed.
   */
  public static RecoveryStep<CommandResult> ended(String member, RemoteHost host) {
    return new KubeadmEnd(new KubeadmJob(requireNonNull(host, "host"), member), END_LIMIT);
  }

  @Override
  public Start prepareStart(JoiningMember member, RunContext run, Plan.Builder plan) {
    return KubeadmStart.prepare(member, source, model, findDataDirectory(), run, plan);
  }

  /** kubeadm's phase {@code check-etcd} asks each member for its status. */
  @Override
  public boolean needsClientPorts() {
    return true;
  }

  @Override
  public List<Refusal> check(String name, RemoteHost host) {
    return KubeadmStart.check(name, host);
  }

  /**
   * {@return what keeps the master of {@link #invitedBy} from letting any host join} Needs no API,
   * and changes nothing.
   */
  public List<Refusal> checkMaster() {
    return source.master().map(KubeadmMaster::checkInvitation).orElse(List.of());
  }

  /**
   * {@return why kubeadm on a new host would not reach the cluster at its endpoint now} Needs the
   * API of the master of {@link #invitedBy}, and changes nothing.
   *
   * @param address the new host's address
   */
  public List<Refusal> checkEndpoint(RemoteHost host, String address) {
    return source
        .master()
        .map(master -> KubeadmStart.checkEndpoint(master, host, address))
        .orElse(List.of());
  }

  /**
   * {@return why a host would fail the checks that kubeadm makes before it asks the cluster} Needs
   * no API, and changes nothing. With {@link #configuredBy}, nothing is checked.
   */
  public List<Refusal> checkPreflight(JoiningMember member) {
    return PreflightTrial.check(member, source).stream().toList();
  }

  @Override
  public List<Refusal> checkNew(String name, RemoteHost host) {
    return KubeadmStart.checkNew(name, host, findDataDirectory());
  }

  @Override
  public Optional<RestoreMethod> runsAs() {
    return Optional.of(KubeadmStaticPods.ofHost());
  }

  /**
   * Adds to a plan what these members get from the master in {@link #like}, what is left to a
   * person, and what is in the way. Needs no API, and changes nothing.
   */
  public void describeSetUp(List<JoiningMember> members, Plan.Builder plan) {
    model.ifPresent(old -> old.describe(members, source, plan));
  }

  private String findDataDirectory() {
    return dataDirectory
        .or(() -> model.flatMap(JoinModel::readDataDirectory))
        .orElse(MasterSetUp.USUAL_DATA);
  }

  @Override
  public String toString() {
    return "kubeadm join"
        + model.map(like -> " like " + like.host().name()).orElse("")
        + dataDirectory.map(", with its data in "::concat).orElse("");
  }
}
