package io.clusterrecovery.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.drill.outages.Outage;
import io.clusterrecovery.drill.outages.OutageDrill;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The platforms of the drill: those that {@code platforms.txt} lists. */
public final class DrillPlatforms {
  private static final String LIST = "platforms.txt";
  private static final List<ListedPlatform> ALL = read();

  private DrillPlatforms() {}

  /** {@return all of them, the default first} */
  static List<ListedPlatform> all() {
    return ALL;
  }

  /** {@return the outages of all of them} */
  public static List<Outage> outages() {
    return ALL.stream().flatMap(platform -> platform.parts().outages().stream()).toList();
  }

  /** {@return the platforms that have one of the outages that {@code --outage} names} */
  static List<ListedPlatform> withOutages(List<String> names) {
    return ALL.stream()
        .filter(platform -> !OutageDrill.select(platform.parts().outages(), names).isEmpty())
        .toList();
  }

  /** {@return the platform of that name, or why there is none as an exception} */
  static ListedPlatform named(String name) {
    return ALL.stream()
        .filter(platform -> platform.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "unknown platform " + name + "; there are: " + names(platform -> true)));
  }

  /** {@return the names of the platforms of which that holds} */
  static String names(Predicate<DrillPlatform> which) {
    return ALL.stream()
        .filter(platform -> which.test(platform.parts()))
        .map(ListedPlatform::name)
        .collect(Collectors.joining(", "));
  }

  private static List<ListedPlatform> read() {
    try (InputStream in = requireNonNull(DrillPlatforms.class.getResourceAsStream(LIST), LIST);
        BufferedReader lines = new BufferedReader(new InputStreamReader(in, UTF_8))) {
      return lines
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> platform(line.split(" +", 4)))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ListedPlatform platform(String[] words) {
    List<String[]> etcds =
        Stream.of(words[2].split(",", -1)).map(each -> each.split(":", -1)).toList();
    return new ListedPlatform(
        words[0],
        etcds.stream().map(each -> each[0]).toList(),
        etcds.stream()
            .filter(each -> each.length > 1)
            .collect(Collectors.toMap(each -> each[0], each -> each[1])),
        words[3],
        parts(words[1]));
  }

  private static DrillPlatform parts(String className) {
    try {
      return Class.forName(DrillPlatforms.class.getPackageName() + "." + className)
          .asSubclass(DrillPlatform.class)
          .getDeclaredConstructor()
          .newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(LIST + " names " + className, e);
    }
  }
}
