package io.clusterrecovery.internal.shared;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class VocabularyTest {
  private final Vocabulary names = (setting, value) -> "<" + setting.name() + ">";

  @Test
  void apply_eachSetting_isFoundAsItself() {
    for (Setting setting : Setting.values()) {
      assertThat(names.apply("(" + setting.quoting("a") + ")")).isEqualTo("(<%s>)", setting.name());
    }
  }

  @Test
  void apply_storedReportWithBrokenLines_findsTheSetting() {
    assertThat(names.apply("with tls(ca,\n  cert, key).")).isEqualTo("with <TLS>.");
  }

  @Test
  void apply_longTextFromAHost_staysAsItIs() {
    String text = "lost(" + "x ".repeat(20_000);

    assertThat(names.apply(text)).isEqualTo(text);
  }
}
