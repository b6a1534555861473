package io.clusterrecovery.k8s.internal.access;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.kubernetes.client.util.KubeConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Chooses a context of a kubeconfig. */
final class Contexts {
  private Contexts() {}

  /**
   * Sets it.
   *
   * @throws RefusedException if it isn't there, or names a cluster or user that isn't
   */
  static void choose(KubeConfig config, Optional<String> wanted, String where) {
    List<String> there = names(config.getContexts());
    String name =
        wanted.orElseGet(() -> Optional.ofNullable(config.getCurrentContext()).orElse(""));
    if (name.isEmpty()) {
      throw unknown(
          "No current context is set in " + where + ". Contexts in this kubeconfig", there);
    }
    if (!there.contains(name)) {
      throw unknown(
          "There is no context " + name + " in " + where + ". Contexts in this kubeconfig", there);
    }
    requireComplete(config, name, where);
    config.setContext(name);
  }

  /** {@return the fields of the cluster or of the user in the chosen context} */
  static KubeFields chosen(KubeConfig config, String part, List<Object> entries) {
    Map<?, ?> context = named(config.getContexts(), config.getCurrentContext());
    String name = KubeFields.of(context.get("context")).text(part);
    return KubeFields.of(named(entries, name).get(part));
  }

  /** The library takes what is missing for an API at localhost, without credentials. */
  private static void requireComplete(KubeConfig config, String name, String where) {
    KubeFields context = KubeFields.of(named(config.getContexts(), name).get("context"));
    requireNamed(context, "cluster", config.getClusters(), name, where);
    requireNamed(context, "user", config.getUsers(), name, where);
  }

  private static void requireNamed(
      KubeFields context, String part, List<Object> there, String name, String where) {
    String wanted = context.text(part);
    if (!names(there).contains(wanted)) {
      String problem =
          wanted.isEmpty()
              ? "names no " + part
              : "names the %s '%s', which does not exist".formatted(part, wanted);
      String found = "The context %s in %s %s. Entries in this kubeconfig";
      throw unknown(found.formatted(name, where, problem), names(there));
    }
  }

  private static Map<?, ?> named(List<Object> entries, String name) {
    return entries.stream()
        .map(each -> (Map<?, ?>) each)
        .filter(each -> name.equals(String.valueOf(each.get("name"))))
        .findFirst()
        .orElseThrow();
  }

  private static List<String> names(List<Object> entries) {
    return entries.stream().map(each -> String.valueOf(((Map<?, ?>) each).get("name"))).toList();
  }

  private static RefusedException unknown(String found, List<String> there) {
    String names = there.isEmpty() ? "none" : String.join(", ", there);
    return refused(
        Code.CONTEXT_UNKNOWN,
        found + ": " + names + ".",
        "Use one of these names, or correct the kubeconfig.");
  }
}
