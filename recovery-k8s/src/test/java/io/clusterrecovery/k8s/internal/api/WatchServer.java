package io.clusterrecovery.k8s.internal.api;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpExchange;
import io.clusterrecovery.k8s.LocalServer;
import io.kubernetes.client.openapi.ApiClient;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Answers lists and watches of certificate requests as a test has written them down. */
public final class WatchServer implements AutoCloseable {
  /** The lists it gives, one after the other, the last one for ever; as their items. */
  public final Queue<List<JsonObject>> lists = new ArrayDeque<>();

  /** The events of each watch before it ends; a number is the status of a refusal. */
  public final Queue<Object> watches = new ConcurrentLinkedQueue<>();

  /** Whether the next list has a second page, which cannot be had. */
  public volatile boolean breaksOffList;

  /**
   * The requests: "list", the "second page" of one, or the version that a watch was to begin from.
   */
  public final List<String> asked = Collections.synchronizedList(new ArrayList<>());

  private final LocalServer server = new LocalServer(this::handle);
  private int version = 100;

  public KubeApi api() {
    return KubeApi.of(new ApiClient().setBasePath(server.url()));
  }

  public static String event(String type, JsonObject object, String version) {
    object.getAsJsonObject("metadata").addProperty("resourceVersion", version);
    JsonObject event = new JsonObject();
    event.addProperty("type", type);
    event.add("object", object);
    return event + "\n";
  }

  @Override
  public void close() {
    server.close();
  }

  private void handle(HttpExchange exchange) throws IOException {
    String query = exchange.getRequestURI().getQuery();
    if (query.contains("continue=more")) {
      asked.add("second page");
      breaksOffList = false;
      send(exchange, 503, "{\"message\": \"no\"}");
      return;
    }
    if (!query.contains("watch=true")) {
      asked.add("list");
      send(exchange, 200, list());
      return;
    }
    asked.add(query.replaceAll(".*resourceVersion=", ""));
    Object script = watches.isEmpty() ? 503 : watches.remove();
    if (script instanceof Integer status) {
      send(exchange, status, "{\"message\": \"no\"}");
    } else {
      send(exchange, 200, script.toString());
    }
  }

  private String list() {
    List<JsonObject> items = lists.size() > 1 ? lists.remove() : lists.element();
    JsonArray array = new JsonArray();
    items.forEach(array::add);
    JsonObject metadata = new JsonObject();
    metadata.addProperty("resourceVersion", "" + version++);
    if (breaksOffList) {
      metadata.addProperty("continue", "more");
    }
    JsonObject list = new JsonObject();
    list.add("items", array);
    list.add("metadata", metadata);
    return list.toString();
  }

  private static void send(HttpExchange exchange, int status, String text) throws IOException {
    exchange.sendResponseHeaders(status, 0);
    try (OutputStream body = exchange.getResponseBody()) {
      body.write(text.getBytes(StandardCharsets.UTF_8));
    }
  }
}
