package io.clusterrecovery.testkit.internal.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.AwsCall;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AwsCallLogTest {
  private static final AwsCall CALL =
      new AwsCall("elasticloadbalancing", "RegisterTargets", true, 200, "");

  @TempDir Path folder;

  @Test
  void calls_ofAnotherProcess_areReadWhole() throws IOException {
    AwsCall refused = new AwsCall("route53", "POST /zone", true, 403, "AccessDenied");
    AwsCallLog.in(folder).add(CALL, "arn:aws:internal");
    AwsCallLog.in(folder).add(refused, "");

    assertThat(AwsCallLog.in(folder).calls()).containsExactly(CALL, refused);
    assertThat(AwsCallLog.in(folder).changes()).containsExactly("RegisterTargets arn:aws:internal");
  }

  @Test
  void begun_sameFolderAgain_forgetsTheEarlierCalls() throws IOException {
    AwsCallLog.in(folder).add(CALL, "");
    assertThat(AwsCallLog.in(folder).begun().calls()).isEmpty();
  }
}
