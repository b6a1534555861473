package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.internal.host.FileContent;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewHostFitTest {
  @ParameterizedTest
  @CsvSource({
    "AAA, BBB, false, '', 0",
    "AAA, BBB, true, has the authority, 0",
    "XXX, BBB, false, workers and old kubeconfigs cannot log in, 1",
    "AAA, XXX, false, Aggregated, 0"
  })
  void tellKeys_table(String authority, String proxy, boolean isNew, String words, int tasks) {
    Plan.Builder plan = Plan.of("restore", "m3");

    NewHostFit.tellKeys(
        "m3",
        pem("AAA") + "\0" + pem("BBB"),
        flag ->
            Optional.of(
                new FileContent(
                    flag,
                    pem(flag.equals("client-ca-file") ? authority : proxy),
                    Optional.empty())),
        isNew,
        plan);

    assertThat(plan.build().warnings())
        .hasSize(words.isEmpty() ? 0 : 1)
        .allMatch(warning -> warning.contains(words));
    assertThat(plan.build().remaining()).hasSize(tasks);
  }

  private static String pem(String body) {
    return "-----BEGIN CERTIFICATE-----\n" + body + "\n-----END CERTIFICATE-----\n";
  }
}
