package io.clusterrecovery.compatibility;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.LockProof;
import org.junit.jupiter.api.Test;

/** Only {@link HostCommands} runs a command, because it tells a killed one from an answer. */
class HostCallsTest {
  @Test
  void run_outsideOfTransportsAndWrappers_isNeverCalled() {
    noClasses()
        .that()
        .resideOutsideOfPackages("..testkit..", "..examples..")
        .and()
        .areNotAssignableTo(RemoteHost.class)
        .and()
        .doNotBelongToAnyOf(HostCommands.class, LockProof.class)
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe(
                "RemoteHost.run",
                call ->
                    call.getName().equals("run")
                        && call.getTargetOwner().isAssignableTo(RemoteHost.class)))
        .check(BuiltClasses.ALL);
  }
}
