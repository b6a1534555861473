package io.clusterrecovery.internal.stored;

import static java.util.Map.entry;

import io.clusterrecovery.internal.shared.plan.Task;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tasks as journals and plans have them, and as the stored text of a report ends with them. */
public final class StoredTasks {
  /** The line above the tasks of a printed plan or report. */
  public static final String HEADING = "What remains to do:";

  /** The start of a task's first line. */
  public static final String ITEM = "  - ";

  private static final Pattern SECTION =
      Pattern.compile("(?:^|\n)" + HEADING + "((?:\n  [- ] .*)++)(?:\n?$|(?=\nWARNING: ))");

  /** The beginnings of tasks in journals that have no subjects. A group is the subject's name. */
  private static final Map<TaskSubject, List<String>> EARLIER =
      Map.ofEntries(
          entry(TaskSubject.MISSING_MASTERS, List.of("Add new masters in place of ")),
          entry(TaskSubject.OLD_MEMBERS, List.of("Stop these members of the old cluster: ")),
          entry(TaskSubject.API_PORT, List.of("Close port ")),
          entry(
              TaskSubject.PEER_PORTS,
              List.of("Open the peer port", "Check that each member reaches")),
          entry(TaskSubject.ALARMS, List.of("Run 'etcdctl alarm disarm'")),
          entry(
              TaskSubject.DNS_UPDATE,
              List.of(
                  "Correct or delete the record ",
                  "Take \\S+ out of the service record ",
                  "Point the health check ")),
          entry(TaskSubject.TARGET_GROUP, List.of("Update the target group (\\S+) ")),
          entry(
              TaskSubject.CLUSTER_CHECK,
              List.of("Solve the problem that the check '(.+?)' has found: ")),
          entry(TaskSubject.ENDPOINT, List.of("(?:Check that|Make) .*the cluster's endpoint")),
          entry(TaskSubject.QUORUM_GUARD, List.of("Turn the quorum guard on again: ")),
          entry(TaskSubject.OLD_MACHINES, List.of("The nodes of these Machines are gone")),
          entry(TaskSubject.DEAD_NODE, List.of("The node (\\S+) is down\\.")),
          entry(TaskSubject.OPTIONAL_STEP, List.of("The optional step '(.+?)' is not done\\. ")));

  private StoredTasks() {}

  /** {@return a line of fields with tabs between them, then the text} */
  public static String write(Task task) {
    return task.parts().stream()
        .map(part -> "\t" + part.subject() + "\t" + part.word())
        .collect(Collectors.joining("", task.separator(), "\n" + task.text()));
  }

  public static Task read(String stored) {
    int end = stored.indexOf('\n');
    String[] fields = stored.substring(0, Math.max(end, 0)).split("\t", -1);
    List<Task.Part> parts = new ArrayList<>();
    for (int i = 1; i + 1 < fields.length; i += 2) {
      parts.add(new Task.Part(fields[i], fields[i + 1]));
    }
    return new Task(stored.substring(end + 1), fields[0], parts);
  }

  /** {@return whether a task that an earlier release has stored without a subject has this one} */
  public static boolean fitsEarlier(String subject, String task) {
    return EARLIER.entrySet().stream()
        .filter(kind ->
            subject.equals(kind.getKey().name()) || subject.startsWith(kind.getKey().of("")))
        .anyMatch(kind ->
            kind.getValue().stream()
                .map(start -> Pattern.compile(start).matcher(task))
                .anyMatch(text ->
                    text.lookingAt()
                        && (text.groupCount() == 0
                            || subject.equals(kind.getKey().of(text.group(1))))));
  }

  /** {@return the tasks at the end of a stored report, or of a text in Temporal's history} */
  public static List<String> tasksIn(String text) {
    Matcher section = SECTION.matcher(text);
    return section.find()
        ? Stream.of(section.group(1).split("\n" + ITEM, -1))
            .skip(1)
            .map(task -> task.replaceAll("\n +", " "))
            .toList()
        : List.of();
  }

  /** {@return such a text without its tasks} */
  public static String withoutTasks(String text) {
    return SECTION.matcher(text).replaceFirst("");
  }
}
