package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;

/** Types {@code recover} into a lab, and gives its screen as one line. */
record BackupCommands(OutageLab lab) {
  String expect(int status, String arguments, String... words) {
    OutageLab.Typed typed =
        lab.type(
            "recover "
                + arguments
                + (arguments.matches("backup (list|prune).*")
                    ? ""
                    : " --ssh-config " + lab.lab().sshConfig()));
    String screen = typed.screen().replaceAll("\\s+", " ");

    assertThat(typed.status()).as(screen).isEqualTo(status);
    assertThat(List.of(words)).allSatisfy(word -> assertThat(screen).contains(word));
    return screen;
  }

  /** {@return the name of a new backup} */
  String take(String... words) {
    return find(expect(0, "backup take site.yaml", words), "backup (\\S+\\.tar\\.zst\\.age)");
  }

  static String find(String screen, String pattern) {
    return Pattern.compile(pattern).matcher(screen).results().findFirst().orElseThrow().group(1);
  }
}
