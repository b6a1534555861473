package io.clusterrecovery.internal.shared.host;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The programs that the SDK's scripts run on hosts. A script that lacks one often just finds
 * nothing, so plans check this list before they trust what they see. {@code HostProgramsTest} keeps
 * the list true to the scripts and to the manual.
 */
public final class HostPrograms {
  /** Every host needs these. */
  public static final List<String> REQUIRED =
      words(
          "awk base64 basename bash cat chmod chown cp cut date dd df dirname du echo env find flock getent grep head ln ls mkdir mktemp mv readlink rm rmdir sed sh sha256sum sleep sort stat sync tail test timeout tr true uname wc xargs");

  /** A host that runs systemd needs these too. */
  public static final List<String> WITH_SYSTEMD = words("journalctl systemctl");

  /** These belong to one platform or operation; its plan checks those that may be missing there. */
  public static final List<String> OF_PLATFORMS =
      words("crictl dig etcd kubeadm oc openssl pgrep podman");

  /** Scripts use these where they are, and work without them. */
  public static final List<String> OPTIONAL =
      words(
          "busctl chcon cmp ctr curl docker getconf gzip id ip ip6tables iptables kubectl nft ps setpriv setsid ss systemd-run unshare zstd");

  /** Prints what {@link #refusal(String, String)} reads. Its arguments are {@link #ARGUMENTS}. */
  public static final String SCRIPT = HostScripts.load(HostPrograms.class, "missing-programs.sh");

  /** The two arguments of {@link #SCRIPT}. */
  public static final List<String> ARGUMENTS =
      List.of(String.join(" ", REQUIRED), String.join(" ", WITH_SYSTEMD));

  private static final String MISSING = "missing-program=";

  private HostPrograms() {}

  /** {@return the refusal of a host that lacks required programs} Changes nothing. */
  public static Optional<Refusal> refusal(RemoteHost host) {
    return refusal(
        labelOf(host),
        HostCommands.runChecked(
                host, "looking for required programs", HostScripts.sh(SCRIPT, ARGUMENTS).asRoot())
            .wholeOut());
  }

  /** {@return the refusal, if the output of the script names missing programs} */
  public static Optional<Refusal> refusal(String host, String printed) {
    String missing =
        printed
            .lines()
            .filter(line -> line.startsWith(MISSING))
            .map(line -> line.substring(MISSING.length()))
            .collect(Collectors.joining(", "));
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.TOOL_MISSING,
                "%s lacks programs that the SDK's scripts need: %s.".formatted(host, missing),
                "Install them on that host, in the PATH that sudo gives to root. Then plan again."));
  }

  private static List<String> words(String text) {
    return List.of(text.split(" ", -1));
  }
}
