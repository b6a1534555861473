package io.clusterrecovery.internal.stored;

import io.clusterrecovery.Plan;
import io.clusterrecovery.internal.shared.plan.OldData;
import io.clusterrecovery.internal.shared.plan.OldData.Position;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Remark;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** {@link OldData} as journals, plans and the state of a single restore have it. */
public final class StoredOldData {
  private static final Pattern NUMBERED = Pattern.compile("(returned-|forced-|)(\\d{1,18})");

  private StoredOldData() {}

  /** {@return a line for each member} */
  public static String write(OldData data) {
    return data.members().entrySet().stream()
        .map(one -> one.getKey() + "\t" + write(one.getValue()))
        .collect(Collectors.joining("\n"));
  }

  static String write(Position position) {
    return switch (position.kind()) {
      case REVISION -> "" + position.number();
      case UNREAD -> "unread";
      case DAMAGED -> "damaged";
      case APART -> "apart";
      case RETURNED -> "returned-" + position.number();
      case FORCED -> "forced-" + position.number();
    };
  }

  public static OldData read(String text) {
    return new OldData(
        text.lines()
            .map(line -> line.split("\t", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> readPosition(pair[1]))));
  }

  /** A word of a later version tells no revision, as unread data does. */
  static Position readPosition(String text) {
    Matcher numbered = NUMBERED.matcher(text);
    if (!numbered.matches()) {
      return switch (text) {
        case "damaged" -> OldData.DAMAGED;
        case "apart" -> OldData.APART;
        default -> OldData.UNREAD;
      };
    }
    long number = Long.parseLong(numbered.group(2));
    return switch (numbered.group(1)) {
      case "returned-" -> OldData.returned(number);
      case "forced-" -> OldData.forced(number);
      default -> OldData.at(number);
    };
  }

  /** {@return what an accepted restore gives up} Early releases have only a remark for that. */
  public static OldData acceptedIn(Plan plan) {
    OldData noted = OldData.in(plan);
    Pattern remark = Pattern.compile("^The survivor's own data is at revision (\\d+)");
    return plan.all(Remark.class).stream()
        .filter(any -> noted.isEmpty())
        .flatMap(note -> remark.matcher(note.text()).results())
        .map(found -> OldData.upTo(Long.parseLong(found.group(1))))
        .findFirst()
        .orElse(noted);
  }
}
