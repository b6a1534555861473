package io.clusterrecovery.drill.outages;

import io.clusterrecovery.drill.Check;
import io.clusterrecovery.drill.LeftTasks;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The tasks that are really left after a command in the lab of an outage. */
final class OutageTasks {
  private static final Pattern LOST = Pattern.compile("--lost[\\s\\\\]+(\\S+)");

  /** A lab begins with the masters 0 to 2. */
  private static final Pattern OTHER_MASTERS =
      Pattern.compile(
          "--new[\\s\\\\]+master-[3-9]|--(replace|from)-machines|(?s)^recover remove(?!.*--discard)");

  private OutageTasks() {}

  /** {@return whether a command has ended with the tasks that are left} */
  static Check check(Outage outage, String command, List<String> printed) {
    List<String> optional = outage.kind().optionalTasks();
    Predicate<String> counts = task -> optional.stream().noneMatch(task::startsWith);
    return LeftTasks.check(
        after(outage, command).stream().filter(counts).toList(),
        printed.stream().filter(counts).toList());
  }

  /** {@return their beginnings} A member that joins again on its host leaves none. */
  private static List<String> after(Outage outage, String command) {
    List<String> left = new ArrayList<>();
    LOST.matcher(command)
        .results()
        .map(lost -> List.of(lost.group(1).split(",", -1)))
        .forEach(lost -> {
          left.add(LeftTasks.wiping(lost));
          if (!command.contains("--new")) {
            left.add("Add new masters in place of " + String.join(", ", lost));
          }
        });
    if (OTHER_MASTERS.matcher(command).find()) {
      left.add(LeftTasks.SITE_FILE);
    }
    if (command.startsWith("recover rewind") && !command.contains("--plan")) {
      left.add("Keep the snapshot from before the rewind");
    }
    if (command.contains("--abandon") && command.contains("--release-controllers")) {
      left.add("Check in a minute");
    }
    if (command.startsWith("recover renew")) {
      left.addAll(outage.renewalTasks());
    }
    return left;
  }
}
