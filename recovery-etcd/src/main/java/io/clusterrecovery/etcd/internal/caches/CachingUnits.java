package io.clusterrecovery.etcd.internal.caches;

import static io.clusterrecovery.internal.shared.HostCommands.runChecked;

import io.clusterrecovery.Command;
import io.clusterrecovery.RemoteHost;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Units that run a program which caches etcd's content, by their names or command lines: an API
 * server without etcd ends again and again, so that its process may be missed.
 */
public final class CachingUnits {
  private static final Command LIST =
      Command.of("systemctl", "show", "--type=service", "--property=Id,ActiveState,ExecStart", "*");

  private CachingUnits() {}

  public static List<CacheHolder> on(RemoteHost host) {
    return parse(runChecked(host, "listing the units of systemd", LIST).out());
  }

  /** Reads blocks of properties with an empty line between them. */
  static List<CacheHolder> parse(String shown) {
    List<CacheHolder> found = new ArrayList<>();
    for (String block : shown.split("\n\n", -1)) {
      Map<String, String> unit = new LinkedHashMap<>();
      block
          .lines()
          .filter(line -> line.contains("="))
          .forEach(
              line ->
                  unit.putIfAbsent(line.replaceFirst("=.*", ""), line.replaceFirst("^[^=]*=", "")));
      holder(unit).ifPresent(found::add);
    }
    return found;
  }

  private static Optional<CacheHolder> holder(Map<String, String> unit) {
    String state = unit.getOrDefault("ActiveState", "inactive");
    if (state.equals("inactive") || state.equals("failed")) {
      return Optional.empty();
    }
    Supervisor keeper = Supervisor.unit(unit.getOrDefault("Id", ""));
    return CachingProgram.named(keeper.name())
        .or(() -> CachingProgram.of(commandLine(unit.getOrDefault("ExecStart", ""))))
        .map(program -> new CacheHolder(Optional.of(program), keeper));
  }

  /** systemd shows {@code { path=… ; argv[]=WORDS ; ignore_errors=no ; … }}. */
  private static List<String> commandLine(String execStart) {
    String words = execStart.replaceFirst("^.*?argv\\[\\]=", "").replaceFirst(" ; .*$", "");
    return Arrays.asList(words.split(" ", -1));
  }
}
