package io.clusterrecovery.k8s.internal.access;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.ControlPlane;
import io.clusterrecovery.k8s.KubeAccess;
import io.clusterrecovery.k8s.LocalServer;
import io.kubernetes.client.openapi.ApiClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import okhttp3.Request;
import okhttp3.Response;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls with kubeconfigs, to a server that records them and that a proxy could be too. */
class KubeconfigClientTest {
  private static final String PRINT =
      """
      n=$(($(cat runs 2>/dev/null || echo 0) + 1)); echo $n > runs
      printf %s "$KUBERNETES_EXEC_INFO" > info
      echo '{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential",
        "status": {"token": "token-'$n'", "expirationTimestamp": "UNTIL"}}'
      """;

  @TempDir Path folder;
  private final List<Headers> headers = new ArrayList<>();
  private final List<String> asked = new ArrayList<>();
  private String refused = "";
  private Map<String, String> environment = Map.of();
  @AutoClose private final LocalServer server = new LocalServer(this::handle);

  @Test
  void call_tokenFile_isPreferredAndReadAgain() throws IOException {
    Path file = Files.writeString(folder.resolve("token"), "first\n");
    ApiClient client = client("{token: fixed, tokenFile: token}");
    call(client);
    Files.writeString(file, "second\n");
    call(client);
    Files.delete(file);
    call(client);
    assertThat(sent("Authorization"))
        .containsExactly("Bearer first", "Bearer second", "Bearer second");
  }

  @Test
  void call_tokenWithNewline_isSentWithout() throws IOException {
    call(client("{token: \"fixed\\n\"}"));
    assertThat(sent("Authorization")).containsExactly("Bearer fixed");
  }

  @ParameterizedTest
  @CsvSource({"2001-01-01T00:00:00Z, token-3", "2999-01-01T00:00:00Z, token-1"})
  void call_pluginsToken_isFetchedAgainWhenItHasExpired(String until, String last)
      throws IOException {
    ApiClient client = client(plugin(PRINT.replace("UNTIL", until)));
    call(client);
    call(client);
    assertThat(sent("Authorization")).hasSize(2).last().isEqualTo("Bearer " + last);
  }

  @Test
  void call_serverRefusesThePluginsToken_isRepeatedWithANewOne() throws IOException {
    refused = "Bearer token-1";
    assertThat(call(client(plugin(PRINT)))).isEqualTo(200);
    assertThat(sent("Authorization")).containsExactly("Bearer token-1", "Bearer token-2");
  }

  @Test
  void call_serverRefusesAFixedToken_isNotRepeated() throws IOException {
    refused = "Bearer fixed";
    assertThat(call(client("{token: fixed}"))).isEqualTo(401);
    assertThat(asked).hasSize(1);
  }

  @Test
  void plan_loginByToken_recommendsACertificate() throws IOException {
    ApiClient token = client("{token: fixed}");
    assertThat(plan(token).notes()).anyMatch(note -> note.contains("use a client certificate"));
    assertThat(plan(client("{}")).notes()).noneMatch(note -> note.contains("certificate"));
  }

  private static Plan plan(ApiClient client) {
    return ControlPlane.on(client).build().prepare(RunContext.standalone()).plan();
  }

  @Test
  void client_plugin_isToldOfTheCluster() throws IOException {
    client(plugin(PRINT).replace("exec: {", "exec: {provideClusterInfo: true, "));
    JsonObject info =
        JsonParser.parseString(Files.readString(folder.resolve("info"))).getAsJsonObject();
    assertThat(info)
        .hasToString(
            """
            {"kind":"ExecCredential","apiVersion":"client.authentication.k8s.io/v1",\
            "spec":{"cluster":{"server":"%s"},"interactive":false}}\
            """
                .formatted(server.url()));
  }

  @Test
  void client_pluginFails_isRefusedWithItsWords() throws IOException {
    assertThat(refusal(plugin("echo Log in first. >&2; exit 3")))
        .contains("plugin sh of exec failed: exit code 3: Log in first.");
  }

  @Test
  void client_pluginPrintsSomethingElse_isRefusedWithoutQuotingIt() throws IOException {
    assertThat(refusal(plugin("echo '{very-secret'")))
        .contains("plugin sh of exec failed")
        .doesNotContain("secret");
    assertThat(refusal(plugin("echo '{}'"))).contains("ExecCredential");
  }

  @Test
  void client_pluginIsMissing_isRefusedWithTheHint() throws IOException {
    String user =
        "{exec: {apiVersion: client.authentication.k8s.io/v1, command: ./not-there,"
            + " installHint: Install it from the shop.}}";
    assertThat(refusal(user))
        .contains(folder.resolve("not-there").toString(), "Install it from the shop");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{tokenFile: not-there}| tokenFile",
        "{token: 'a b'}| token is not a token",
        "{as-groups: [admins]}| as-groups",
        "{client-certificate-data: YQ==}| client-key",
        "{username: me}| password",
        "{username: me, password: very-secret, token: other}| token and a username",
        "{auth-provider: {name: unheard}}| auth-provider 'unheard'",
        "{exec: {apiVersion: client.authentication.k8s.io/v1}}| command",
        "{exec: {apiVersion: v7, command: sh}}| apiVersion",
        "{exec: {apiVersion: client.authentication.k8s.io/v1, command: sh, interactiveMode: Always}}| interactiveMode",
      })
  void client_fieldThatCannotBeUsed_isRefusedByItsName(String user, String field)
      throws IOException {
    assertThat(refusal(user)).contains(field).doesNotContain("secret");
  }

  @Test
  void call_as_isMadeWithKubectlsHeaders() throws IOException {
    call(
        client(
            """
            {token: fixed, as: jane, as-uid: 17, as-groups: [admins, "a b"],
             as-user-extra: {"example.com/why": [restore, night]}}
            """));
    assertThat(sent("Impersonate-User")).containsExactly("jane");
    assertThat(sent("Impersonate-Uid")).containsExactly("17");
    assertThat(sent("Impersonate-Group")).containsExactly("admins", "a b");
    assertThat(sent("Impersonate-Extra-example.com%2Fwhy")).containsExactly("restore", "night");
  }

  @Test
  void call_proxyUrl_goesThroughTheProxy() throws IOException {
    String cluster = "{server: 'http://api.invalid:6443', proxy-url: '%s'}".formatted(server.url());
    assertThat(call(client(cluster, "{}"))).isEqualTo(200);
    assertThat(asked).containsExactly("http://api.invalid:6443/version");
  }

  @Test
  void call_proxyOfTheEnvironment_isUsedUnlessNoProxyNamesTheServer() throws IOException {
    environment = Map.of("http_proxy", server.address());
    assertThat(call(client("{server: 'http://api.invalid:6443'}", "{}"))).isEqualTo(200);
    assertThat(call(client("{}"))).isEqualTo(200);
    assertThat(asked).containsExactly("http://api.invalid:6443/version", "/version");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://me:very-secret@proxy:1",
        "very-secret proxy",
        "socks5://me:very-secret@a"
      })
  void client_proxyThatCannotBeUsed_isRefusedByTheFieldsName(String proxy) throws IOException {
    String cluster = "{server: 'http://api.invalid', proxy-url: '%s'}".formatted(proxy);
    RefusedException refused =
        catchThrowableOfType(RefusedException.class, () -> client(cluster, "{}"));
    assertThat(refused).hasMessageContaining("proxy-url");
    assertThat(refused.getMessage()).doesNotContain("secret");
  }

  @Test
  void clientForTunnel_proxyThatCannotBeUsed_isIgnored() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("tunnelled"),
            """
            current-context: c
            contexts: [{name: c, context: {cluster: c, user: u}}]
            clusters: [{name: c, cluster: {server: '%s', proxy-url: 'https://proxy.invalid'}}]
            users: [{name: u, user: {}}]
            """
                .formatted(server.url()));

    assertThat(call(KubeAccess.kubeconfig(file).clientForTunnel())).isEqualTo(200);
  }

  private String plugin(String script) throws IOException {
    Path file = Files.writeString(folder.resolve("plugin"), "cd " + folder + "\n" + script);
    return """
    {exec: {apiVersion: client.authentication.k8s.io/v1, command: sh, args: ['%s']}}
    """
        .formatted(file);
  }

  private String refusal(String user) throws IOException {
    RefusedException refused = catchThrowableOfType(RefusedException.class, () -> client(user));
    assertThat(refused).isNotNull();
    return requireNonNull(refused.getMessage());
  }

  private ApiClient client(String user) throws IOException {
    return client("{server: '%s'}".formatted(server.url()), user);
  }

  private ApiClient client(String cluster, String user) throws IOException {
    String text =
        """
        current-context: it
        contexts: [{name: it, context: {cluster: it, user: me}}]
        clusters: [{name: it, cluster: %s}]
        users: [{name: me, user: %s}]
        """
            .formatted(cluster, user.strip());
    Path file = Files.writeString(folder.resolve("config"), text);
    return new AccessSource.Kubeconfig(List.of(file), environment).client(Optional.empty(), true);
  }

  private static int call(ApiClient client) throws IOException {
    Request request = new Request.Builder().url(client.getBasePath() + "/version").build();
    try (Response response = client.getHttpClient().newCall(request).execute()) {
      return response.code();
    }
  }

  private List<String> sent(String header) {
    return headers.stream().flatMap(each -> each.getOrDefault(header, List.of()).stream()).toList();
  }

  private void handle(HttpExchange exchange) throws IOException {
    headers.add(exchange.getRequestHeaders());
    asked.add(exchange.getRequestURI().toString());
    boolean no = refused.equals(exchange.getRequestHeaders().getFirst("Authorization"));
    exchange.sendResponseHeaders(no ? 401 : 200, -1);
    exchange.close();
  }
}
