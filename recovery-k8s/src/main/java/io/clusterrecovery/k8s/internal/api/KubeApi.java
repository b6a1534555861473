package io.clusterrecovery.k8s.internal.api;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.clusterrecovery.Link;
import io.clusterrecovery.Tunnel;
import io.clusterrecovery.internal.shared.host.ForbiddenTunnels;
import io.kubernetes.client.openapi.ApiClient;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import okhttp3.Call;
import okhttp3.ConnectionPool;
import okhttp3.Handshake;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/**
 * The API as plain documents: a document that goes back to the server keeps every field it came
 * with, those that this SDK doesn't know too.
 *
 * <p>It has time limits and connections of its own, so that an API server that dies in the middle
 * of a call cannot hold a recovery up; the caller's client is left as it is.
 */
public final class KubeApi {
  private static final Duration CONNECT = Duration.ofSeconds(5);
  private static final Duration SILENCE = Duration.ofSeconds(10);
  private static final Duration CALL = Duration.ofSeconds(20);
  private static final Duration STREAM_SILENCE = Duration.ofSeconds(70);

  /** A webhook's {@code timeoutSeconds} can be 30, and only then does the server name it. */
  private static final Duration ADMISSION = Duration.ofSeconds(35);

  private static final Duration PING = Duration.ofSeconds(5);
  private static final int LONGEST_HEALTH = 64 << 10;

  private final ApiClient client;
  private final OkHttpClient http;
  private final OkHttpClient streams;

  private KubeApi(ApiClient client, OkHttpClient http) {
    this.client = client;
    this.http = http;
    this.streams = http.newBuilder().callTimeout(Duration.ZERO).readTimeout(STREAM_SILENCE).build();
  }

  public static KubeApi of(ApiClient client) {
    return of(client, SILENCE);
  }

  /**
   * {@return the API}
   *
   * @param silence how long to wait for the next byte of an answer
   */
  static KubeApi of(ApiClient client, Duration silence) {
    OkHttpClient given = client.getHttpClient();
    // A tunnel limits the idle connections of all its clients. OkHttp reuses one only for an equal
    // Address, which includes the Dns, so the caller's connections without pings are not used.
    ConnectionPool pool =
        TunnelSockets.tunnelOf(given).isPresent()
            ? given.connectionPool()
            : new ConnectionPool(2, 10, TimeUnit.SECONDS);
    OkHttpClient own =
        given
            .newBuilder()
            .dns(name -> given.dns().lookup(name))
            .connectTimeout(CONNECT)
            .readTimeout(silence)
            .writeTimeout(silence)
            .callTimeout(CALL)
            .pingInterval(PING)
            .connectionPool(pool)
            .build();
    return new KubeApi(client, own);
  }

  /** {@return where the API is, for people} */
  public String address() {
    return client.getBasePath();
  }

  /** {@return whether the kubeconfig's user logs in with a token} */
  public boolean usesToken() {
    return http.interceptors().stream().anyMatch(TokenLogin.class::isInstance);
  }

  public Reply get(String path, String... query) {
    return send("GET", path, query, null);
  }

  /** {@return the object, or empty if there is none of that name} */
  public Optional<Reply> find(String path) {
    return ApiFailure.unless(404, () -> get(path));
  }

  public Reply put(String path, JsonObject document) {
    return send("PUT", path, new String[0], document);
  }

  /** Changes those fields of an object that are in the document; removes those that are null. */
  public Reply patch(String path, JsonObject document) {
    return send("PATCH", path, new String[0], document);
  }

  /** Deletes an object; the document says which one is meant. */
  public Reply delete(String path, JsonObject document) {
    return send("DELETE", path, new String[0], document);
  }

  public Reply post(String path, JsonObject document) {
    return send("POST", path, new String[0], document);
  }

  /** Sends a POST or PATCH that passes admission, and that the server does not store. */
  public void dryRun(String method, String path, JsonObject document) {
    new KubeApi(client, http.newBuilder().readTimeout(ADMISSION).callTimeout(ADMISSION).build())
        .call(method, path, new String[] {"dryRun", "All"}, document);
  }

  /**
   * {@return an answer of many lines, as it comes} Its server is expected to end it within a
   * minute.
   *
   * @throws ApiFailure if the server doesn't begin it
   */
  LineStream stream(String path, String... query) {
    String what = "GET " + path + " (watch)";
    try {
      Call call = streams.newCall(request("GET", path, query, null));
      Response response = execute(call, call::execute);
      LineStream lines = new LineStream(call, response);
      if (!response.isSuccessful()) {
        try (lines) {
          throw refused(what, response, response.body().string());
        }
      }
      return lines;
    } catch (IOException e) {
      throw ApiFailure.noAnswer(what, e);
    }
  }

  /** {@return the host that this client calls, and the names in the certificate that it shows} */
  public List<String> readServerNames() {
    try {
      Call call = http.newCall(request("GET", "/version", new String[0], null));
      try (Response response = execute(call, call::execute)) {
        List<String> names = new ArrayList<>(List.of(call.request().url().host()));
        Handshake tls = response.handshake();
        if (tls != null
            && !tls.peerCertificates().isEmpty()
            && tls.peerCertificates().get(0) instanceof X509Certificate own) {
          Stream.ofNullable(own.getSubjectAlternativeNames())
              .flatMap(Collection::stream)
              .forEach(name -> names.add(String.valueOf(name.get(1))));
        }
        return names;
      }
    } catch (IOException | CertificateParsingException e) {
      throw ApiFailure.noAnswer("GET /version", e);
    }
  }

  /** Asks a health endpoint, whose answer is plain text. */
  public void ask(String path) {
    call("GET", path, new String[0], null);
  }

  /**
   * {@return whether the server says that it has started} Asks without credentials, since a server
   * that has started may refuse them. A server that tells nobody counts as not started.
   */
  boolean started() {
    OkHttpClient.Builder anonymous = http.newBuilder();
    anonymous.interceptors().clear();
    OkHttpClient asking = anonymous.build();
    int status = status(asking, "/readyz");
    return status == 200 || (mayLackReadyz(status) && status(asking, "/healthz") == 200);
  }

  /**
   * {@return whether a server with this answer to {@code /readyz} may have only {@code /healthz}}
   * Before Kubernetes 1.16, no default role allows that path, so only an administrator gets 404.
   */
  public static boolean mayLackReadyz(int status) {
    return status == 404 || status == 403;
  }

  /** {@return whether the server is ready} A time-out and a denial are neither yes nor no. */
  public Link proveReady(String host, Duration limit) {
    try {
      OkHttpClient asking = http.newBuilder().callTimeout(limit).build();
      String path = "/readyz";
      Answer answer = askHealth(asking, path);
      if (mayLackReadyz(answer.status())) {
        path = "/healthz";
        answer = askHealth(asking, path);
      }
      // Anybody may ask for readiness, but only a user for /api (the role system:discovery).
      int login = answer.status() == 200 ? askHealth(asking, "/api").status() : 0;
      return Readiness.of(
          host, path, login == 401 || login == 403 ? login : answer.status(), answer.text());
    } catch (IOException e) {
      return findBreak()
          .map(why -> Readiness.unknown(host, why))
          .orElseGet(() -> Readiness.of(host, e, limit));
    }
  }

  private Answer askHealth(OkHttpClient asking, String path) throws IOException {
    Call call = asking.newCall(request("GET", path, new String[0], null));
    try (Response response = execute(call, call::execute)) {
      return new Answer(
          response.code(), response.peekBody(LONGEST_HEALTH).string(), Optional.empty());
    }
  }

  private int status(OkHttpClient asking, String path) {
    Request request = new Request.Builder().url(client.getBasePath() + path).build();
    Call call = asking.newCall(request);
    try (Response response = execute(call, call::execute)) {
      return response.code();
    } catch (IOException e) {
      return 0;
    }
  }

  private Reply send(String method, String path, String[] query, @Nullable JsonObject document) {
    Answer answer = call(method, path, query, document);
    try {
      return new Reply(JsonParser.parseString(answer.text()).getAsJsonObject(), answer.date());
    } catch (JsonParseException | IllegalStateException e) {
      String found = method + " " + path + " returned an answer that is not a JSON document";
      throw new ApiFailure(answer.status(), found, e);
    }
  }

  private Answer call(String method, String path, String[] query, @Nullable JsonObject document) {
    String call = method + " " + path;
    try {
      Call made = http.newCall(request(method, path, query, document));
      return execute(made, () -> answer(call, made));
    } catch (IOException e) {
      throw ApiFailure.noAnswer(call, e);
    }
  }

  /** A forbidden tunnel is no {@link ApiFailure}, so nothing repeats the call or blames the API. */
  private <T> T execute(Call call, Callable<T> work) throws IOException {
    try {
      return InterruptibleCall.run(call, work);
    } catch (IOException e) {
      TunnelSockets.tunnelOf(http)
          .flatMap(Tunnel::lastFailure)
          .ifPresent(ForbiddenTunnels::rethrow);
      throw e instanceof InterruptedIOException
          ? e
          : findBreak().map(why -> new IOException(why, e)).orElse(e);
    }
  }

  private Optional<String> findBreak() {
    return TunnelSockets.tunnelOf(http)
        .flatMap(ForbiddenTunnels::findBreak)
        .map(failure -> "the tunnel has broken (%s)".formatted(failure.found()));
  }

  private Answer answer(String what, Call call) throws IOException {
    try (Response response = call.execute()) {
      String text = response.body().string();
      if (!response.isSuccessful()) {
        throw refused(what, response, text);
      }
      Date date = response.headers().getDate("Date");
      return new Answer(response.code(), text, Optional.ofNullable(date).map(Date::toInstant));
    }
  }

  private Request request(
      String method, String path, String[] query, @Nullable JsonObject document) {
    HttpUrl.Builder url = HttpUrl.get(client.getBasePath() + path).newBuilder();
    for (int i = 0; i < query.length; i += 2) {
      url.addQueryParameter(query[i], query[i + 1]);
    }
    String type = method.equals("PATCH") ? "application/merge-patch+json" : "application/json";
    RequestBody body =
        document == null
            ? null
            : RequestBody.create(
                document.toString().getBytes(StandardCharsets.UTF_8), MediaType.get(type));
    // As client-go sends it. The keys for tokens come only as application/jwk-set+json.
    return ClientHeaders.addTo(
            new Request.Builder(), client, Map.of("Accept", "application/json, */*"))
        .url(url.build())
        .method(method, body)
        .build();
  }

  private static ApiFailure refused(String call, Response response, String text) {
    int status = response.code();
    String said =
        call
            + " was answered with "
            + status
            + ": "
            + Readiness.failingChecks(text).orElseGet(() -> messageOf(text));
    return new ApiFailure(status, said, null).retryAfter(RetryAfter.in(response));
  }

  private static String messageOf(String text) {
    try {
      String message = JsonDocument.text(JsonParser.parseString(text), "message");
      return PrintableText.text(message.isEmpty() ? text : message);
    } catch (JsonParseException e) {
      return PrintableText.text(text);
    }
  }

  private record Answer(int status, String text, Optional<Instant> date) {}
}
