package io.clusterrecovery.compatibility;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.net.URI;
import org.junit.jupiter.api.Test;

/** Only {@link MasterIdentity} takes the host from a URL. */
class OneIdentityTest {
  @Test
  void getHost_whichIsNullForANameWithAnUnderscore_isNeverCalled() {
    noClasses()
        .that()
        .doNotBelongToAnyOf(MasterIdentity.class)
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe(
                "URI.getHost",
                call ->
                    call.getName().equals("getHost")
                        && call.getTargetOwner().isEquivalentTo(URI.class)))
        .check(BuiltClasses.ALL);
  }
}
