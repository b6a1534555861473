package io.clusterrecovery.cli;

import static java.util.Map.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Shows the Java calls in the SDK's advice as the options and site keys that do the same. */
final class OptionWords {
  private static final int WIDTH = 80;

  private static final List<Map.Entry<String, String>> WORDS =
      List.of(
          entry("\\brewind\\(\\)\\s+or\\s+|MemberExpander\\s+or\\s+", ""),
          entry("\\bcall(?=\\s+from(OwnData|DatabaseCopy)\\()", "use"),
          entry("\\bfromOwnData\\(\\)", "--own-data"),
          entry("\\bfromDatabaseCopy\\(\\)", "--database-copy"),
          entry("\\bfromSnapshot\\(…\\)", "--snapshot"),
          entry(
              "\\blost\\(\"([^\"]*)\"\\)",
              "--former $1, or with --lost $1 if it is a master of the site"),
          entry("\\blost\\(…\\)", "--lost"),
          entry("\\bacceptUncheckedHost\\(\"([^\"]*)\"\\)", "--accept-unchecked-host $1"),
          entry("\\bacceptMemberListOfSnapshot\\(\\)", "--accept-member-list-of-snapshot"),
          entry("\\bacceptSnapshotWithoutChecksum\\(\\)", "--accept-snapshot-without-checksum"),
          entry("\\bacceptSnapshotAge\\(…\\)", "--accept-snapshot-age"),
          entry("\\bacceptNewPeerUrl\\(\\)", "--accept-new-peer-url"),
          entry("\\bdisarmNoSpaceAlarm\\(\\)", "--disarm-no-space-alarm"),
          entry("\\blastKnownResourceVersion\\(…\\)", "--last-known-resource-version"),
          entry("\\btakeOver\\(\"([^\"]*)\"\\)", "--take-over $1"),
          entry("\\btakeOver\\(…\\)", "--take-over"),
          entry("\\brequireWitness\\(\\)", "--require-witness"),
          entry("\\bsurvivor\\(…\\)", "--survivor"),
          entry("\\bmasters\\(…\\)", "--new"),
          entry("\\breplacingMachines\\(\\)", "--replace-machines"),
          entry("\\bstaticResources\\(…\\)", "--static-resources"),
          entry("\\bidentity\\(…\\)", "IdentityFile in the SSH configuration"),
          entry("\\btools\\(…\\)", "the site file's key 'etcdutl:'"),
          entry("\\bsafetySnapshotsIn\\(…\\)", "the site file's key 'backups:'"),
          entry("\\bSystemdEtcd\\.unit\\(…\\)", "the site file's key 'unit:'"),
          entry("\\b(etcd\\(…\\)|tls\\(ca,\\s+cert,\\s+key\\))", "the site file's key 'etcd:'"),
          entry("\\bmember(Host)?\\((\"[^\"]*\",\\s+)?…\\)", "the site file's key 'masters:'"),
          entry("(?<=\\bwith\\s)rollback\\(\\)", "'recover rollback'"));

  private OptionWords() {}

  /**
   * {@return the text for a screen} A line that has grown too long passes its end on to the next
   * line of its sentence.
   */
  static String of(String text) {
    String replaced = text;
    for (Map.Entry<String, String> word : WORDS) {
      replaced = replaced.replaceAll(word.getKey(), word.getValue());
    }
    Set<String> unchanged = text.lines().collect(Collectors.toSet());
    if (text.lines().count() <= 1) {
      return replaced;
    }
    List<String> lines = new ArrayList<>(List.of(replaced.split("\n", -1)));
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      int at = line.lastIndexOf(' ', WIDTH);
      if (unchanged.contains(line) || line.length() <= WIDTH || at <= indent(line)) {
        continue;
      }
      String next = i + 1 < lines.size() ? lines.get(i + 1) : "";
      String rest = line.substring(at + 1);
      lines.set(i, line.substring(0, at));
      if (!next.isBlank()
          && indent(next) > 0
          && indent(next) >= indent(line)
          && !line.endsWith(".")) {
        lines.set(i + 1, " ".repeat(indent(next)) + rest + " " + next.stripLeading());
      } else {
        lines.add(i + 1, " ".repeat(indent(line)) + rest);
      }
    }
    return String.join("\n", lines);
  }

  private static int indent(String line) {
    return line.length() - line.stripLeading().length();
  }
}
