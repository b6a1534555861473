package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import io.clusterrecovery.etcd.ObjectChange;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Kubernetes accepts control characters in the names of some objects, such as roles. */
class LossSummaryNamesTest {
  @Test
  void tell_nameThatClearsTheScreen_isTrueInThePlanAndEscapedInItsText() {
    ObjectChange role = new ObjectChange("roles", "a/\u001b[2Jfine", ObjectChange.What.CREATED);
    Plan.Builder builder = Plan.of("restore quorum", "master-0");

    new LossSummary(List.of(role), true, true).tell(builder);

    Plan plan = builder.build();
    assertThat(plan.facts()).extracting(Fact::value).contains("created roles a/\u001b[2Jfine");
    assertThat(List.of(plan.toString(), plan.details(), role.toString()))
        .allSatisfy(text -> assertThat(text).contains("a/\\u001B[2Jfine").doesNotContain("\u001b"));
  }
}
