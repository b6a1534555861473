package io.clusterrecovery.etcd.internal.platform.openshift41.signer;

import static io.clusterrecovery.internal.shared.host.HostAnswers.after;
import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.SignerPods;
import io.clusterrecovery.etcd.internal.host.ListeningPorts;
import io.clusterrecovery.etcd.internal.platform.openshift41.SignerSettings;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The observed state of a signer, and of the host that it is to run on.
 *
 * @param there the programs and files that are needed and are there
 * @param kubeconfigs which of the kubeconfigs that may be used are there
 * @param listens whether something listens on the signer's port there
 * @param pod the pod of that name, if there is one; empty too if the API was not to be asked
 * @param silence why the API could not be asked; empty if it could
 */
record SignerObservation(
    Set<String> there,
    List<String> kubeconfigs,
    boolean listens,
    Optional<SignerPods.Pod> pod,
    String silence) {
  static final String SCRIPT_FILE = "/usr/local/bin/tokenize-signer.sh";

  /** Arguments: the registry configuration, then kubeconfigs. */
  private static final String LOOK =
      """
      for tool in oc ss; do
        command -v "$tool" > /dev/null && echo "there $tool"
      done
      for file in %s "$1"; do
        [ -e "$file" ] && echo "there $file"
      done
      shift
      for file; do
        [ -s "$file" ] && echo "kubeconfig $file"
      done
      ss -ltn
      """
          .formatted(SCRIPT_FILE);

  /** Copies the collections. */
  SignerObservation {
    there = Set.copyOf(there);
    kubeconfigs = List.copyOf(kubeconfigs);
  }

  private static String readHost(SignerSettings settings) {
    List<String> arguments = new ArrayList<>(List.of(settings.registryConfig()));
    arguments.addAll(settings.kubeconfigs());
    return runChecked(
            settings.host(),
            "the check of what the signer needs",
            HostScripts.sh(LOOK, arguments).asRoot())
        .out();
  }

  static SignerObservation withoutApi(SignerSettings settings) {
    return parse(readHost(settings), Optional.empty(), "the API was not asked");
  }

  static SignerObservation at(SignerSettings settings, RunContext run) {
    String printed = readHost(settings);
    try {
      return parse(printed, settings.pods().find(run), "");
    } catch (RecoveryException e) {
      return parse(printed, Optional.empty(), e.found());
    }
  }

  static SignerObservation parse(String printed, Optional<SignerPods.Pod> pod, String silence) {
    return new SignerObservation(
        after("there ", printed.lines().toList()).stream().collect(Collectors.toSet()),
        after("kubeconfig ", printed.lines().toList()),
        ListeningPorts.parse(printed).has(SignerSettings.PORT),
        pod,
        silence);
  }
}
