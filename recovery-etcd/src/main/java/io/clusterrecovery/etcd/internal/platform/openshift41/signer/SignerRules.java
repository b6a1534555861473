package io.clusterrecovery.etcd.internal.platform.openshift41.signer;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.SignerPods;
import io.clusterrecovery.etcd.internal.platform.openshift41.OcLogin;
import io.clusterrecovery.etcd.internal.platform.openshift41.SignerSettings;
import io.clusterrecovery.internal.shared.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Whether a signer may be run, and what is to be changed for it: pure functions of what was seen. A
 * pod that an earlier run has left is deleted and made anew, since nobody knows how much of its
 * life is left.
 */
record SignerRules(SignerSettings settings, SignerObservation look) {
  private static final String POD = "openshift-config/etcd-signer";

  /** A pod that an earlier run, or this one before it was interrupted, has left. */
  Optional<SignerPods.Pod> left() {
    return look.pod().filter(pod -> pod.run().isPresent());
  }

  /** Why none may be run. */
  List<Refusal> refusals() {
    List<Refusal> refusals = new ArrayList<>();
    foreign().ifPresent(refusals::add);
    for (String needed :
        List.of("oc", "ss", SignerObservation.SCRIPT_FILE, settings.registryConfig())) {
      if (!look.there().contains(needed)) {
        refusals.add(
            new Refusal(
                Code.TOOL_MISSING,
                "%s has no %s.".formatted(labelOf(settings.host()), needed),
                "Make sure that the host is a master of OpenShift 4.1. If the file has another path there, give that path."));
      }
    }
    if (look.kubeconfigs().isEmpty() && settings.login().isEmpty()) {
      refusals.add(
          new Refusal(
              Code.API_ACCESS_DENIED,
              "'oc' on %s has no login: the host has none of the kubeconfigs %s."
                  .formatted(labelOf(settings.host()), String.join(", ", settings.kubeconfigs())),
              "Log in there as a cluster-admin: '%s'. That needs the API: without quorum, restore first, and add the masters later. Or name a kubeconfig with %s."
                  .formatted(OcLogin.command(settings.kubeconfigs()), Setting.SIGNER_LOGIN)));
    }
    return refusals;
  }

  private Optional<Refusal> foreign() {
    Optional<SignerPods.Pod> pod = look.pod();
    if (pod.isPresent() && left().isEmpty()) {
      return Optional.of(
          notOurs("The pod %s exists, but this SDK did not create it.".formatted(POD)));
    }
    boolean explained =
        left().filter(ours -> ours.host().equals(settings.hostname())).isPresent()
            || !look.silence().isEmpty();
    return look.listens() && !explained
        ? Optional.of(
            notOurs(
                "Something listens on port %s of %s, but it is not a signer that this SDK started."
                    .formatted(SignerSettings.PORT, labelOf(settings.host()))))
        : Optional.empty();
  }

  private static Refusal notOurs(String found) {
    return new Refusal(
        Code.SIGNER_NOT_OURS,
        found,
        "Find out who signs certificates of etcd there. If nobody needs that signer, delete it, then run the step again.");
  }

  static Change removal(SignerPods.Pod pod) {
    return Change.of(
            "signer/remove-left",
            "delete the pod that run %s has left".formatted(pod.run().orElse("")),
            POD,
            pod.state(),
            "deleted, port " + SignerSettings.PORT + " closed")
        .withoutUndo();
  }

  static Change start(SignerSettings settings) {
    return Change.of(
        "signer/start",
        "run the signer of etcd's certificates",
        settings.host().name(),
        "nothing on port " + SignerSettings.PORT,
        "signs every request, for %s min at most".formatted(settings.life().toMinutes()));
  }

  static Change stop() {
    return Change.of(
            "signer/stop",
            "delete the signer's pod",
            POD,
            "signs every request",
            "deleted, port " + SignerSettings.PORT + " closed")
        .withoutUndo();
  }
}
