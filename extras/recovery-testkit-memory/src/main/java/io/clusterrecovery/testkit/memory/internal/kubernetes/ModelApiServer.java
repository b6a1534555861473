package io.clusterrecovery.testkit.memory.internal.kubernetes;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.clusterrecovery.Clock;
import io.clusterrecovery.testkit.memory.internal.kubernetes.ModelNodes.Node;
import io.kubernetes.client.openapi.ApiClient;
import java.io.IOException;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import okhttp3.ConnectionSpec;
import okhttp3.HttpUrl;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okio.Buffer;
import org.jspecify.annotations.Nullable;

/**
 * Answers the calls of the approval and of a whole recovery inside the HTTP client, without a
 * socket. A call that it does not know fails, so that no other operation takes an empty answer for
 * a fact. Thread-safe.
 */
public final class ModelApiServer implements Interceptor {
  private static final String CERTIFICATES = "/apis/certificates.k8s.io";
  private static final String REQUESTS = CERTIFICATES + "/v1/certificatesigningrequests";
  private static final String NODES = "/api/v1/nodes";
  private static final String LEASES =
      "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
  private static final String REVIEWS = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";
  private static final String ALL_LEASES = "/apis/coordination.k8s.io/v1/leases";
  private static final String CONTROLLERS =
      "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-controller-manager";
  private static final String SCHEDULER =
      "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler";
  private static final String ENDPOINTS = "/api/v1/namespaces/default/endpoints/kubernetes";
  private static final String ADMISSION = "/apis/admissionregistration.k8s.io/v1";

  /** The collections that the cleaning reads. This cluster has no such objects. */
  private static final Pattern EMPTY =
      Pattern.compile(
          "/api/v1/pods|/api/v1/namespaces(/[a-z-]+/(configmaps|endpoints|pods))?|"
              + Pattern.quote(ADMISSION)
              + "/(mutating|validating)webhookconfigurations");

  private static final String CONFIGZ = "/proxy/configz";
  private static final String APPROVAL = "/approval";

  private final Clock clock;
  private final ModelNodes nodes;

  private record Answer(int status, String body) {
    static Answer ok(Object body) {
      return new Answer(200, body.toString());
    }

    static Answer failure(int status, String message) {
      JsonObject body = new JsonObject();
      body.addProperty("kind", "Status");
      body.addProperty("code", status);
      body.addProperty("message", message);
      return new Answer(status, body.toString());
    }

    static Answer found(Optional<?> object) {
      return object.map(Answer::ok).orElseGet(() -> failure(404, "not found"));
    }
  }

  public ModelApiServer(Clock clock, ModelNodes nodes) {
    this.clock = clock;
    this.nodes = nodes;
  }

  /** {@return a client that reaches no network, also if its interceptors are taken away} */
  public ApiClient client() {
    OkHttpClient http =
        new OkHttpClient.Builder()
            .addInterceptor(this)
            .connectionSpecs(List.of(ConnectionSpec.CLEARTEXT))
            .proxy(Proxy.NO_PROXY)
            .dns(host -> {
              throw new UnknownHostException(host + " is only in memory");
            })
            .build();
    // A recovery ends by trying each endpoint of the cluster on the network, except a local one.
    return new ApiClient().setHttpClient(http).setBasePath("http://localhost:6443");
  }

  @Override
  public Response intercept(Chain chain) throws IOException {
    Request request = chain.request();
    Buffer body = new Buffer();
    if (request.body() != null) {
      request.body().writeTo(body);
    }
    Answer answer;
    synchronized (nodes) {
      if (!nodes.catchUp()) {
        throw new SocketTimeoutException("timeout: etcd has no quorum");
      }
      answer = answer(request.method(), request.url(), body.readUtf8());
    }
    return new Response.Builder()
        .request(request)
        .protocol(Protocol.HTTP_1_1)
        .code(answer.status)
        .message("")
        .header(
            "Date",
            DateTimeFormatter.RFC_1123_DATE_TIME.format(clock.now().atOffset(ZoneOffset.UTC)))
        .body(ResponseBody.create(answer.body, MediaType.get("application/json")))
        .build();
  }

  private Answer answer(String method, HttpUrl url, String body) {
    String path = url.encodedPath();
    Optional<Answer> answer = Optional.empty();
    if (method.equals("GET")) {
      answer =
          path.equals(REQUESTS) && "true".equals(url.queryParameter("watch"))
              ? Optional.of(watch(url.queryParameter("resourceVersion")))
              : read(path, url);
    } else if (method.equals("POST") && path.equals(REVIEWS)) {
      answer = Optional.of(new Answer(201, "{\"status\": {\"allowed\": true}}"));
    } else if (method.equals("PUT") && path.startsWith(REQUESTS + "/") && path.endsWith(APPROVAL)) {
      answer = Optional.of(decide(path, JsonParser.parseString(body).getAsJsonObject()));
    } else if (method.equals("DELETE") && path.startsWith(NODES + "/")) {
      answer =
          Optional.of(
              Answer.found(nodes.delete(nameIn(path, NODES)).map(ModelApiServer::document)));
    }
    return answer.orElseGet(
        () -> Answer.failure(400, "a cluster in memory does not imitate " + method + " " + path));
  }

  private Optional<Answer> read(String path, HttpUrl url) {
    if (path.matches(
        "/apis/[a-z.]+\\.openshift\\.io(/.*)?|.*/openshift-kube-scheduler/leases/.*")) {
      return Optional.of(Answer.found(Optional.empty()));
    }
    // Each node is a master, so a selector that excludes a role finds none.
    boolean workers =
        path.equals(NODES) && String.valueOf(url.queryParameter("labelSelector")).startsWith("!");
    if (workers || EMPTY.matcher(path).matches()) {
      return Optional.of(list(Stream.empty()));
    }
    return switch (path) {
      case ADMISSION -> Optional.of(Answer.ok("{\"kind\": \"APIResourceList\"}"));
      case CONTROLLERS -> Optional.of(Answer.found(controllers()));
      case SCHEDULER -> Optional.of(Answer.found(leader("kube-scheduler")));
      case "/openid/v1/jwks" -> Optional.of(Answer.ok("{\"keys\": [{\"kid\": \"memory\"}]}"));
      case "/api" -> Optional.of(Answer.ok("{\"versions\": [\"v1\"]}"));
      case ENDPOINTS -> Optional.of(Answer.ok(endpoints()));
      case ALL_LEASES ->
          Optional.of(
              list(
                  Stream.concat(
                      nodes.nodes().stream().map(ModelApiServer::lease), controllers().stream())));
      case "/readyz" -> Optional.of(Answer.ok("ok"));
      case "/version" ->
          Optional.of(
              Answer.ok("{\"major\": \"1\", \"minor\": \"34\", \"gitVersion\": \"v1.34.0\"}"));
      case CERTIFICATES -> Optional.of(Answer.ok("{\"versions\": [{\"version\": \"v1\"}]}"));
      case REQUESTS -> Optional.of(list(nodes.requests().stream().map(ModelRequest::document)));
      case NODES -> Optional.of(list(nodes.nodes().stream().map(ModelApiServer::document)));
      case LEASES -> Optional.of(list(nodes.nodes().stream().map(ModelApiServer::lease)));
      default -> readOne(path);
    };
  }

  private Optional<Answer> readOne(String path) {
    if (path.startsWith(NODES + "/") && path.endsWith(CONFIGZ)) {
      return Optional.of(
          node(nameIn(path, NODES)).filter(Node::on).isPresent()
              ? Answer.ok("{\"kubeletconfig\": {\"serverTLSBootstrap\": true}}")
              : Answer.failure(503, "error trying to reach service"));
    }
    String name = path.substring(path.lastIndexOf('/') + 1);
    return switch (path.substring(0, path.lastIndexOf('/'))) {
      case REQUESTS -> Optional.of(Answer.found(request(name).map(ModelRequest::document)));
      case NODES -> Optional.of(Answer.found(node(name).map(ModelApiServer::document)));
      case LEASES -> Optional.of(Answer.found(node(name).map(ModelApiServer::lease)));
      default ->
          EMPTY.matcher(path.substring(0, path.lastIndexOf('/'))).matches()
              ? Optional.of(Answer.found(Optional.empty()))
              : Optional.empty();
    };
  }

  private Optional<String> controllers() {
    return leader("kube-controller-manager");
  }

  /** The first master that is on leads, and renews its lease all the time. */
  private Optional<String> leader(String lease) {
    return nodes.nodes().stream()
        .filter(Node::on)
        .findFirst()
        .map(leader -> lease("kube-system", lease, leader.name() + "_1", clock.now()));
  }

  private String endpoints() {
    return "{\"subsets\": [{\"addresses\": [%s]}]}"
        .formatted(
            nodes.nodes().stream()
                .filter(Node::on)
                .map(node -> "{\"ip\": \"" + node.address() + "\"}")
                .collect(Collectors.joining(",")));
  }

  private static String nameIn(String path, String folder) {
    return path.substring(folder.length() + 1).split("/", 2)[0];
  }

  private Optional<Node> node(String name) {
    return nodes.nodes().stream().filter(node -> node.name().equals(name)).findFirst();
  }

  private Optional<ModelRequest> request(String name) {
    return nodes.requests().stream().filter(request -> request.name().equals(name)).findFirst();
  }

  private Answer list(Stream<?> items) {
    return Answer.ok(
        "{\"metadata\": {\"resourceVersion\": \"%s\"}, \"items\": [%s]}"
            .formatted(
                nodes.version(), items.map(Object::toString).collect(Collectors.joining(","))));
  }

  /** Tells what has changed since that version, and ends: a server may end a watch at any time. */
  private Answer watch(@Nullable String since) {
    long version = since == null || since.isEmpty() ? 0 : Long.parseLong(since);
    return Answer.ok(
        nodes.requests().stream()
            .filter(request -> request.version() > version)
            .sorted(Comparator.comparingLong(ModelRequest::version))
            .map(request ->
                "{\"type\": \"%s\", \"object\": %s}\n"
                    .formatted(request.isPending() ? "ADDED" : "MODIFIED", request.document()))
            .collect(Collectors.joining()));
  }

  /** Takes a decision only for the version of the request that the client has read. */
  private Answer decide(String path, JsonObject sent) {
    ModelRequest request = request(nameIn(path, REQUESTS)).orElse(null);
    if (request == null) {
      return Answer.found(Optional.empty());
    }
    String read = sent.getAsJsonObject("metadata").get("resourceVersion").getAsString();
    if (!read.equals(Long.toString(request.version()))) {
      return Answer.failure(409, "the object has been modified");
    }
    nodes.decide(request, sent.getAsJsonObject("status").getAsJsonArray("conditions"));
    return Answer.ok(request.document());
  }

  private static String document(Node node) {
    return """
    {"metadata": {"name": "%s", "creationTimestamp": "%s",
                  "labels": {"node-role.kubernetes.io/control-plane": ""}},
     "status": {"addresses": [{"type": "InternalIP", "address": "%s"}],
                "conditions": [{"type": "Ready", "status": "%s", "lastHeartbeatTime": "%s"}]}}
    """
        .formatted(
            node.name(),
            node.created().truncatedTo(ChronoUnit.SECONDS),
            node.address(),
            node.on() ? "True" : "Unknown",
            node.reported().truncatedTo(ChronoUnit.SECONDS));
  }

  private static String lease(Node node) {
    return lease("kube-node-lease", node.name(), node.name(), node.reported());
  }

  private static String lease(String namespace, String name, String holder, Instant renewed) {
    return """
    {"metadata": {"namespace": "%s", "name": "%s"},
     "spec": {"holderIdentity": "%s", "renewTime": "%s"}}
    """
        .formatted(namespace, name, holder, renewed.truncatedTo(ChronoUnit.MICROS));
  }
}
