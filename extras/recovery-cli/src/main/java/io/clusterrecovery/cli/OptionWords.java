package io.clusterrecovery.cli;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
              "\\blost\\(\"([^\"]*)\"\\)", "--lost $1 (--former, if it is no master of the site)"),
          entry("\\blost\\(…\\)", "--lost"),
          entry("\\bacceptUncheckedHost\\(\"([^\"]*)\"\\)", "--accept-unchecked-host $1"),
          entry("\\bacceptMemberListOfSnapshot\\(\\)", "--accept-member-list-of-snapshot"),
          entry("\\bacceptSnapshotWithoutChecksum\\(\\)", "--accept-snapshot-without-checksum"),
          entry("\\bacceptSnapshotAge\\(…\\)", "--accept-snapshot-age"),
          entry("\\bacceptNewPeerUrl\\(\\)", "--accept-new-peer-url"),
          entry("\\bdisarmNoSpaceAlarm\\(\\)", "--disarm-no-space-alarm"),
          entry("\\blastKnownResourceVersion\\(…\\)", "--last-known-resource-version"),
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

  /** {@return the text for a screen} A line that has grown too long is broken again. */
  static String of(String text) {
    String replaced = text;
    for (Map.Entry<String, String> word : WORDS) {
      replaced = replaced.replaceAll(word.getKey(), word.getValue());
    }
    Set<String> unchanged = text.lines().collect(Collectors.toSet());
    return text.lines().count() <= 1
        ? replaced
        : Stream.of(replaced.split("\n", -1))
            .map(line -> unchanged.contains(line) ? line : broken(line))
            .collect(Collectors.joining("\n"));
  }

  private static String broken(String line) {
    int indent = line.length() - line.stripLeading().length();
    int at = line.lastIndexOf(' ', WIDTH);
    return line.length() <= WIDTH || at <= indent
        ? line
        : line.substring(0, at) + "\n" + broken(" ".repeat(indent) + line.substring(at + 1));
  }
}
