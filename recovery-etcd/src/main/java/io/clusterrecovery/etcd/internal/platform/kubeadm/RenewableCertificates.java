package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.status.CertificateDates;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import io.clusterrecovery.internal.shared.net.CertificateTexts;
import io.clusterrecovery.internal.shared.net.Certificates;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the certificates of a host that an authority with its key on that host has signed. Names
 * and files are those of cmd/kubeadm/app/phases/certs/certlist.go.
 */
final class RenewableCertificates {
  private static final String FACTS =
      ToolFolders.IN_PATH + HostScripts.load(RenewableCertificates.class, "renewal-facts.sh");
  private static final String KUBELET = "kubelet";

  private record Place(String name, String path, String authority) {}

  private RenewableCertificates() {}

  /**
   * {@return the certificates}
   *
   * @param runsEtcd whether the host has etcd's static pod
   */
  static List<RenewableCertificate> read(RemoteHost host, String pki, boolean runsEtcd) {
    HostAnswers facts =
        new HostAnswers(runScript(host, "asking kubeadm for its version", FACTS, pki).wholeOut());
    List<Place> places =
        places(pki, runsEtcd).stream()
            .filter(place -> facts.all("signs").contains(place.authority()))
            .toList();
    CertificateTexts texts =
        CertificateDates.readTexts(
            host,
            places.stream()
                .flatMap(place -> Stream.of(place.path(), file(pki, place.authority())))
                .toList());
    List<RenewableCertificate> found = new ArrayList<>();
    for (Place place : places) {
      List<X509Certificate> authority = texts.certificates(file(pki, place.authority()));
      texts.certificates(place.path()).stream()
          .limit(1)
          .filter(old -> Certificates.isTrusted(List.of(old), authority))
          .forEach(old ->
              nameOf(place, old)
                  .ifPresent(name ->
                      found.add(
                          RenewableCertificate.of(
                              name, place.path(), old, (int) facts.number("minor")))));
    }
    return found;
  }

  private static Optional<String> nameOf(Place place, X509Certificate old) {
    return !place.name().equals(KUBELET)
        ? Optional.of(place.name())
        : Stream.of(old.getSubjectX500Principal().getName().split(",", -1))
            .filter(part -> part.startsWith("CN=" + RenewableCertificate.NODE))
            .map(part -> part.substring("CN=".length()))
            .findFirst();
  }

  private static List<Place> places(String pki, boolean runsEtcd) {
    List<Place> places = new ArrayList<>();
    for (String name : List.of("apiserver", "apiserver-kubelet-client")) {
      places.add(new Place(name, file(pki, name), "ca"));
    }
    places.add(new Place("front-proxy-client", file(pki, "front-proxy-client"), "front-proxy-ca"));
    places.add(new Place("apiserver-etcd-client", file(pki, "apiserver-etcd-client"), "etcd/ca"));
    if (runsEtcd) {
      for (String name : List.of("server", "peer", "healthcheck-client")) {
        places.add(new Place("etcd-" + name, file(pki, "etcd/" + name), "etcd/ca"));
      }
    }
    for (String name :
        List.of("admin.conf", "super-admin.conf", "controller-manager.conf", "scheduler.conf")) {
      places.add(new Place(name, "/etc/kubernetes/" + name, "ca"));
    }
    places.add(new Place(KUBELET, "/etc/kubernetes/kubelet.conf", "ca"));
    places.add(new Place(KUBELET, "/var/lib/kubelet/pki/kubelet-client-current.pem", "ca"));
    return places;
  }

  private static String file(String pki, String name) {
    return pki + "/" + name + ".crt";
  }
}
