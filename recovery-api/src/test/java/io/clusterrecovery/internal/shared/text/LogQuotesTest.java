package io.clusterrecovery.internal.shared.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogQuotesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "dial https://root:hush@10.0.0.1",
        "Authorization: Bearer hush-hush",
        "--password=hush",
        "{\"secret\": \"a hush\"}",
        "token: hush",
        "GET /x?access_token=hush&a=b",
        "invalid value \"hush\" for flag -auth-token",
        "abc123.hush567890abcdef was refused",
        "eyJhbGciOiJSUzI1NiJ9.hush.x",
        "bad key hushAAAAAAAAAAAAAAAAA1==",
        "-----BEGIN PRIVATE KEY-----\nhush",
        "Data:[]byte{hush}"
      })
  void clean_credential_isMasked(String message) {
    assertThat(LogQuotes.clean(message)).contains("***").doesNotContain("hush");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "open /etc/kubernetes/pki/sa.key: no such file",
        "invalid bearer token",
        "failed to get token: not found",
        "--token-auth-file=/etc/tokens.csv",
        "dial tcp 10.0.0.1:2379"
      })
  void clean_ordinaryError_stays(String message) {
    assertThat(LogQuotes.clean(message)).isEqualTo(message);
  }

  @Test
  void clean_longTextWithControls_isBoundedAndEscaped_andKeepsItsEnd() {
    assertThat(LogQuotes.clean("\u001b[2J\n" + "word ".repeat(300) + "the cause"))
        .hasSizeLessThan(410)
        .doesNotContain("\u001b", "\n")
        .endsWith("the cause");
  }
}
