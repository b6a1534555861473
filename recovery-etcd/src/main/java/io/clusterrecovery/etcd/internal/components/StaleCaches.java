package io.clusterrecovery.etcd.internal.components;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Link;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.HostCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The cure for API servers whose caches do not follow etcd. A pure function. */
public final class StaleCaches {
  private StaleCaches() {}

  /**
   * {@return a cause for each such server} Any master's clients may have read from it. They restart
   * after all API servers, or they could read the stale cache again.
   *
   * @param surveys by the names of their hosts
   */
  public static List<Cause> causes(List<Link> links, Map<String, HostSurvey> surveys) {
    List<Link> stale = links.stream().filter(StaleCaches::isStale).toList();
    List<HostCommand> commands = new ArrayList<>();
    stale.forEach(link ->
        commands.addAll(
            restart(link.host(), requireNonNull(surveys.get(link.host())), Component.API_SERVER)));
    new TreeMap<>(surveys)
        .forEach((host, survey) ->
            commands.addAll(
                restart(
                    host,
                    survey,
                    Component.CONTROLLER_MANAGER,
                    Component.SCHEDULER,
                    Component.KUBELET)));
    return stale.stream()
        .map(link ->
            new Cause(
                Cause.Kind.STALE_CACHE,
                link.host(),
                String.join(" ", link.evidence()),
                "Restart the API server, then the masters' controllers, schedulers and kubelets. This loses nothing. Afterwards, restart the workers' kubelets, kube-proxy, and other controllers that watch the API.",
                commands))
        .toList();
  }

  public static boolean isStale(Link link) {
    return link.part() == Link.Part.API_SERVER && link.state() == Link.State.STALLED;
  }

  private static List<HostCommand> restart(
      String host, HostSurvey survey, Component... components) {
    return Stream.of(components)
        .map(survey::of)
        .filter(Installation::runs)
        .map(Installation::restart)
        .filter(words -> !words.isEmpty())
        .map(words -> new HostCommand(host, words))
        .toList();
  }
}
