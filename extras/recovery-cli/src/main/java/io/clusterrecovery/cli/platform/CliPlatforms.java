package io.clusterrecovery.cli.platform;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterReader;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** The platforms that {@code recover} knows by the older interface. */
@SuppressWarnings("deprecation")
public final class CliPlatforms {
  private static final List<CliPlatform> ALL =
      ServiceLoader.load(CliPlatform.class).stream().map(ServiceLoader.Provider::get).toList();

  private CliPlatforms() {}

  /**
   * {@return a reader of descriptions that also knows the platforms that others have added here}
   */
  public static ClusterReader reader() {
    ClusterReader reader = ClusterDescription.reader();
    ALL.stream()
        .filter(platform -> !(platform instanceof BuiltInCli))
        .map(CliPlatformType::new)
        .forEach(reader::platform);
    return reader;
  }

  /** {@return their names} */
  public static List<String> names() {
    return ALL.stream().map(CliPlatform::name).toList();
  }

  /** {@return the platform of that name} */
  public static Optional<CliPlatform> find(String name) {
    return ALL.stream().filter(platform -> platform.name().equals(name)).findFirst();
  }

  /** {@return the platform that a master runs} Changes nothing. */
  public static Optional<CliPlatform> on(RemoteHost master) {
    return ALL.stream().filter(platform -> platform.runsOn(master)).findFirst();
  }
}
