package io.clusterrecovery.k8s.internal.api;

import com.google.gson.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The wanted fields of the objects of one kind, by namespace and name. Of others nothing is kept.
 * Used by one thread.
 *
 * @param <T> what is made of an object
 */
public class KnownObjects<T> {
  private final Map<String, T> known;
  private final BiFunction<JsonObject, Optional<T>, Optional<T>> reader;

  private Predicate<JsonObject> skipped = object -> false;

  /** Takes how an object is read; empty is one that is not wanted, or not any more. */
  public KnownObjects(Function<JsonObject, Optional<T>> reader) {
    this(new TreeMap<>(), (object, before) -> reader.apply(object));
  }

  /** Takes an empty map, which sets the order, and a reader that also gets its last result. */
  protected KnownObjects(
      Map<String, T> known, BiFunction<JsonObject, Optional<T>, Optional<T>> reader) {
    this.known = known;
    this.reader = reader;
  }

  /** Leaves such objects out of later lists, without reading them. */
  public void skip(Predicate<JsonObject> unwanted) {
    skipped = unwanted;
  }

  public List<T> all() {
    return List.copyOf(known.values());
  }

  /** Takes note of an object that is new, or has changed. Returns what is kept of it. */
  public Optional<T> add(JsonObject object) {
    return put(known, object);
  }

  /** Takes note that an object is gone. */
  public void drop(JsonObject object) {
    drop(JsonDocument.namespace(object), JsonDocument.name(object));
  }

  public void drop(String namespace, String name) {
    known.remove(key(namespace, name));
  }

  /** Reads all objects anew, and returns the list's version. After a failure, the old ones stay. */
  String renew(KubeApi api, String path) {
    Map<String, T> fresh = new LinkedHashMap<>();
    String version =
        Pages.each(
            api,
            path,
            object -> {
              if (!skipped.test(object)) {
                put(fresh, object);
              }
            });
    known.clear();
    known.putAll(fresh);
    return version;
  }

  private Optional<T> put(Map<String, T> objects, JsonObject object) {
    String key = key(JsonDocument.namespace(object), JsonDocument.name(object));
    Optional<T> read = reader.apply(object, Optional.ofNullable(known.get(key)));
    read.ifPresentOrElse(value -> objects.put(key, value), () -> objects.remove(key));
    return read;
  }

  private static String key(String namespace, String name) {
    return namespace + "/" + name;
  }
}
