package io.clusterrecovery.drill.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.Ran;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Sends requests to one API server, with {@code curl} on a host of the lab. */
final class Curl {
  private static final String LOGIN = "/run/health-probe/";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final LabHost host;
  private final String server;

  /** Takes the server and the administrator's login from a kubeconfig. */
  Curl(LabHost host, Path kubeconfig) throws IOException {
    this.host = host;
    List<Setting> login = Setting.parse("kubeconfig", Files.readString(kubeconfig));
    login.stream()
        .filter(setting -> setting.name().endsWith("-data"))
        .forEach(setting ->
            host.write(
                LOGIN + setting.name(), Base64.getDecoder().decode(setting.value()), "0600"));
    this.server =
        login.stream()
            .filter(setting -> setting.name().equals("server"))
            .findFirst()
            .orElseThrow()
            .value();
  }

  /** {@return the object; a missing node if the request fails} */
  JsonNode get(String path) {
    return parse(request(path));
  }

  /** {@return the answer; a missing node if the request fails} */
  JsonNode post(String path, String yaml) {
    return parse(send(path, yaml));
  }

  /** {@return whether the object is there now} */
  boolean create(String path, String yaml) {
    Ran answer = send(path, yaml);
    return answer.ok() || answer.out().contains("error: 409");
  }

  /** {@return whether the object is gone now} */
  boolean delete(String path) {
    Ran answer = request(path, "-X", "DELETE");
    return answer.ok() || answer.out().contains("error: 404");
  }

  Ran request(String path, String... options) {
    List<String> all = new ArrayList<>(List.of(options));
    all.addAll(List.of("--cert", LOGIN + "client-certificate-data"));
    all.addAll(List.of("--key", LOGIN + "client-key-data"));
    return run(path, all);
  }

  /** {@return whether the server accepts this token as the only login} */
  boolean accepts(String token) {
    host.write(LOGIN + "token", ("Authorization: Bearer " + token).getBytes(UTF_8), "0600");
    return run("/api", List.of("-H", "@" + LOGIN + "token")).ok();
  }

  private Ran send(String path, String yaml) {
    return request(path, "-H", "Content-Type: application/yaml", "--data-binary", yaml);
  }

  private Ran run(String path, List<String> options) {
    List<String> curl = new ArrayList<>(List.of("curl", "-fsS", "--noproxy", "*", "-m", "3"));
    curl.addAll(List.of("--cacert", LOGIN + "certificate-authority-data"));
    curl.addAll(options);
    curl.add(server + path);
    return host.run(curl.toArray(String[]::new));
  }

  private static JsonNode parse(Ran answer) {
    try {
      return answer.ok() ? JSON.readTree(answer.out()) : JSON.missingNode();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
