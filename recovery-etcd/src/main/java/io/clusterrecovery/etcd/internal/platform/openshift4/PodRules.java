package io.clusterrecovery.etcd.internal.platform.openshift4;

import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.Cause.Kind;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.internal.platform.staticpod.KubeletState;
import io.clusterrecovery.etcd.internal.status.CertificateDates;
import io.clusterrecovery.etcd.internal.status.ServiceState;
import io.clusterrecovery.etcd.internal.status.ServiceState.Supervision;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether the kubelet of a master starts etcd, and what keeps it from that: pure functions of what
 * was seen.
 *
 * @param seen what {@code member-state.sh} has printed
 * @param process the id of etcd's process, if it runs
 * @param pod the manifest of etcd that the kubelet has
 * @param certificate the kubelet's client certificate
 */
record PodRules(
    HostAnswers seen,
    Optional<Long> process,
    Optional<OpenShift4Pod> pod,
    KubeletState kubelet,
    CertificateDates certificate) {
  ServiceState state(boolean arbiter) {
    Supervision supervision = supervision();
    List<Cause> causes =
        supervision == Supervision.NOT_INSTALLED
            ? List.of()
            : Stream.of(
                    supervision == Supervision.FENCED ? Optional.<Cause>empty() : manifest(),
                    expired())
                .flatMap(Optional::stream)
                .toList();
    return new ServiceState(
        supervision,
        seen.text("release"),
        kubelet.restarts(),
        kubelet.log(),
        kubelet.controls(process, "in /var/log/pods/openshift-etcd_etcd-*", "/usr/bin/etcdctl"),
        causes,
        arbiter);
  }

  private Supervision supervision() {
    if (seen.is("aside") && kind() != OpenShift4Pod.Kind.USUAL) {
      return Supervision.FENCED;
    }
    if (pod.isEmpty()) {
      return seen.text("newest").isEmpty() ? Supervision.NOT_INSTALLED : Supervision.STOPPED;
    }
    return kubelet.supervision();
  }

  private OpenShift4Pod.Kind kind() {
    return pod.map(OpenShift4Pod::kind).orElse(OpenShift4Pod.Kind.NONE);
  }

  private Optional<Cause> manifest() {
    return switch (kind()) {
      case NONE ->
          Optional.of(
              cause(
                  Kind.LEFTOVER,
                  OpenShift4Files.ETCD_MANIFEST + " is missing.",
                  "Unless somebody is restoring etcd by hand, put the manifest of the newest revision back.",
                  List.of(
                      command("cp", "-n", seen.text("newest"), OpenShift4Files.ETCD_MANIFEST))));
      case RESTORE ->
          Optional.of(
              cause(
                  Kind.LEFTOVER,
                  "etcd has the pod of a recovery script, which must not start a second time.",
                  "Finish the restore as 'Disaster recovery' in OpenShift's documentation says. etcd's operator then replaces the pod.",
                  List.of()));
      case USUAL ->
          pod.filter(usual -> !usual.runsEtcd())
              .map(usual ->
                  cause(
                      Kind.NO_ACCESS,
                      "The kubelet does not run etcd, as in a two-node cluster with fencing.",
                      "Follow OpenShift's documentation of two-node clusters with fencing.",
                      List.of()));
    };
  }

  private Optional<Cause> expired() {
    return certificate.invalid().stream()
        .findFirst()
        .map(span ->
            cause(
                Kind.CERTIFICATE_EXPIRED,
                "The kubelet's certificate %s %s."
                    .formatted(span.path(), certificate.whyInvalid(span).words()),
                "Readmit the nodes whose certificates have expired. This needs a ready API server, checks each request, and loses nothing.",
                List.of()));
  }

  private Cause cause(Kind kind, String evidence, String cure, List<HostCommand> commands) {
    return new Cause(kind, kubelet.host(), evidence, cure, commands);
  }

  private HostCommand command(String... words) {
    return new HostCommand(kubelet.host(), List.of(words));
  }
}
