package io.clusterrecovery.etcd.internal.platform.openshift41;

import static io.clusterrecovery.internal.shared.HostCommands.runScript;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Stage;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.host.HostAnswers;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.platform.HostDataRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Whether a host can become a member by the recovery script of OpenShift 4.1: what was seen there,
 * and pure functions of it.
 *
 * @param joining the member that it is to become
 * @param data the etcd data that it holds
 * @param there which of the script, its template and a manifest of etcd are there
 * @param dnsName the name that etcd goes by there; empty if the host has not found it out yet
 * @param release whose tools the script downloads; empty if it cannot be told
 * @param runsEtcd whether an etcd runs there
 * @param hasJob whether the SDK has started the script there for that member
 */
public record MemberRecoverHost(
    JoiningMember joining,
    HostData data,
    Set<String> there,
    String dnsName,
    Optional<String> release,
    boolean runsEtcd,
    boolean hasJob) {
  public static final String DATA = "/var/lib/etcd";
  public static final String ENVIRONMENT = "/run/etcd/environment";
  static final String SCRIPT = "/usr/local/bin/etcd-member-recover.sh";
  private static final String TEMPLATE =
      "/usr/local/share/openshift-recovery/template/etcd-generate-certs.yaml.template";
  private static final String MANIFEST = "manifest of etcd";

  private static final String LOOK =
      """
      for file in %s %s; do
        [ ! -s "$file" ] || echo "there $file"
      done
      for folder in /etc/kubernetes/manifests %s/assets/backup; do
        [ ! -s "$folder/etcd-member.yaml" ] || echo 'there %s'
      done
      sed -n 's/^ETCD_DNS_NAME=/name /p' %s 2> /dev/null
      echo "release $(cat %1$s /usr/local/bin/openshift-recovery-tools 2> /dev/null \\
        | grep -oE 'v3[.][0-9]+[.][0-9]+' | head -n 1)"
      """
          .formatted(SCRIPT, TEMPLATE, OpenShift41Facts.HOME, MANIFEST, ENVIRONMENT);

  /** Copies the set. */
  public MemberRecoverHost {
    there = Set.copyOf(there);
  }

  public static MemberRecoverHost of(JoiningMember joining) {
    RemoteHost host = joining.host();
    List<String> seen =
        runScript(host, "the check of what etcd-member-recover.sh needs", LOOK)
            .out()
            .lines()
            .toList();
    return new MemberRecoverHost(
        joining,
        HostData.on(host, DATA),
        Set.copyOf(after("there ", seen)),
        after("name ", seen).stream().findFirst().orElse(""),
        after("release ", seen).stream().filter(text -> !text.isEmpty()).findFirst(),
        MemberRecoverScripts.runsEtcd(host),
        new MemberRecoverJob(host, joining.name()).exists());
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
    for (String needed : List.of(SCRIPT, TEMPLATE, MANIFEST)) {
      if (!there.contains(needed)) {
        refusals.add(
            new Refusal(
                Code.TOOL_MISSING,
                "%s has no %s.".formatted(joining.host().name(), needed),
                "Make sure that the host is a master of OpenShift 4.1."));
      }
    }
    if (verdict() instanceof HostDataRules.Verdict.Refused refused) {
      refusals.add(refused.why());
    }
    if (!dnsName.isEmpty() && !dnsName.equals(Urls.host(joining.peerUrl()))) {
      refusals.add(
          new Refusal(
              Code.NAME_RESOLUTION,
              "etcd on %s has the DNS name %s, but the peer URL is %s."
                  .formatted(joining.host().name(), dnsName, joining.peerUrl()),
              "Correct the DNS records, or the peer URL: the script always uses the host's own DNS name."));
    }
    return refusals;
  }

  /** Whose data has to go before; the script would remove it for good. */
  public Optional<String> leftover() {
    boolean goesOn = joining.stage() == Stage.UNSTARTED && hasJob;
    return starts() && !goesOn && verdict() instanceof HostDataRules.Verdict.Old old
        ? Optional.of(old.whose())
        : Optional.empty();
  }

  /** An etcd that a run of the script has started may run still, if it could not be ended. */
  private HostDataRules.Verdict verdict() {
    return new HostDataRules(joining, data, runsEtcd && !hasJob).verdict();
  }
}
