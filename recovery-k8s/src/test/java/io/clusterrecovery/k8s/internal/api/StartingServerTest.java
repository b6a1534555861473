package io.clusterrecovery.k8s.internal.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpExchange;
import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.LocalServer;
import io.clusterrecovery.testkit.FakeClock;
import io.kubernetes.client.openapi.ApiClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server that starts after a time of the test's clock, and until then answers as it is told. */
class StartingServerTest {
  private final FakeClock clock = new FakeClock();
  private final List<Long> askedAt = new ArrayList<>();
  private Duration startsAfter = Duration.ofSeconds(12);
  private int before = 429;
  private int after = 200;
  private String retryAfter = "";
  @AutoClose private final LocalServer server = new LocalServer(this::handle);

  @ParameterizedTest
  @CsvSource({"429, 5", "503, 5", "429, ''", "403, ''", "401, ''"})
  void read_serverStarts_isWaitedFor(int status, String seconds) {
    before = status;
    retryAfter = seconds;
    assertThat(read()).isEqualTo("there");
  }

  @Test
  void read_serverSaysWhenToAskAgain_isLeftAloneUntilThen() {
    retryAfter = "5";
    read();
    assertThat(askedAt).containsExactly(0L, 5L, 10L, 15L);
  }

  @Test
  void read_serverHasStartedAndRefusesTheClient_isRefusedAtOnce() {
    startsAfter = Duration.ZERO;
    after = 403;
    assertThat(refused().code()).isEqualTo(Code.API_ACCESS_DENIED);
    assertThat(clock.elapsed()).isLessThan(Duration.ofSeconds(3));
  }

  @ParameterizedTest
  @CsvSource({"429, API_UNREACHABLE", "403, API_ACCESS_DENIED"})
  void read_serverNeverStarts_isRefusedAfterAMinuteWithItsWords(int status, Code code) {
    startsAfter = Duration.ofHours(1);
    before = status;
    RefusedException refused = refused();
    assertThat(refused.code()).isEqualTo(code);
    assertThat(refused).hasMessageContaining("was answered with " + status);
    assertThat(clock.elapsed()).isBetween(Duration.ofSeconds(59), Duration.ofSeconds(62));
  }

  private RefusedException refused() {
    RefusedException refused = catchThrowableOfType(RefusedException.class, this::read);
    assertThat(refused).isNotNull();
    return refused;
  }

  private String read() {
    KubeApi api = KubeApi.of(new ApiClient().setBasePath(server.url()));
    ApiCalls calls = new ApiCalls(api, RunContext.builder().clock(clock).build());
    return calls.read("read it", () -> JsonDocument.text(api.get("/it").body(), "is"));
  }

  private void handle(HttpExchange exchange) throws IOException {
    boolean started = clock.elapsed().compareTo(startsAfter) >= 0;
    int status = started ? after : before;
    if (exchange.getRequestURI().getPath().equals("/readyz")) {
      status = started ? 200 : 500;
    } else {
      askedAt.add(clock.elapsed().toSeconds());
    }
    if (!started && !retryAfter.isEmpty()) {
      exchange.getResponseHeaders().set("Retry-After", retryAfter);
    }
    JsonObject body = new JsonObject();
    body.addProperty("is", "there");
    exchange.sendResponseHeaders(status, 0);
    exchange.getResponseBody().write(body.toString().getBytes(StandardCharsets.UTF_8));
    exchange.close();
  }
}
