package io.clusterrecovery.site.internal.sitefile;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** Writes a caller's maps and lists as a site file, so that one parser checks both. */
public final class InventoryText {
  private InventoryText() {}

  public static String of(Map<String, ?> keys) {
    DumperOptions options = new DumperOptions();
    options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
    options.setSplitLines(false);
    return new Yaml(options).dump(plain(keys));
  }

  /** The order of {@code Map.of} differs between processes, and fingerprints must not. */
  private static Object plain(@Nullable Object value) {
    if (value instanceof Map<?, ?> map) {
      Map<String, Object> entries =
          map instanceof SequencedMap ? new LinkedHashMap<>() : new TreeMap<>();
      map.forEach((key, inner) -> entries.put(String.valueOf(key), plain(inner)));
      return entries;
    }
    return value instanceof Collection<?> items
        ? new ArrayList<>(items.stream().map(InventoryText::plain).toList())
        : Objects.toString(value, "");
  }
}
