package io.clusterrecovery.k8s.internal.openshift;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.sun.net.httpserver.HttpExchange;
import io.clusterrecovery.k8s.LocalServer;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.kubernetes.client.openapi.ApiClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Objects of an API, made, changed and deleted as by a real one; the test plays controllers. */
public final class FakeCluster implements AutoCloseable {
  public static final int HANG_UP = -1;

  /** By their paths. */
  public final Map<String, JsonObject> objects = new TreeMap<>();

  /** All that changed something. */
  public final List<String> writes = new ArrayList<>();

  /** The controllers' work after each call. */
  public Consumer<String> controllers = call -> {};

  /** A status in place of an answer, or {@link #HANG_UP}. */
  public Function<String, @Nullable Integer> fault = call -> null;

  private final LocalServer server = new LocalServer(this::handle);

  public FakeCluster() {
    put("/version", "{'gitVersion': 'v1.31.0'}");
  }

  public ApiClient client() {
    return new ApiClient().setBasePath(server.url());
  }

  /** Serves a kind of object. */
  public FakeCluster knows(ApiResource kind) {
    String group = "/apis/" + kind.group() + "/" + kind.version();
    JsonObject known = objects.computeIfAbsent(group, path -> json("{'resources': []}"));
    known.getAsJsonArray("resources").add(json("{'name': '%s'}".formatted(kind.plural())));
    return this;
  }

  public FakeCluster put(String path, String json) {
    objects.put(path, json(json));
    return this;
  }

  public JsonObject at(String path) {
    JsonObject object = objects.get(path);
    if (object == null) {
      throw new IllegalStateException("no object at " + path);
    }
    return object;
  }

  public static JsonObject json(String text) {
    return JsonParser.parseString(text.replace('\'', '"')).getAsJsonObject();
  }

  @Override
  public void close() {
    server.close();
  }

  private synchronized void handle(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String call = exchange.getRequestMethod() + " " + path;
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    Integer status = fault.apply(call);
    if (status != null && status == HANG_UP) {
      exchange.close();
      return;
    }
    if (status != null) {
      send(exchange, status, json("{'message': 'a fault of the test'}"));
      return;
    }
    switch (exchange.getRequestMethod()) {
      case "PATCH" -> merge(at(path), JsonParser.parseString(body).getAsJsonObject());
      case "POST" -> create(path, JsonParser.parseString(body).getAsJsonObject());
      case "DELETE" -> objects.remove(path);
      default -> {
        read(exchange, path);
        controllers.accept(call);
        return;
      }
    }
    writes.add(call);
    JsonObject after = objects.getOrDefault(path, json("{}")).deepCopy();
    controllers.accept(call);
    send(exchange, 200, after);
  }

  private void create(String path, JsonObject object) {
    JsonObject metadata = object.getAsJsonObject("metadata");
    metadata.addProperty("creationTimestamp", Instant.now().toString());
    objects.put(path + "/" + JsonDocument.text(metadata, "name"), object);
  }

  private void read(HttpExchange exchange, String path) throws IOException {
    JsonObject object = objects.get(path);
    if (object != null) {
      send(exchange, 200, object);
      return;
    }
    String query = String.valueOf(exchange.getRequestURI().getQuery());
    JsonObject list = json("{'metadata': {'resourceVersion': '1'}}");
    JsonArray items = new JsonArray();
    objects.forEach((at, each) -> {
      if (isIn(at, path) && isChosen(each, query)) {
        items.add(each);
      }
    });
    list.add("items", items);
    boolean known = !items.isEmpty() || path.endsWith("s");
    send(exchange, known ? 200 : 404, list);
  }

  /** A list without a namespace has the objects of all. */
  private static boolean isIn(String object, String list) {
    String folder = object.substring(0, object.lastIndexOf('/'));
    return folder.equals(list) || folder.replaceFirst("/namespaces/[^/]+", "").equals(list);
  }

  private static boolean isChosen(JsonObject object, String query) {
    for (String part : query.split("&", -1)) {
      String[] label = part.replaceFirst("^labelSelector=", "").split("=", 2);
      boolean asked = part.startsWith("labelSelector=") && label.length == 2;
      if (asked && !JsonDocument.text(object, "metadata", "labels", label[0]).equals(label[1])) {
        return false;
      }
    }
    return true;
  }

  /** As RFC 7386 has it. */
  private static void merge(JsonObject into, JsonObject patch) {
    for (Map.Entry<String, JsonElement> field : patch.entrySet()) {
      JsonElement there = into.get(field.getKey());
      if (field.getValue().isJsonNull()) {
        into.remove(field.getKey());
      } else if (field.getValue() instanceof JsonObject fields) {
        JsonObject target = there instanceof JsonObject object ? object : new JsonObject();
        merge(target, fields);
        into.add(field.getKey(), target);
      } else {
        into.add(field.getKey(), field.getValue());
      }
    }
  }

  /** Adds a condition to an object of an operator. */
  public void tell(String path, String type, String status, String reason, String message) {
    JsonObject object = at(path);
    if (!object.has("status")) {
      object.add("status", json("{'conditions': []}"));
    }
    JsonArray conditions = object.getAsJsonObject("status").getAsJsonArray("conditions");
    List<JsonElement> old = new ArrayList<>();
    conditions.forEach(old::add);
    old.stream()
        .filter(each -> JsonDocument.text(each, "type").equals(type))
        .forEach(conditions::remove);
    JsonObject condition = new JsonObject();
    condition.add("type", new JsonPrimitive(type));
    condition.add("status", new JsonPrimitive(status));
    condition.add("reason", new JsonPrimitive(reason));
    condition.add("message", new JsonPrimitive(message));
    conditions.add(condition);
  }

  private static void send(HttpExchange exchange, int status, JsonObject body) throws IOException {
    byte[] bytes = body.toString().getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }
}
