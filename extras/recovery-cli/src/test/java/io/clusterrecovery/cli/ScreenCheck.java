package io.clusterrecovery.cli;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.internal.shared.Vocabulary;
import io.clusterrecovery.site.Diagnosis;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Finds advice on a command's screens that a person could not follow there. {@code
 * AdvisedCommandsTest} gives it the generated stories.
 */
public final class ScreenCheck implements BiFunction<String, Object, List<String>> {
  private static final Pattern JAVA =
      Pattern.compile(
          "\\b[a-z]\\w+\\((?!s\\))|\\b(QuorumRestorer|MemberExpander|\\w+Exception)\\b|"
              + Vocabulary.UNAVAILABLE);
  private static final Pattern QUOTED = Pattern.compile("(?<!\\w)'([^']+)'");
  private static final Pattern OPTION =
      Pattern.compile(
          "(?<![\\w-])(--[a-z][a-z-]+)(?:(?: \\S+)? \\(an option of recover (\\w+)\\))?");
  private static final Set<String> OF_ETCD = Set.of("--force-new-cluster", "--listen-peer-urls");

  private final CommandLine recover = Recover.commandLine(Path.of(""));

  /** {@return the faults in each form of this plan, report, failure or diagnosis} */
  @Override
  public List<String> apply(String command, Object shown) {
    Vocabulary words = new RecoverVocabulary(spec(command));
    if (shown instanceof RunbookPlan plan) {
      return findFaults(command, plan.summaryIn(words), plan.textIn(words), plan.detailsIn(words));
    }
    if (shown instanceof Report report) {
      return findFaults(command, report.summaryIn(words), report.textIn(words));
    }
    if (shown instanceof Diagnosis found) {
      found.advice().stream()
          .flatMap(advice -> found.commands(advice).stream())
          .filter(line -> line.startsWith("recover "))
          .forEach(line ->
              recover.parseArgs(Stream.of(line.split(" ", -1)).skip(1).toArray(String[]::new)));
      return findFaults(
          command,
          found.textIn(words).replace("\\\n", "").replaceAll("(?m)^  (recover|ssh) .*", ""));
    }
    return findFaults(
        command, words.apply(String.valueOf(((RecoveryException) shown).getMessage())));
  }

  private List<String> findFaults(String command, String... screens) {
    String text =
        String.join(" ", screens)
            .replaceAll("\\s+", " ")
            .replaceAll("(an option of )'([^']+)'", "$1$2");
    List<String> faults = new ArrayList<>();
    JAVA.matcher(text).results().forEach(call -> faults.add(command + " shows " + call.group()));
    QUOTED
        .matcher(text)
        .results()
        .map(quoted -> quoted.group(1))
        .filter(line -> line.matches("recover .* --.*"))
        .forEach(line -> faults.addAll(findUnknown(line.split(" ", -1)[1], line)));
    faults.addAll(findUnknown(command, QUOTED.matcher(text).replaceAll("VALUE")));
    return faults;
  }

  private List<String> findUnknown(String command, String text) {
    return OPTION
        .matcher(text)
        .results()
        .filter(option -> !OF_ETCD.contains(option.group(1)))
        .filter(option ->
            spec(option.group(2) == null ? command : option.group(2)).findOption(option.group(1))
                == null)
        .map(option -> command + " rejects " + option.group())
        .toList();
  }

  private CommandSpec spec(String command) {
    return requireNonNull(recover.getSubcommands().get(command), command).getCommandSpec();
  }
}
