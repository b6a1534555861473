package io.clusterrecovery.k8s.internal.csr;

import static java.util.Objects.requireNonNull;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import io.clusterrecovery.Clock;
import io.clusterrecovery.k8s.LocalServer;
import io.clusterrecovery.k8s.internal.api.CsrApi;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.nodes.LeaderLock;
import io.kubernetes.client.openapi.ApiClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import okhttp3.Interceptor;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/** The few calls of the API that this module makes, for faults that a real one does not make. */
public final class FakeApi implements AutoCloseable {
  /** A test's substitute for an answer: a status, or -1 to hang up. */
  public interface Fault extends Function<String, @Nullable Integer> {}

  public static final int HANG_UP = -1;
  private static final String NODES = "/api/v1/nodes";

  /** The JDK's server doesn't let anybody set the real one. */
  private static final String DATE = "X-Fake-Date";

  public final Map<String, JsonObject> requests = new LinkedHashMap<>();
  public final Map<String, JsonObject> objects = new LinkedHashMap<>();
  public final List<String> calls = new ArrayList<>();
  public Consumer<FakeApi> beforeEachList = api -> {};
  public Consumer<JsonObject> afterApproval = csr -> {};
  public Fault fault = call -> null;

  /** The message of an API server that cannot pass a call on, by the call's path. */
  public final Map<String, String> unreachable = new LinkedHashMap<>();

  public final Set<String> denied = new HashSet<>();
  public Duration ahead = Duration.ZERO;
  CsrApi csrs = CsrApi.V1;

  private final Clock clock;
  private final LocalServer server = new LocalServer(this::handle);
  private int version = 10;

  public FakeApi(Clock clock) {
    this.clock = clock;
  }

  public ApiClient client() {
    ApiClient client = new ApiClient();
    client.setHttpClient(
        client.getHttpClient().newBuilder().addInterceptor(FakeApi::toldDate).build());
    return client.setBasePath(server.url());
  }

  /** Serves an object. Its JSON may have single quotes, or none. */
  public void put(String path, String json) {
    objects.put(path, JsonParser.parseString(json).getAsJsonObject());
  }

  public FakeApi add(RequestFixture request) {
    JsonObject document = request.document();
    requests.put(JsonDocument.text(document, "metadata", "name"), document);
    touch(document);
    return this;
  }

  JsonObject request(String name) {
    return requireNonNull(requests.get(name), name);
  }

  public void issue(String name) {
    JsonObject document = request(name);
    document
        .getAsJsonObject("status")
        .addProperty("certificate", Certificates.issued(RequestFixture.read(document)));
    touch(document);
  }

  /** Approves and issues as the controllers of a cluster do by themselves. */
  public void approveByCluster(String name) {
    RequestFixture.condition(request(name), Condition.APPROVED, "AutoApproved");
    issue(name);
  }

  void touch(JsonObject document) {
    version++;
    document.getAsJsonObject("metadata").addProperty("resourceVersion", "" + version);
  }

  public List<String> approved() {
    return requests.keySet().stream()
        .filter(n -> RequestFixture.read(request(n)).condition(Condition.APPROVED).isPresent())
        .toList();
  }

  public List<String> writes() {
    return calls.stream().filter(c -> c.startsWith("PUT")).toList();
  }

  @Override
  public void close() {
    server.close();
  }

  private static Response toldDate(Interceptor.Chain chain) throws IOException {
    Response response = chain.proceed(chain.request());
    String date = response.header(DATE, "");
    return response.newBuilder().header("Date", date).build();
  }

  private void handle(HttpExchange exchange) throws IOException {
    String call = exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
    calls.add(call);
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    Integer fault = this.fault.apply(call);
    if (fault == null) {
      answer(exchange, call, body);
    } else if (fault == HANG_UP) {
      exchange.close();
    } else {
      send(exchange, fault, status("a fault of the test"));
    }
  }

  private void answer(HttpExchange exchange, String call, String body) throws IOException {
    String path = exchange.getRequestURI().getPath();
    if (call.equals("POST " + csrs.path())) {
      create(exchange, JsonParser.parseString(body).getAsJsonObject());
    } else if (call.startsWith("POST")) {
      send(exchange, 201, review(body));
    } else if (call.startsWith("PUT")) {
      approve(exchange, path, JsonParser.parseString(body).getAsJsonObject());
    } else if (path.equals(csrs.path())) {
      beforeEachList.accept(this);
      send(exchange, 200, list(requests.values()));
    } else if (path.startsWith(csrs.path())) {
      found(exchange, requests.get(path.substring(csrs.path().length() + 1)));
    } else if (path.equals(NODES)) {
      send(exchange, 200, list(children(NODES + "/")));
    } else if (path.equals(LeaderLock.NODE_LEASES)
        && !children(path + "/").isEmpty()
        && !objects.containsKey(path)) {
      send(exchange, 200, list(children(path + "/")));
    } else if (unreachable.containsKey(path)) {
      send(exchange, 503, status(requireNonNull(unreachable.get(path))));
    } else {
      found(exchange, objects.get(path));
    }
  }

  private List<JsonObject> children(String folder) {
    return objects.keySet().stream()
        .filter(path -> path.startsWith(folder))
        .map(objects::get)
        .toList();
  }

  /** The server writes down who asks, and when. */
  private void create(HttpExchange exchange, JsonObject sent) throws IOException {
    String name = JsonDocument.text(sent, "metadata", "name");
    if (requests.containsKey(name)) {
      send(exchange, 409, status("it exists already"));
      return;
    }
    JsonObject metadata = sent.getAsJsonObject("metadata");
    metadata.addProperty("uid", "uid-of-" + name);
    metadata.addProperty("creationTimestamp", clock.now().plus(ahead).toString());
    JsonObject spec = sent.getAsJsonObject("spec");
    spec.addProperty("username", "kubernetes-admin");
    JsonArray groups = new JsonArray();
    groups.add("system:masters");
    spec.add("groups", groups);
    sent.add("status", new JsonObject());
    requests.put(name, sent);
    touch(sent);
    send(exchange, 201, sent);
  }

  private void approve(HttpExchange exchange, String path, JsonObject sent) throws IOException {
    String name = JsonDocument.text(sent, "metadata", "name");
    JsonObject here = requests.get(name);
    if (here == null || !path.equals(csrs.path(name) + "/approval")) {
      send(exchange, 404, status("not found"));
    } else if (!same(here, sent, "resourceVersion") || !same(here, sent, "uid")) {
      send(exchange, 409, status("the object has been modified"));
    } else {
      JsonDocument.objects(sent, "status", "conditions")
          .forEach(c -> c.addProperty("lastUpdateTime", clock.now().plus(ahead).toString()));
      requests.put(name, sent);
      touch(sent);
      afterApproval.accept(sent);
      send(exchange, 200, sent);
    }
  }

  private JsonObject review(String body) {
    JsonObject review = JsonParser.parseString(body).getAsJsonObject();
    String verb = JsonDocument.text(review, "spec", "resourceAttributes", "verb");
    JsonObject status = new JsonObject();
    status.addProperty("allowed", !denied.contains(verb));
    review.add("status", status);
    return review;
  }

  private static boolean same(JsonObject here, JsonObject sent, String field) {
    return JsonDocument.text(here, "metadata", field)
        .equals(JsonDocument.text(sent, "metadata", field));
  }

  private static JsonObject list(Collection<JsonObject> objects) {
    JsonObject list = new JsonObject();
    JsonArray items = new JsonArray();
    objects.forEach(items::add);
    list.add("items", items);
    return list;
  }

  private void found(HttpExchange exchange, @Nullable JsonObject object) throws IOException {
    Optional<JsonObject> there = Optional.ofNullable(object);
    send(exchange, there.isPresent() ? 200 : 404, there.orElseGet(() -> status("not found")));
  }

  private static JsonObject status(String message) {
    JsonObject status = new JsonObject();
    status.addProperty("message", message);
    return status;
  }

  private void send(HttpExchange exchange, int status, JsonObject body) throws IOException {
    byte[] bytes = body.toString().getBytes(StandardCharsets.UTF_8);
    String date =
        DateTimeFormatter.RFC_1123_DATE_TIME.format(
            clock.now().plus(ahead).atOffset(ZoneOffset.UTC));
    exchange.getResponseHeaders().set(DATE, date);
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }
}
