package io.clusterrecovery.ssh.internal.openssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.ssh.internal.ConnectLimits;
import io.clusterrecovery.ssh.internal.Defaults;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.SshName;
import io.clusterrecovery.ssh.internal.config.JumpSpec;
import io.clusterrecovery.ssh.internal.config.SshConfig;
import io.clusterrecovery.ssh.internal.shell.LocalProcess;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A host with the settings that ssh itself reports for it.
 *
 * @param name the name that ssh gets
 * @param options the arguments before that name
 * @param values the output of {@code ssh -G}, by keyword
 */
public record SshTarget(
    String name, List<String> options, Map<String, List<String>> values, @Nullable SshTarget jump) {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  /** The older way to write ProxyJump. */
  private static final Pattern JUMP_COMMAND =
      Pattern.compile("ssh(?: -q)? (?:-W %h:%p(?: -q)? (\\w[\\w.@-]*)|(\\w[\\w.@-]*) -W %h:%p)");

  /**
   * Asks ssh. Connects to nothing.
   *
   * @param file the configuration in place of the user's
   * @param via the jump host in place of the configured one
   */
  public static SshTarget resolve(
      String name, Optional<Path> file, List<String> options, @Nullable SshTarget via) {
    List<String> config =
        file.map(path -> List.of("-F", path.toAbsolutePath().toString())).orElse(List.of());
    return resolve(name, config, options, via, 0);
  }

  /** {@return the argument that sets a keyword to these files} */
  public static String option(String keyword, List<Path> files) {
    return files.stream()
        .map(SshPrograms::quote)
        .collect(Collectors.joining(" ", "-o" + keyword + "=", ""));
  }

  private static SshTarget resolve(
      String name, List<String> config, List<String> more, @Nullable SshTarget via, int depth) {
    JumpSpec.requireNoCircle(name, depth);
    List<String> options = Stream.concat(config.stream(), more.stream()).toList();
    SshTarget target = new SshTarget(SshName.host(name), options, query(name, options), via);
    String jumps = target.jumps();
    if (via != null || jumps.isEmpty()) {
      return target;
    }
    // As ssh does it: the last hop gets the earlier ones as its own (main in OpenSSH's ssh.c).
    int comma = jumps.lastIndexOf(',');
    JumpSpec last = JumpSpec.parse(jumps.substring(comma + 1)).get(0);
    List<String> ofHop = new ArrayList<>();
    Optional.ofNullable(last.user()).ifPresent(user -> ofHop.add("-l" + SshName.user(user)));
    Optional.ofNullable(last.port()).ifPresent(port -> ofHop.add("-p" + port));
    if (comma > 0) {
      ofHop.add("-oProxyJump=" + jumps.substring(0, comma));
    }
    return new SshTarget(
        name, options, target.values, resolve(last.host(), config, ofHop, null, depth + 1));
  }

  private String jumps() {
    Matcher command = JUMP_COMMAND.matcher(value("proxycommand").orElse(""));
    // An ssh in a ProxyCommand does not inherit -F.
    return command.matches() && !options.contains("-F")
        ? Objects.requireNonNullElse(command.group(1), command.group(2))
        : value("proxyjump").orElse("");
  }

  private static Map<String, List<String>> query(String name, List<String> options) {
    Failures failures = new Failures(name);
    List<String> words =
        Stream.of(List.of("ssh", "-G", "-T"), options, List.of("--", name))
            .flatMap(List::stream)
            .toList();
    Process process =
        SshPrograms.start(new ProcessBuilder(words).redirectInput(SshPrograms.NOTHING), failures);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    try {
      if (!new LocalProcess(process, out, err).await(LIMIT)) {
        throw SshConfig.unreadable(
            "'ssh -G %s' did not end within %s s.".formatted(name, LIMIT.toSeconds()), null);
      }
    } catch (InterruptedException e) {
      throw failures.interrupted("reading the SSH configuration", "nothing", e);
    } finally {
      SshPrograms.end(process);
    }
    if (process.exitValue() != 0) {
      throw SshConfig.unreadable(SshLog.quote(err.toString(UTF_8)), null);
    }
    return out.toString(UTF_8)
        .lines()
        .map(line -> line.split(" ", 2))
        .filter(line -> line.length == 2)
        .collect(
            Collectors.groupingBy(
                line -> line[0], Collectors.mapping(line -> line[1], Collectors.toList())));
  }

  /** {@return the first value of a keyword in lower case, unless that is "none"} */
  Optional<String> value(String keyword) {
    return all(keyword).stream().findFirst().filter(value -> !value.equals("none"));
  }

  List<String> all(String keyword) {
    return values.getOrDefault(keyword, List.of());
  }

  public String host() {
    return value("hostname").orElse(name);
  }

  public int port() {
    return value("port").map(Integer::parseInt).orElse(Defaults.PORT);
  }

  public String user() {
    return value("user").orElse("");
  }

  public String address() {
    return SshName.address(host(), port());
  }

  public Optional<Duration> connectTimeout() {
    return value("connecttimeout").flatMap(ConnectLimits::parse);
  }

  boolean hasProxyCommand() {
    return jump == null && value("proxycommand").isPresent();
  }

  /**
   * {@return the socket at which the person's shared connection would be} One that asks before each
   * use does not count.
   */
  Optional<String> sharedSocket() {
    return value("controlmaster").orElse("").endsWith("ask")
        ? Optional.empty()
        : value("controlpath");
  }

  /** {@return a value that is equal for targets which may use one connection} */
  List<Object> key() {
    return List.of(name, values, jump == null ? List.of() : jump.key());
  }

  /** The values can have secrets, as in SetEnv. */
  @Override
  public String toString() {
    return name;
  }
}
