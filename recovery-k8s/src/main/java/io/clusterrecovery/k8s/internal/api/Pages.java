package io.clusterrecovery.k8s.internal.api;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads all objects of one kind, a page at a time. */
public final class Pages {
  private static final String PAGE = "500";

  private Pages() {}

  /**
   * {@return all of them}
   *
   * @param query names and values that choose among them
   */
  public static List<JsonObject> all(KubeApi api, String path, String... query) {
    List<JsonObject> all = new ArrayList<>();
    each(api, path, all::add, query);
    return all;
  }

  /** Hands each of them over; gives the version of the whole list. */
  public static String each(KubeApi api, String path, Consumer<JsonObject> taker, String... query) {
    JsonObject page;
    List<String> asked = new ArrayList<>(List.of(query));
    asked.addAll(List.of("limit", PAGE, "continue", ""));
    String next;
    do {
      page = api.get(path, asked.toArray(String[]::new)).body();
      JsonDocument.objects(page, "items").forEach(taker);
      next = JsonDocument.text(page, "metadata", "continue");
      asked.set(asked.size() - 1, next);
    } while (!next.isEmpty());
    return JsonDocument.text(page, "metadata", "resourceVersion");
  }
}
