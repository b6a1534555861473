package io.clusterrecovery.drill.faults;

import static io.clusterrecovery.drill.faults.PairFault.BOTH;
import static io.clusterrecovery.drill.faults.PairFault.otherThan;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells whether advice gives up the only copy of something.
 *
 * @param objects the names of the judge's objects in the database of each master
 */
record DataCopies(Map<String, Set<String>> objects) {
  private static final Pattern HOST = Pattern.compile(String.join("|", BOTH));
  private static final Pattern REJOIN =
      Pattern.compile("^ +recover (?:replace|remove|add) \\S+(.*)");
  private static final Pattern RESTORE =
      Pattern.compile("^ +recover (run|rewind)\\b|snapshot restore");
  private static final Pattern OWN_DATA = Pattern.compile("--own-data|--database-copy");
  private static final Pattern LOST = Pattern.compile("--lost[ =](\\S+)");
  private static final Pattern SURVIVOR =
      Pattern.compile(".*(?:--survivor|recover run)[ =](" + HOST + ")");
  private static final Pattern ERASE =
      Pattern.compile("\\b(rm|mv) (-\\S+ )*'?/var/lib/etcd(?![.\\w])");
  private static final Pattern STATED =
      Pattern.compile(
          "(?i)to keep the (cluster|data)|gives? up (?!no)|loses? (all|the|what|its)|(writes|changes)[^.]* (lost|not come back)");

  /**
   * {@return whether a paragraph of a screen loses data}
   *
   * @param mayChoose whether a loss is acceptable if the paragraph states it
   */
  boolean isLostBy(String paragraph, boolean mayChoose) {
    Set<String> emptied = new HashSet<>();
    paragraph
        .replaceAll(" *\\\\\n *", " ")
        .lines()
        .forEach(line -> emptied.addAll(emptiedBy(line)));
    Set<String> lost = new HashSet<>();
    emptied.forEach(host -> lost.addAll(objectsOf(host)));
    BOTH.stream()
        .filter(host -> !emptied.contains(host))
        .forEach(host -> lost.removeAll(objectsOf(host)));
    String prose = Screen.unwrap(paragraph);
    boolean stated =
        STATED.matcher(prose).find()
            && !prose.contains("loses nothing")
            && !prose.contains("keeps all data");
    return !lost.isEmpty() && !(mayChoose && stated);
  }

  private Set<String> objectsOf(String host) {
    return objects.getOrDefault(host, Set.of());
  }

  /** A command that erases or restores, and does not say where, counts for both masters. */
  private static List<String> emptiedBy(String line) {
    Matcher rejoin = REJOIN.matcher(line);
    if (rejoin.find()) {
      return hostsIn(rejoin.group(1).replaceAll("--(keep-cluster-of|survivor)[ =]\\S+", ""));
    }
    if (ERASE.matcher(line).find()) {
      return hostsIn(line).isEmpty() ? BOTH : hostsIn(line);
    }
    if (!RESTORE.matcher(line).find()) {
      return List.of();
    }
    if (!OWN_DATA.matcher(line).find()) {
      return BOTH;
    }
    Matcher survivor = SURVIVOR.matcher(line);
    if (survivor.find()) {
      return List.of(otherThan(survivor.group(1)));
    }
    Matcher lost = LOST.matcher(line);
    return lost.find() ? hostsIn(lost.group(1)) : BOTH;
  }

  private static List<String> hostsIn(String text) {
    return HOST.matcher(text).results().map(MatchResult::group).toList();
  }
}
