package io.clusterrecovery.site.internal.discovery;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.SystemdEtcd;
import io.clusterrecovery.site.PlatformType;
import io.clusterrecovery.site.SitePlatform;
import io.clusterrecovery.site.SiteSection;
import java.util.List;

/** Masters whose etcd is a unit of systemd. */
public final class SystemdType implements PlatformType {
  private static final String UNIT = "etcd";

  /** The units on a host that cache etcd's content, the API server first. */
  private static final String USERS =
      "units=$(systemctl list-unit-files --type=service --no-legend --plain) && printf '%s\\n' \"$units\""
          + " | grep -oE '^(kube|k8s)[a-z0-9-]*(apiserver|controller-manager|scheduler)' | sort";

  @Override
  public String name() {
    return "systemd";
  }

  @Override
  public List<String> settings() {
    return List.of("unit", "restarting", "etcdutl");
  }

  @Override
  public SitePlatform onSite(SiteSection settings, Master survivor) {
    return SitePlatform.of(method(settings));
  }

  @Override
  public RestoreMethod method() {
    return SystemdEtcd.unit(UNIT);
  }

  @Override
  public SystemdEtcd method(SiteSection settings) {
    SystemdEtcd etcd =
        SystemdEtcd.unit(settings.optional("unit").orElse(UNIT))
            .restarting(settings.texts("restarting").toArray(String[]::new));
    return settings.path("etcdutl").map(etcd::tools).orElse(etcd);
  }

  @Override
  public boolean runsOn(RemoteHost host) {
    return HostConditions.holds(
        host,
        "command -v systemctl > /dev/null || exit 1; systemctl cat "
            + UNIT
            + ".service > /dev/null 2>&1");
  }

  @Override
  public List<String> describe(RemoteHost host) {
    String units = runScript(host, "listing the units", USERS).text();
    return List.of(
        "  unit: " + UNIT,
        "  # These units cache etcd's content, and are restarted after a restore.",
        "  restarting: [%s]".formatted(String.join(", ", units.lines().toList())));
  }

  @Override
  public boolean allowsExternalEtcd() {
    return true;
  }

  @Override
  public boolean impliesApiServer(SiteSection settings) {
    return !settings.texts("restarting").isEmpty();
  }

  @Override
  public boolean namesMembersFreely() {
    return true;
  }

  @Override
  public String toString() {
    return name();
  }
}
