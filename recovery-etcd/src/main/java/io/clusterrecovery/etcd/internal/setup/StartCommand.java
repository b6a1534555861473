package io.clusterrecovery.etcd.internal.setup;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The command with which a unit starts etcd: a pure function of its command line, its variables,
 * and the script that its program may be.
 *
 * @param kind what runs etcd
 * @param program the program that the unit starts
 * @param flags etcd's flags, by their names without dashes
 * @param shell whether the program is a shell, and its last argument the text that starts etcd
 * @param extendable whether flags put behind the command line are etcd's
 */
public record StartCommand(
    Kind kind, String program, Map<String, String> flags, boolean shell, boolean extendable) {
  private static final Set<String> RUNTIMES = Set.of("docker", "podman", "nerdctl", "ctr", "rkt");
  private static final Set<String> SHELLS = Set.of("sh", "bash", "dash");
  private static final Pattern RUNTIME_IN_SCRIPT =
      Pattern.compile(
          "(?m)(?:^|[\\s/;&|(])(?:docker|podman|nerdctl|ctr|rkt)\\s+(?:[^\\n]*\\s)?run\\b");

  /** They name the member or its data, and no variable overrides them. */
  private static final Pattern FLAG_IN_SCRIPT =
      Pattern.compile(
          "\\s--?(?:name|data-dir|wal-dir|config-file|initial-[a-z-]+|force-new-cluster)\\b");

  private static final Pattern OPERATOR = Pattern.compile("[;&|]+|\\d*[<>].*");

  public enum Kind {
    /** The unit itself, or a shell or a script that passes the variables on. */
    UNIT,
    /** A container runtime. */
    CONTAINER,
    /** A script that gives etcd flags of its own. */
    SCRIPT
  }

  /** Copies the flags. */
  public StartCommand {
    flags = Map.copyOf(flags);
  }

  /**
   * Reads a command line.
   *
   * @param arguments the program and its arguments, as the unit has them
   * @param script the beginning of the program's text, if it is a script; empty otherwise
   */
  static StartCommand of(List<String> arguments, Map<String, String> environment, String script) {
    List<String> words = CommandLineTokenizer.bySystemd(arguments, environment);
    String program = words.isEmpty() ? "" : words.get(0);
    if (RUNTIMES.contains(name(program)) || RUNTIME_IN_SCRIPT.matcher(script).find()) {
      return new StartCommand(Kind.CONTAINER, program, Map.of(), false, false);
    }
    if (FLAG_IN_SCRIPT.matcher(script).find()) {
      return new StartCommand(Kind.SCRIPT, program, Map.of(), false, false);
    }
    int text = words.indexOf("-c") + 1;
    return SHELLS.contains(name(program)) && text > 0 && text < words.size()
        ? ofShell(program, CommandLineTokenizer.byShell(words.get(text), environment))
        : new StartCommand(Kind.UNIT, program, flags(behindEtcd(words)), false, true);
  }

  private static StartCommand ofShell(String program, String text) {
    if (RUNTIME_IN_SCRIPT.matcher(text).find()) {
      return new StartCommand(Kind.CONTAINER, program, Map.of(), false, false);
    }
    List<String> behind = behindEtcd(CommandLineTokenizer.of(text));
    int end = 0;
    while (end < behind.size() && !OPERATOR.matcher(behind.get(end)).matches()) {
      end++;
    }
    return new StartCommand(
        Kind.UNIT, program, flags(behind.subList(0, end)), true, end == behind.size());
  }

  /** Programs such as {@code nice} may stand before etcd. */
  private static List<String> behindEtcd(List<String> words) {
    int etcd = 0;
    while (etcd < words.size() && !name(words.get(etcd)).equals("etcd")) {
      etcd++;
    }
    int first = etcd == words.size() ? 1 : etcd + 1;
    return words.subList(Math.min(first, words.size()), words.size());
  }

  /** As Go's package {@code flag} reads them: one dash or two, and the last one counts. */
  static Map<String, String> flags(List<String> words) {
    Map<String, String> flags = new LinkedHashMap<>();
    for (int i = 0; i < words.size() && words.get(i).startsWith("-"); i++) {
      String flag = words.get(i).replaceFirst("^--?", "");
      int equals = flag.indexOf('=');
      if (equals >= 0) {
        flags.put(flag.substring(0, equals), flag.substring(equals + 1));
      } else if (i + 1 < words.size() && isValue(words.get(i + 1))) {
        i++;
        flags.put(flag, words.get(i));
      } else {
        flags.put(flag, "true");
      }
    }
    return flags;
  }

  static boolean isValue(String word) {
    return !word.startsWith("-") || word.matches("-\\d+");
  }

  private static String name(String program) {
    return program.substring(program.lastIndexOf('/') + 1);
  }
}
