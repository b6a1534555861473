package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.internal.shared.text.LogQuotes;
import io.clusterrecovery.internal.shared.text.ShortList;
import io.clusterrecovery.internal.shared.text.SideBySide;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Whether a request gets the same answer from each API server, and each leader would do the same
 * work.
 *
 * <p>Each of these is a fault:
 *
 * <ul>
 *   <li>Two masters have no public key of a CA in common, or no token audience.
 *   <li>Only some masters' certificates are from the shared CA, or name the service {@code
 *       kubernetes}.
 *   <li>One master uses a token key, an issuer or an encryption key that another does not accept.
 *       Token keys are compared only with {@code openssl} on the hosts.
 *   <li>Masters of the same version differ in etcd's prefix, service and pod ranges, authorization,
 *       admission, privileged pods, enabled APIs, OIDC, bootstrap tokens, request headers,
 *       controllers or leader election.
 * </ul>
 *
 * <p>A rotation, a rolling upgrade and most other flags that differ only give a note. Policy files,
 * and other flags that name a file or a host, are not compared.
 */
record AgreementRules(List<MasterValues> masters, Differences found) {
  /** A setting on which the masters must agree, with its default from the component's reference. */
  private record Agreed(Component component, String flag, String usual) {}

  private static final List<Agreed> AGREED =
      List.of(
          new Agreed(Component.API_SERVER, "etcd-prefix", "/registry"),
          new Agreed(Component.API_SERVER, "service-cluster-ip-range", ""),
          new Agreed(Component.API_SERVER, "service-node-port-range", "30000-32767"),
          new Agreed(Component.API_SERVER, "authorization-mode", ""),
          new Agreed(Component.API_SERVER, "enable-bootstrap-token-auth", "false"),
          new Agreed(Component.API_SERVER, "allow-privileged", "false"),
          new Agreed(Component.API_SERVER, "enable-admission-plugins", ""),
          new Agreed(Component.API_SERVER, "disable-admission-plugins", ""),
          new Agreed(Component.API_SERVER, "runtime-config", ""),
          new Agreed(Component.API_SERVER, "oidc-issuer-url", ""),
          new Agreed(Component.API_SERVER, "oidc-client-id", ""),
          new Agreed(Component.API_SERVER, "requestheader-allowed-names", ""),
          new Agreed(Component.API_SERVER, "requestheader-username-headers", ""),
          new Agreed(Component.API_SERVER, "requestheader-group-headers", ""),
          new Agreed(Component.CONTROLLER_MANAGER, "controllers", "*"),
          new Agreed(Component.CONTROLLER_MANAGER, "cluster-cidr", ""),
          new Agreed(Component.CONTROLLER_MANAGER, "use-service-account-credentials", "false"),
          new Agreed(Component.CONTROLLER_MANAGER, "leader-elect", "true"),
          new Agreed(
              Component.CONTROLLER_MANAGER,
              "leader-elect-resource-name",
              "kube-controller-manager"),
          new Agreed(
              Component.CONTROLLER_MANAGER, "leader-elect-resource-namespace", "kube-system"),
          new Agreed(Component.SCHEDULER, "leader-elect", "true"),
          new Agreed(Component.SCHEDULER, "leader-elect-resource-name", "kube-scheduler"),
          new Agreed(Component.SCHEDULER, "leader-elect-resource-namespace", "kube-system"));

  /**
   * The flags that name a host or a file, that only concern the log, or that {@link TrustRules}
   * compares.
   */
  private static final Pattern OF_ONE_HOST =
      Pattern.compile(
          "v|master|service-account-issuer|api-audiences|.*(address|servers|overrides|hostname|file|config|certificate|key|dir|path)");

  void compare() {
    boolean upgrading = masters.stream().map(MasterValues::build).distinct().count() > 1;
    if (upgrading) {
      found
          .notes()
          .add("The masters run different versions or revisions, as in a rolling upgrade.");
    }
    AGREED.forEach(setting -> compare(setting, upgrading));
    if (!upgrading) {
      AGREED.stream().map(Agreed::component).distinct().forEach(this::noteOtherFlags);
    }
    masters.forEach(master ->
        master
            .deadAddress()
            .ifPresent(address ->
                found.addFault(
                    master.host(),
                    "kube-apiserver's --advertise-address is %s. That is not the host's, and does not answer. The service 'kubernetes' sends pods there."
                        .formatted(address),
                    "Set --advertise-address to the host's address.")));
  }

  private List<MasterValues> running(Component component) {
    return masters.stream().filter(master -> master.runs(component)).toList();
  }

  private void compare(Agreed setting, boolean upgrading) {
    SideBySide shown =
        Differences.show(
            running(setting.component()),
            master ->
                master.values(setting.component(), setting.flag()).stream()
                    .map(value ->
                        value.matches("(?i)true|false") ? value.toLowerCase(Locale.ROOT) : value)
                    .distinct()
                    .sorted()
                    .reduce((one, other) -> one + "," + other)
                    .orElse(setting.usual().isEmpty() ? "not set" : setting.usual()));
    if (!shown.differs()) {
      return;
    }
    String evidence =
        "%s's --%s differs between the masters. %s."
            .formatted(setting.component().program(), setting.flag(), shown);
    if (upgrading) {
      found.notes().add(evidence);
    } else {
      found.addFault(
          shown.oddHost(),
          evidence,
          "Give --%s the same value on all masters.".formatted(setting.flag()));
    }
  }

  /** Shows no values, since an unknown flag may have a secret. */
  private void noteOtherFlags(Component component) {
    List<Map<String, String>> flags =
        masters.stream()
            .flatMap(master -> Stream.ofNullable(master.settings().get(component)))
            .map(own -> own.invocation().flags())
            .toList();
    List<String> differing =
        flags.stream()
            .flatMap(own -> own.keySet().stream())
            .distinct()
            .sorted()
            .filter(flag ->
                !OF_ONE_HOST.matcher(flag).matches()
                    && AGREED.stream()
                        .noneMatch(one -> one.component() == component && one.flag().equals(flag)))
            .filter(flag ->
                flags.stream().map(own -> own.getOrDefault(flag, "")).distinct().count() > 1)
            .map("--"::concat)
            .toList();
    if (!differing.isEmpty()) {
      found
          .notes()
          .add(
              "%s's flags differ between the masters: %s."
                  .formatted(component.program(), LogQuotes.clean(ShortList.of(differing, 5))));
    }
  }
}
