package io.clusterrecovery.etcd.internal.platform.openshift41;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.util.stream.Collectors.joining;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Stage;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.platform.FenceRecord;
import io.clusterrecovery.etcd.internal.platform.HostDataRules;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Whether a host can become a member by the recovery script of OpenShift 4.1: what was seen there,
 * and pure functions of it.
 *
 * @param joining the member that it is to become
 * @param data the etcd data that it holds
 * @param there which of the files that a join needs are there
 * @param dnsName the name that etcd goes by there; empty if the host has not found it out yet
 * @param scripts how its recovery scripts work
 * @param fence the folder of the run that has fenced it
 * @param runsEtcd whether an etcd runs there
 * @param hasJob whether the SDK has started the script there for that member
 */
public record MemberRecoverHost(
    JoiningMember joining,
    HostData data,
    Set<String> there,
    String dnsName,
    ReleaseScripts scripts,
    Optional<String> fence,
    boolean runsEtcd,
    boolean hasJob) {
  public static final String DATA = "/var/lib/etcd";
  public static final String ENVIRONMENT = "/run/etcd/environment";
  static final String SCRIPT = "/usr/local/bin/etcd-member-recover.sh";
  private static final String TEMPLATE =
      "/usr/local/share/openshift-recovery/template/etcd-generate-certs.yaml.template";
  private static final String MANIFEST = "manifest of etcd";

  private static final String CERTIFICATES = "certificates of etcd";
  private static final String CLIENT = "client certificate";
  private static final String LOOK =
      ReleaseScripts.LOOK + HostScripts.load(MemberRecoverHost.class, "join-files.sh");

  /** Copies the set. */
  public MemberRecoverHost {
    there = Set.copyOf(there);
  }

  public static MemberRecoverHost of(JoiningMember joining) {
    RemoteHost host = joining.host();
    List<String> seen = readFiles(host);
    return new MemberRecoverHost(
        joining,
        HostData.on(host, DATA),
        Set.copyOf(after("there ", seen)),
        after("name ", seen).stream().findFirst().orElse(""),
        new ReleaseScripts(new HostAnswers(String.join("\n", seen))),
        FenceRecord.runFolder(host),
        MemberRecoverScripts.runsEtcd(host),
        new MemberRecoverJob(host, joining.name()).exists());
  }

  private static List<String> readFiles(RemoteHost host) {
    return runScript(
            host,
            "the check of what etcd-member-recover.sh needs",
            LOOK,
            SCRIPT,
            TEMPLATE,
            EtcdConf.FILE)
        .out()
        .lines()
        .toList();
  }

  /**
   * {@return whether the API server's operator has installed the client certificate that the script
   * copies}
   */
  static boolean hasClientCertificate(RemoteHost host) {
    return after("there ", readFiles(host)).contains(CLIENT);
  }

  /** {@return the files of the release that a host lacks} */
  public static List<Refusal> check(RemoteHost host) {
    return findMissing(host, after("there ", readFiles(host)));
  }

  private static List<Refusal> findMissing(RemoteHost host, Collection<String> there) {
    return Stream.of(SCRIPT, TEMPLATE, EtcdConf.FILE, MANIFEST)
        .filter(needed -> !there.contains(needed))
        .map(needed ->
            new Refusal(
                Code.TOOL_MISSING,
                "%s has no %s.".formatted(labelOf(host), needed),
                "Make sure that the host is a master of OpenShift 4.1."))
        .toList();
  }

  /** {@return whether it has a member's certificates, and so needs no signer} */
  boolean hasCertificates() {
    return there.contains(CERTIFICATES);
  }

  private static List<String> after(String key, List<String> lines) {
    return HostAnswers.after(key, lines).stream().distinct().toList();
  }

  /** Whether it is still to be started, or what was begun to be gone on with. */
  public boolean starts() {
    return joining.stage() == Stage.NEW || joining.stage() == Stage.UNSTARTED;
  }

  /** Why it must not become that member. */
  public List<Refusal> refusals() {
    List<Refusal> refusals = new ArrayList<>();
    if (!starts()) {
      return refusals;
    }
    refusals.addAll(findMissing(joining.host(), there));
    if (verdict() instanceof HostDataRules.Verdict.Refused refused) {
      refusals.add(refused.why());
    }
    if (dnsName.isEmpty() && Master.isIpAddress(Urls.host(joining.peerUrl()))) {
      refusals.add(
          new Refusal(
              Code.ETCD_CONFIG_UNSUPPORTED,
              "%s has no name among etcd's DNS records, and the script adds a member only by that name."
                  .formatted(labelOf(joining.host())),
              "Point a lost master's record, such as etcd-1, to this host. The SDK does that if the site file has the lost master, and a 'zone' in the section 'aws'."));
    }
    if (!dnsName.isEmpty() && !dnsName.equals(Urls.host(joining.peerUrl()))) {
      refusals.add(
          new Refusal(
              Code.NAME_RESOLUTION,
              "etcd on %s has the DNS name %s, but the peer URL is %s."
                  .formatted(labelOf(joining.host()), dnsName, joining.peerUrl()),
              "Correct the DNS records, or the peer URL: the script always uses the host's own DNS name."));
    }
    return refusals;
  }

  /** Whose data has to go before; the script would remove it for good. */
  public Optional<String> leftover() {
    // A reboot before the first start takes the join's settings, and etcd founds another cluster.
    boolean foreign =
        data instanceof HostData.Of of && !of.owner().clusterId().equals(joining.clusterId());
    boolean goesOn = joining.stage() == Stage.UNSTARTED && hasJob && !foreign;
    return starts() && !goesOn && verdict() instanceof HostDataRules.Verdict.Old old
        ? Optional.of(old.whose())
        : Optional.empty();
  }

  /** An etcd that a run of the script has started may run still, if it could not be ended. */
  private HostDataRules.Verdict verdict() {
    boolean ours = hasJob || (fence.isPresent() && joining.stage() == Stage.UNSTARTED);
    return new HostDataRules(joining, data, runsEtcd && !ours).verdict(fence.isPresent());
  }
}
