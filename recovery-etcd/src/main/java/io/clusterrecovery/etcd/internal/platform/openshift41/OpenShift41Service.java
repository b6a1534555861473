package io.clusterrecovery.etcd.internal.platform.openshift41;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.internal.host.HostProcess;
import io.clusterrecovery.etcd.internal.platform.FenceRecord;
import io.clusterrecovery.etcd.internal.platform.staticpod.KubeletState;
import io.clusterrecovery.etcd.internal.setup.EtcdInstance;
import io.clusterrecovery.etcd.internal.setup.Invocation;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.ServiceState;
import io.clusterrecovery.internal.shared.host.HostAddresses;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * etcd as the static pod of OpenShift 4.1. Paths and ports are those of
 * etc-kubernetes-manifests-etcd-member.yaml in github.com/openshift/machine-config-operator,
 * release-4.1.
 */
public record OpenShift41Service() implements EtcdService {
  private static final String IDENTITY =
      HostAddresses.FUNCTION
          + ReleaseScripts.LOOK
          + HostScripts.load(OpenShift41Service.class, "member-identity.sh");
  private static final String CERTIFICATE_FOLDER =
      "/etc/kubernetes/static-pod-resources/etcd-member/";

  /** Step 3 of the runbook points the lost masters' records, such as etcd-1, to the new ones. */
  @Override
  public boolean reusesNames() {
    return true;
  }

  /** A host without a name in DNS has no settings. The name of a pod that is gone is unknown. */
  @Override
  public Map<String, String> settings(RemoteHost host) {
    HostAnswers seen = readIdentity(host);
    String dns = seen.text("ETCD_DNS_NAME");
    if (dns.isEmpty()) {
      return Map.of();
    }
    String server = CERTIFICATE_FOLDER + "system:etcd-server:" + dns;
    String peer = CERTIFICATE_FOLDER + "system:etcd-peer:" + dns;
    Map<String, String> settings =
        new HashMap<>(
            Map.of(
                "initial-advertise-peer-urls", "https://" + dns + ":2380",
                "advertise-client-urls", "https://" + seen.text("ETCD_IPV4_ADDRESS") + ":2379",
                "trusted-ca-file", CERTIFICATE_FOLDER + "ca.crt",
                "cert-file", server + ".crt",
                "key-file", server + ".key",
                "peer-trusted-ca-file", CERTIFICATE_FOLDER + "ca.crt",
                "peer-cert-file", peer + ".crt",
                "peer-key-file", peer + ".key"));
    if (seen.is("new")) {
      // The signer has yet to issue them.
      settings.keySet().removeIf(key -> key.endsWith("-file"));
    }
    if (!seen.text("pod").isEmpty()) {
      settings.put("name", seen.text("pod"));
    }
    return Collections.unmodifiableMap(settings);
  }

  @Override
  public ServiceState state(RemoteHost host) {
    KubeletState kubelet = KubeletState.of(host, "openshift-etcd");
    Optional<Long> process =
        HostProcess.on(host).stream()
            .filter(one -> one.inHostNetwork() && EtcdInstance.isEtcd(Invocation.of(one)))
            .map(HostProcess::pid)
            .findFirst();
    HostAnswers seen = readIdentity(host);
    List<Cause> causes = new ArrayList<>();
    new ReleaseScripts(seen).findStrayBlock(host.name()).ifPresent(causes::add);
    ServiceState.Supervision supervision;
    if (seen.is("new")) {
      supervision = ServiceState.Supervision.NOT_INSTALLED;
    } else if (seen.is("manifest")) {
      supervision = kubelet.supervision();
    } else if (fencedBy(host).isPresent()) {
      supervision = ServiceState.Supervision.FENCED;
    } else {
      supervision = ServiceState.Supervision.STOPPED;
      causes.add(missingManifest(host));
    }
    return new ServiceState(
        supervision,
        "",
        kubelet.restarts(),
        kubelet.log(),
        kubelet.controls(process, "in /var/log/containers/etcd-member-*", "/usr/bin/etcdctl"),
        causes);
  }

  private static Cause missingManifest(RemoteHost host) {
    return new Cause(
        Cause.Kind.LEFTOVER,
        host.name(),
        "%s/%s is missing.".formatted(OpenShift41Facts.MANIFESTS, OpenShift41Facts.ETCD_MANIFEST),
        "If a restore has stopped halfway, run it again. Otherwise put the manifest back: the recovery scripts move it to %s/manifests-stopped."
            .formatted(OpenShift41Facts.ASSETS),
        List.of());
  }

  private static HostAnswers readIdentity(RemoteHost host) {
    return new HostAnswers(runScript(host, "reading the identity of etcd's pod", IDENTITY).out());
  }

  @Override
  public Optional<String> fencedBy(RemoteHost host) {
    return FenceRecord.runFolder(host);
  }

  @Override
  public boolean startsFencedSurvivor() {
    return false;
  }

  @Override
  public List<String> kubernetesCertificates(RemoteHost host) {
    return List.of();
  }

  @Override
  public boolean restoresOnlySnapshots() {
    return true;
  }
}
