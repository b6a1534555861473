package io.clusterrecovery.many;

import static java.util.Map.entry;

import io.clusterrecovery.cli.RunArguments;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Words the SDK's advice as {@code recover} does, except where {@code bin/many} has another way.
 */
final class ManyWords {
  /** A blank stands for any white space, because a line may have been broken there. */
  private static final List<Map.Entry<Pattern, String>> WORDS =
      List.of(
          words("see --verbose", "see 'bin/many ID plan CLUSTER'"),
          words("(?<!Leave.out.)--hold-controllers", "'recover run --hold-controllers'"),
          words("--ask-etcd-password, or in the variable", "the worker's variable"),
          words("--ask-sudo-password, or in", "the worker's variable"),
          words("--system-ssh", "'ssh: {system: true}' in the site file"),
          words("--no-forwarding", "'ssh: {forwarding: false}' in the site file"),
          words("--ask-key-password", "the worker's variable RECOVER_ETCD_KEY_PASSWORD"),
          words("'recover resume RUN (--new \\S+)'", "$1 at the cluster's next start"),
          words("'recover resume RUN[^']*'", "'bin/many ID start FILE'"),
          words("(accept a new plan:) 'recover run'", "$1 'bin/many ID start FILE'"),
          words(
              " Without a runbook, put the old data back with 'recover rollback', then restore again\\.",
              ""),
          words("into the run's folder,", "into the worker's journal,"),
          words("Resume the run(book)?\\b", "Start the cluster again"),
          words("resume the run(book)?\\b|run the step again", "start the cluster again"),
          words("Keep the journal in a database\\.", "Give the workers --journal."));

  private ManyWords() {}

  private static Map.Entry<Pattern, String> words(String ofRecover, String ofMany) {
    return entry(Pattern.compile(ofRecover.replace(" ", "\\s+")), ofMany);
  }

  static String of(String text) {
    String worded = RunArguments.reword(text);
    for (Map.Entry<Pattern, String> word : WORDS) {
      worded = word.getKey().matcher(worded).replaceAll(word.getValue());
    }
    return worded;
  }
}
