package io.clusterrecovery.site;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Change;
import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryPart;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdSigner;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.Membership;
import io.clusterrecovery.etcd.OpenShift41;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.etcd.Signed;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.k8s.KubeClusterProxy;
import io.clusterrecovery.k8s.KubeSignerPods;
import io.clusterrecovery.site.internal.cluster.PlanCheck;
import io.clusterrecovery.site.internal.platform.OpenShift41Type;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Masters of OpenShift 4.1 to 4.3, recovered by the scripts that they have. Immutable and
 * thread-safe.
 *
 * <p>While etcd grows, a pod on the survivor signs the certificates of new members. That changes
 * more than the new masters, so it is a step of its own: {@value #GROWTH}. Members are called
 * {@code etcd-member-NAME}, as the release calls them.
 */
public final class OpenShift41Platform implements SitePlatform {

  private static final String GROWTH = "grow etcd with a signer";

  private final BiConsumer<EtcdSigner.Builder, RemoteHost> signer;

  /** Takes the signer's settings, which may ask the survivor. */
  OpenShift41Platform(BiConsumer<EtcdSigner.Builder, RemoteHost> signer) {
    this.signer = signer;
  }

  /**
   * {@return a platform with such a signer}
   *
   * @param settings sets what the signer needs: {@link EtcdSigner.Builder#hostname} at least
   */
  public static OpenShift41Platform signedBy(Consumer<EtcdSigner.Builder> settings) {
    requireNonNull(settings, "settings");
    return new OpenShift41Platform((signer, survivor) -> settings.accept(signer));
  }

  @Override
  public RestoreMethod restoreMethod(RecoverySite site) {
    return OpenShift41.scripts().proxyFrom(KubeClusterProxy.on(site.kubernetes()));
  }

  /**
   * Adds a task if the new masters come later. etcd's pod finds itself by these records, and fails
   * at one that does not resolve (reverseLookupSelf in cmd/setup-etcd-environment/run.go of
   * github.com/openshift/machine-config-operator).
   */
  @Override
  public void addRenewal(LostMastersRecoveryBuilder<RestoreResult> recovery, RecoverySite site) {
    if (!site.lost().isEmpty() && !site.unwrap().settings().masters().any()) {
      recovery.check(
          new PlanCheck(
              "look at etcd's records",
              "",
              plan ->
                  plan.remains(
                      "Keep the lost masters' etcd records in DNS if you will add masters: these take the same names. With a zone in the site file, 'recover add' corrects the records.")));
    }
  }

  @Override
  public void addGrowth(LostMastersRecoveryBuilder<RestoreResult> recovery, RecoverySite site) {
    RemoteHost survivor = site.host(site.survivor());
    EtcdSigner built = signerOn(site);
    recovery
        .after(RecoveryPart.GROWTH, GROWTH, found -> growth(found.masters(), site, built))
        .describe(
            GROWTH,
            "run the signer of etcd's certificates on %s, and etcd-member-recover.sh on each new master"
                .formatted(labelOf(survivor)));
  }

  @Override
  public List<Refusal> checkAdmission(RecoverySite site) {
    return signerOn(site).checkHost();
  }

  private EtcdSigner signerOn(RecoverySite site) {
    EtcdSigner.Builder builder =
        EtcdSigner.on(site.host(site.survivor()), KubeSignerPods.on(site.kubernetes()));
    signer.accept(builder, site.host(site.survivor()));
    return builder.build();
  }

  private RecoveryStep<?> growth(List<Master> masters, RecoverySite site, EtcdSigner built) {
    // The report of a run lists the issued certificates, which only this step gives.
    return built.during(expander(site, masters, built).build());
  }

  @Override
  public MemberExpander.Builder expander(RecoverySite site, List<Master> masters) {
    return expander(site, masters, signerOn(site));
  }

  private MemberExpander.Builder expander(
      RecoverySite site, List<Master> masters, EtcdSigner built) {
    return site.expander(masters)
        .hostOf(memberName(site.survivor().name()), site.host(site.survivor()))
        .starter(starter(site, built))
        .within(growth -> withSigner(built.during(growth)));
  }

  /** The growth's own result is from before the signer's deletion. */
  private static RecoveryStep<Membership> withSigner(RecoveryStep<Signed<Membership>> step) {
    return new ForwardingStep<>(
        step,
        run -> {
          Prepared<Signed<Membership>> own = step.prepare(run);
          return new Prepared<>(
              own.plan(),
              acting -> {
                Signed<Membership> signed = own.act().apply(acting);
                Stream<Change> issued =
                    signed.issued().stream()
                        .map(one ->
                            Change.of(
                                "signer/issued",
                                "sign " + one,
                                "the signer",
                                "requested",
                                "issued"));
                return new Membership(
                    signed.result().clusterId(),
                    signed.result().members(),
                    Stream.concat(acting.changed().stream(), issued).toList(),
                    acting.remaining());
              });
        });
  }

  private static MemberStarter starter(RecoverySite site, EtcdSigner signer) {
    return OpenShift41.memberRecover(signer).proxyFrom(KubeClusterProxy.on(site.kubernetes()));
  }

  @Override
  public Optional<MemberStarter> joining(RecoverySite site) {
    return Optional.of(starter(site, signerOn(site)));
  }

  @Override
  public Optional<MemberStarter> rejoining() {
    return Optional.of(OpenShift41.scripts());
  }

  /**
   * {@return false} This etcd has no learners, so a host that fails to join would take quorum away
   * again.
   */
  @Override
  public boolean rejoinsAfterRestore() {
    return false;
  }

  @Override
  public boolean keysOnHosts() {
    return true;
  }

  /** {@return the name of the static pod, {@code etcd-member-NAME}} */
  @Override
  public String memberName(String master) {
    return OpenShift41Type.MEMBER_PREFIX + master;
  }

  @Override
  public String toString() {
    return "OpenShift 4.1";
  }
}
