package io.clusterrecovery.etcd.internal.platform.openshift41;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The download of etcd's tools that the recovery scripts begin with. */
public final class EtcdDownload {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String URL =
      "https://storage.googleapis.com/etcd/%s/etcd-%s-linux-amd64.tar.gz";

  /** Standard input: the proxy's variables. Argument: URL. */
  private static final String ASK =
      """
      eval "$(cat)"
      exec curl -s -f -L -I -o /dev/null --max-time 60 "$1"
      """;

  private EtcdDownload() {}

  /**
   * {@return why the host cannot download them, if it cannot} The scripts go on without, and notice
   * when the data is removed.
   *
   * @param release whose tools they download; without, nothing is asked
   */
  public static List<Refusal> refusals(
      RemoteHost host, Optional<String> release, OpenShift41Proxy proxy) {
    if (release.isEmpty()) {
      return List.of();
    }
    String url = URL.formatted(release.get(), release.get());
    CommandResult asked =
        HostCommands.ask(
            host,
            "asking for " + url,
            HostScripts.sh(ASK, url).asRoot().stdin(proxy.assignments()).limit(LIMIT));
    if (asked.succeeded()) {
      return List.of();
    }
    return List.of(
        new Refusal(
            Code.DOWNLOAD_UNREACHABLE,
            "%s cannot download %s, but the recovery script needs that file: curl ended with exit status %s (%s)."
                .formatted(labelOf(host), url, asked.exitStatus(), proxy),
            "%s, or allow the host to connect to that address.".formatted(Setting.CORRECT_PROXY)));
  }
}
