package io.clusterrecovery.site.internal.sitefile;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdSetup;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.site.PlatformType;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The etcd settings of a master's API server, and the place of a kubeconfig. Read from manifests,
 * units and processes, so the API server need not run.
 *
 * @param found what was found, by name
 * @param hasUsualCertificate whether the platform knows where etcd's client certificate is
 */
public record MasterObservation(Map<String, String> found, boolean hasUsualCertificate) {
  private static final String KUBECONFIG =
      HostScripts.load(MasterObservation.class, "find-kubeconfig.sh");

  public MasterObservation {
    found = Map.copyOf(found);
  }

  /** Looks at a master. */
  public static MasterObservation at(RemoteHost host, PlatformType platform, EtcdSetup setup) {
    Map<String, String> found = new HashMap<>(setup.apiServer().orElse(Map.of()));
    found.keySet().retainAll(Set.of("etcd-cafile", "etcd-certfile", "etcd-keyfile", "secure-port"));
    // A pod can have paths that its host does not have.
    if (setup.tls().isEmpty() || !found.values().containsAll(setup.tls())) {
      found.keySet().retainAll(Set.of("secure-port"));
    }
    runScript(host, "looking for a kubeconfig", KUBECONFIG, platform.kubeconfig())
        .wholeOut()
        .lines()
        .forEach(path -> found.put("kubeconfig", path));

    return new MasterObservation(found, platform.certificate(host).isPresent());
  }

  /** {@return this look, with that kubeconfig unless it has found one} */
  public MasterObservation orKubeconfig(String path) {
    Map<String, String> all = new HashMap<>(found);
    all.putIfAbsent("kubeconfig", path);
    return new MasterObservation(all, hasUsualCertificate);
  }

  public Optional<String> get(String name) {
    return Optional.ofNullable(found.get(name));
  }
}
