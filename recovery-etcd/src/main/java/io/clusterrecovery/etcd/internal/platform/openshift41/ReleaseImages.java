package io.clusterrecovery.etcd.internal.platform.openshift41;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Where the images of the cluster's release are that make and sign etcd's certificates.
 *
 * @param signer {@code kube-etcd-signer-server}
 * @param environment {@code machine-config-operator}, or {@code setup-etcd-environment} where the
 *     script names that, as on 4.1
 * @param agent {@code kube-client-agent}
 */
public record ReleaseImages(String signer, String environment, String agent) {
  private static final List<String> NAMES =
      List.of("kube-etcd-signer-server", "machine-config-operator", "kube-client-agent");

  /**
   * Arguments: registry configuration, user, authority, three images, kubeconfigs. The first that
   * is there is used; without any, one is made by a login, by the password in standard input, and
   * gone at the end.
   */
  private static final String SCRIPT =
      """
      registry=$1 user=$2 authority=$3 images="$4 $5 $6"
      shift 6
      for file; do
        [ ! -s "$file" ] || { export KUBECONFIG="$file"; break; }
      done
      if [ -z "${KUBECONFIG:-}" ]; then
        umask 077
        folder=$(mktemp -d /run/cluster-recovery-oc.XXXXXX) || exit 1
        trap 'oc logout > /dev/null 2>&1; rm -rf -- "$folder"' EXIT
        export KUBECONFIG="$folder/kubeconfig"
        oc login https://localhost:6443 --username="$user" \\
          --certificate-authority="$authority" > /dev/null || exit 1
      fi
      for image in $images; do
        tag=$image
        if [ "$tag" = machine-config-operator ] \\
          && grep -qs 'image-for setup-etcd-environment' /usr/local/bin/etcd-member-recover.sh; then
          tag=setup-etcd-environment
        fi
        spec=$(oc adm release info --image-for "$tag" --registry-config="$registry" < /dev/null) \\
          || exit 1
        echo "$image $spec"
      done
      """;

  /**
   * Asks on a host for them; changes nothing.
   *
   * @param kubeconfigs those that may be there, which are preferred to a login
   */
  static ReleaseImages of(
      RemoteHost host, String registry, List<String> kubeconfigs, Optional<OcLogin> login) {
    List<String> arguments = new ArrayList<>(List.of(registry));
    arguments.add(login.map(OcLogin::user).orElse(""));
    arguments.add(login.map(OcLogin::authority).orElse(""));
    arguments.addAll(NAMES);
    arguments.addAll(kubeconfigs);
    Command command = HostScripts.sh(SCRIPT, arguments).asRoot();
    CommandResult result =
        HostCommands.ask(
            host,
            "reading the release's images",
            login.map(known -> command.stdin(known.password())).orElse(command));
    return parse(result.wholeOut())
        .filter(images -> result.succeeded())
        .orElseThrow(() -> refused(host, result, kubeconfigs));
  }

  /** Reads lines of a name and a pull spec; empty if one is missing or none. */
  public static Optional<ReleaseImages> parse(String printed) {
    Map<String, String> specs = new HashMap<>();
    for (String line : printed.lines().toList()) {
      String[] words = line.strip().split("\\s+", -1);
      if (words.length == 2) {
        specs.put(words[0], words[1]);
      }
    }
    return specs.keySet().containsAll(NAMES)
        ? Optional.of(
            new ReleaseImages(
                specs.getOrDefault(NAMES.get(0), ""),
                specs.getOrDefault(NAMES.get(1), ""),
                specs.getOrDefault(NAMES.get(2), "")))
        : Optional.empty();
  }

  /** {@return them, such that {@link #parse} reads them} */
  String lines() {
    return "%s %s\n%s %s\n%s %s\n"
        .formatted(NAMES.get(0), signer, NAMES.get(1), environment, NAMES.get(2), agent);
  }

  private static RefusedException refused(
      RemoteHost host, CommandResult result, List<String> kubeconfigs) {
    return Refusals.refused(
        Code.COMMAND_FAILED,
        "On %s, 'oc adm release info' did not list the images of the release: %s."
            .formatted(labelOf(host), result.summary()),
        "Check that the API and the registry answer on that host. If the login has expired, log in there as a cluster-admin: '%s'."
            .formatted(OcLogin.command(kubeconfigs)));
  }
}
