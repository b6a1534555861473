package io.clusterrecovery.etcd;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.ClusterProxy;
import io.clusterrecovery.ClusterProxySource;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.host.EnvironmentText;
import io.clusterrecovery.etcd.internal.mounts.DataFate;
import io.clusterrecovery.etcd.internal.mounts.DataMounts;
import io.clusterrecovery.etcd.internal.platform.openshift41.EtcdDownload;
import io.clusterrecovery.etcd.internal.platform.openshift41.MemberPodStart;
import io.clusterrecovery.etcd.internal.platform.openshift41.MemberRecoverHost;
import io.clusterrecovery.etcd.internal.platform.openshift41.MemberRecoverJob;
import io.clusterrecovery.etcd.internal.platform.openshift41.MemberRecoverOrder;
import io.clusterrecovery.etcd.internal.platform.openshift41.MemberRecoverStart;
import io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Proxy;
import io.clusterrecovery.etcd.internal.platform.openshift41.ScriptSettings;
import io.clusterrecovery.etcd.internal.platform.openshift41.signer.SignerStep;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Starts etcd on new masters by {@code /usr/local/bin/etcd-member-recover.sh}, which adds the
 * member itself: see {@link OpenShift41#memberRecover}. Immutable and thread-safe.
 */
public final class OpenShift41MemberRecover implements MemberStarter {
  /** The script's default limit, in minutes: {@value}. */
  public static final int DEFAULT_LIMIT_MINUTES = 10;

  private final EtcdSigner signer;
  private final ScriptSettings script;

  private OpenShift41MemberRecover(EtcdSigner signer, ScriptSettings script) {
    this.signer = signer;
    this.script = script;
  }

  static OpenShift41MemberRecover by(EtcdSigner signer) {
    return new OpenShift41MemberRecover(
        requireNonNull(signer, "signer"),
        ScriptSettings.within(Duration.ofMinutes(DEFAULT_LIMIT_MINUTES)));
  }

  /**
   * {@return this, with a proxy for the script} The SDK then does not look for a proxy itself. It
   * adds etcd's members and the survivor to the proxy's exceptions.
   *
   * @throws IllegalStateException if one was given already
   */
  public OpenShift41MemberRecover proxy(ClusterProxy proxy) {
    return new OpenShift41MemberRecover(signer, script.withProxy(proxy));
  }

  /**
   * {@return this, with the cluster's own proxy for the script} If the cluster does not answer or
   * has no proxy, the SDK takes the proxy from the kubelet's unit on the new master. That is also
   * the default.
   *
   * @throws IllegalStateException if one was given already
   */
  public OpenShift41MemberRecover proxyFrom(ClusterProxySource source) {
    return new OpenShift41MemberRecover(signer, script.withProxyFrom(source));
  }

  /**
   * {@return this, with a time limit for the script on each master} At the limit, the SDK stops the
   * script. Then it removes the new member, or starts it if quorum needs it as the second voter.
   *
   * @param limit more than zero; {@value #DEFAULT_LIMIT_MINUTES} minutes by default
   */
  public OpenShift41MemberRecover scriptLimit(Duration limit) {
    return new OpenShift41MemberRecover(signer, script.withLimit(limit));
  }

  @Override
  public boolean addsMember() {
    return true;
  }

  @Override
  public List<Refusal> check(String name, RemoteHost host) {
    return MemberRecoverHost.check(host);
  }

  @Override
  public Start prepareStart(JoiningMember member, RunContext run, Plan.Builder plan) {
    MemberPodStart pod = MemberPodStart.prepare(member, run, plan);
    MemberRecoverHost seen = pod.seen();
    if (!seen.starts()) {
      MemberRecoverOrder none =
          new MemberRecoverOrder(signer.settings(), "", Secret.of(""), script.limit());
      return new MemberRecoverStart(pod, none);
    }
    DataMounts.judge(member.host(), MemberRecoverHost.DATA, DataFate.REMOVED, plan);
    plan.note(
        "etcd-member-recover.sh deletes etcd's certificates and data on %s before it adds the member to the cluster."
            .formatted(labelOf(member.host())));
    String address = address(plan);
    OpenShift41Proxy found = proxy(member, address, plan);
    if (member.stage() == Stage.NEW && !new MemberRecoverJob(member.host(), member.name()).runs()) {
      EtcdDownload.refusals(member.host(), seen.scripts().download(), found).forEach(plan::refuse);
      if (member.members().stream().allMatch(EtcdMember::started) && signer.checkHost().isEmpty()) {
        // A login that has expired must show before an old member is removed.
        SignerStep.findImages(signer.settings(), run, plan);
      }
    }
    MemberRecoverOrder order =
        new MemberRecoverOrder(signer.settings(), address, found.assignments(), script.limit());
    return new MemberRecoverStart(pod, order);
  }

  private OpenShift41Proxy proxy(JoiningMember member, String address, Plan.Builder plan) {
    OpenShift41Proxy found = script.proxyOf(member.host(), direct(member, address));
    found.describe("proxy of " + labelOf(member.host()), plan);
    return found;
  }

  /** The hosts that the script reaches directly: etcd and the signer, by names and addresses. */
  private static Set<String> direct(JoiningMember member, String address) {
    Set<String> direct = new TreeSet<>(Set.of("localhost", "127.0.0.1", address));
    direct.add(Urls.host(member.peerUrl()));
    for (EtcdMember each : member.members()) {
      each.peerUrls().forEach(url -> direct.add(Urls.host(url)));
      each.clientUrls().forEach(url -> direct.add(Urls.host(url)));
    }
    direct.remove("");
    return direct;
  }

  /** Where the script reaches signer and etcd: the address that etcd on the survivor goes by. */
  private String address(Plan.Builder plan) {
    Map<String, String> variables = new HashMap<>();
    signer
        .settings()
        .host()
        .read(MemberRecoverHost.ENVIRONMENT)
        .ifPresent(bytes -> EnvironmentText.addLines(new String(bytes, UTF_8), variables));
    String address = variables.getOrDefault("ETCD_IPV4_ADDRESS", "");
    if (address.isEmpty()) {
      plan.refuse(
          Code.ETCD_CONFIG_UNSUPPORTED,
          "On %s, %s does not contain the address of etcd."
              .formatted(labelOf(signer.settings().host()), MemberRecoverHost.ENVIRONMENT),
          "Make sure that the host is a master of OpenShift 4.1, and that etcd runs there.");
    }
    return address;
  }

  @Override
  public String toString() {
    return "etcd-member-recover.sh";
  }
}
