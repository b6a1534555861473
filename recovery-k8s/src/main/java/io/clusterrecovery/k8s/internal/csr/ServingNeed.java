package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import io.clusterrecovery.k8s.internal.nodes.KubeletSetting;
import java.time.Duration;

/**
 * Whether a request for a node's serving certificate is awaited. By default kubelets sign that
 * certificate themselves, and RKE2 and k3s hand it out: then no request ever comes.
 *
 * @param why how that is known, as the end of a sentence
 */
record ServingNeed(Answer answer, String why) {
  /** Kubernetes deletes a pending request only after a day, and the kubelet then asks again. */
  static final ServingNeed SETTLED =
      new ServingNeed(Answer.NOT_AWAITED, "the node has joined, and no request of it is left");

  enum Answer {
    AWAITED,
    NOT_AWAITED,
    /** Nothing tells. */
    UNKNOWN
  }

  /** Decides by the sign that says most of this very node. */
  static ServingNeed of(ServingSigns signs) {
    if (signs.wanted()) {
      return new ServingNeed(Answer.AWAITED, "%s is set".formatted(Setting.AWAIT_SERVING));
    }
    if (signs.requested()) {
      return new ServingNeed(Answer.AWAITED, "its kubelet has made one");
    }
    if (signs.onHost().isPresent()) {
      return bySetting(signs.onHost().get(), "its kubelet");
    }
    if (signs.ofOther().isPresent()) {
      KubeletSetting other = signs.ofOther().get();
      return bySetting(other.asksForServing(), "the kubelet of " + other.node());
    }
    return signs
        .issuedToOther()
        .map(node -> new ServingNeed(Answer.AWAITED, "the kubelet of " + node + " has made one"))
        .orElseGet(
            () -> new ServingNeed(Answer.UNKNOWN, "no kubelet's configuration could be read"));
  }

  /** {@return what that means for those nodes, for the reader of a plan} */
  String sentence(String nodes, Duration patience) {
    return switch (answer) {
      case AWAITED -> "Serving certificate requests of %s are awaited: %s.".formatted(nodes, why);
      case NOT_AWAITED ->
          "No serving certificate requests of %s are awaited: %s.".formatted(nodes, why);
      case UNKNOWN ->
          "Serving certificate requests of %s are awaited for %s only: %s. If they take longer, %s."
              .formatted(nodes, PrintableText.seconds(patience), why, Setting.SET_AWAIT_SERVING);
    };
  }

  private static ServingNeed bySetting(boolean asks, String whose) {
    return new ServingNeed(
        asks ? Answer.AWAITED : Answer.NOT_AWAITED,
        whose + " has serverTLSBootstrap " + (asks ? "on" : "off"));
  }
}
