package io.clusterrecovery.site.internal.check;

import io.clusterrecovery.Code;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.text.ShortList;
import io.clusterrecovery.site.RecoveryReadiness.Finding;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Puts the findings of one cause together, for the screen. No answer depends on it. */
final class FindingGroups {
  private static final String ADDRESS = "\\d+(?:\\.\\d+){3}|\\[\\p{XDigit}*:[\\p{XDigit}:]+]";

  /** Member ids, times and amounts differ from host to host. */
  private static final Pattern MEASURED =
      Pattern.compile("\\b\\p{XDigit}{14,16}\\b|\\d{4}-[\\d-]+T[\\d:.]+Z|\\d+ (?:MiB|bytes|ms)\\b");

  /** One cure ends all findings with such a code, whichever file or call they name. */
  private static final Set<Code> CURED_TOGETHER =
      Set.of(Code.CERTIFICATE_EXPIRED, Code.WAIT_TIMED_OUT);

  private final Pattern hosts;

  FindingGroups(List<String> masters) {
    this.hosts = Pattern.compile(ADDRESS + "|" + HostMentions.of(masters));
  }

  List<List<Finding>> group(List<Finding> findings) {
    return List.copyOf(
        findings.stream()
            .collect(
                Collectors.groupingBy(
                    one ->
                        CURED_TOGETHER.contains(one.code())
                            ? mask(one.next())
                            : mask(one.found() + " " + one.next()),
                    LinkedHashMap::new,
                    Collectors.toList()))
            .values());
  }

  /**
   * {@return the first finding of a group, the other hosts that have it, and the number of the
   * rest}
   */
  String summarize(List<Finding> group) {
    String first = group.get(0).found();
    List<String> alike =
        group.stream()
            .map(Finding::found)
            .filter(found -> mask(found).equals(mask(first)))
            .toList();
    List<String> others =
        alike.stream()
            .flatMap(found -> findOtherHost(found, first).stream())
            .distinct()
            .sorted()
            .toList();
    return first
        + (others.isEmpty() ? "" : " Likewise for %s.".formatted(ShortList.all(others)))
        + (alike.size() == group.size()
            ? ""
            : " %s more of this kind: see %s."
                .formatted(group.size() - alike.size(), Setting.DETAILS));
  }

  private Optional<String> findOtherHost(String found, String first) {
    List<String> own = hosts.matcher(found).results().map(MatchResult::group).toList();
    List<String> shown = hosts.matcher(first).results().map(MatchResult::group).toList();
    return IntStream.range(0, Math.min(own.size(), shown.size()))
        .filter(i -> !own.get(i).equals(shown.get(i)))
        .mapToObj(own::get)
        .findFirst();
  }

  private String mask(String text) {
    return MEASURED.matcher(hosts.matcher(text).replaceAll("HOST")).replaceAll("N");
  }
}
