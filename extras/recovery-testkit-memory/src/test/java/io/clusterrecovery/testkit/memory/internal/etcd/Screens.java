package io.clusterrecovery.testkit.memory.internal.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The plans, reports, failures and diagnoses that a story has shown. */
final class Screens {
  /** Each one with the command of {@code recover} that shows it. */
  final List<Map.Entry<String, Object>> all = new ArrayList<>();

  private final Path folder;

  Screens(Path folder) {
    this.folder = folder;
  }

  void show(String command, Object shown) {
    all.add(Map.entry(command, shown));
  }

  private String text(Object shown) {
    if (shown instanceof RunbookPlan plan) {
      RunbookPlan steady = RunbookPlan.fromJson(mask(plan.toJson()));
      // Notes vary: checks run at the same time, and the first one notes the locks.
      return steady
          + "\n"
          + steady
              .toJson()
              .replaceAll(",\"notes\":\\[.*?](?=},\"scope\")", "")
              .replaceAll(",\"notesForReaders\":.*", "}");
    }
    if (shown instanceof Report report) {
      return report.summary().replaceFirst(" after .*", "")
          + "\nfields: "
          + Pattern.compile("(?m)^  \"(\\w+)\"")
              .matcher(report.toJson())
              .results()
              .map(field -> field.group(1))
              .toList();
    }
    if (shown instanceof RecoveryException failure) {
      return String.valueOf(failure.getMessage());
    }
    // The length of the folder's name decides where a diagnosis breaks a command.
    return shown.toString().replaceAll(" \\\\\n +", " ");
  }

  /** Compares them with the story's file in {@code screens}, which {@code -Drecord} writes anew. */
  void assertAsRecorded(String story) throws IOException {
    Path file =
        Checkout.module("testkit-memory")
            .resolve("src/test/screens")
            .resolve(story.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-") + ".txt");
    String shown =
        mask(
            all.stream()
                .map(each -> text(each.getValue()))
                .collect(Collectors.joining("\n\n", "", "\n")));
    if (System.getProperty("record") != null) {
      Files.writeString(file, shown);
    }
    assertThat(file)
        .as("-Drecord accepts new words; the fingerprint of a plan without refusals must stay")
        .usingCharset(UTF_8)
        .hasContent(shown);
  }

  /** Takes out what depends on the machine or on chance. */
  private String mask(String text) {
    return text.replace(folder.toString(), "/story")
        .replaceAll("site-\\d+", "site")
        .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME")
        .replaceAll(": clock [^\"]+", ": clock")
        .replaceAll("\\d{8}-\\d{6}-\\p{XDigit}{6}", "20000101-000000-000000")
        .replaceAll("(planned by|you\\\\\" is) [^\"\n]+", "$1 somebody");
  }
}
