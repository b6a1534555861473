package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.AddressRecord;
import io.clusterrecovery.Code;
import io.clusterrecovery.DnsRecords;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryPart;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.TargetPool;
import io.clusterrecovery.site.InvalidSiteException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stands in for a zone or for target groups whose settings cannot be used. Its steps refuse. */
public record UnusableCloudSetting(InvalidSiteException mistake) implements DnsRecords, TargetPool {
  /** {@return the mistake, if a port is such a one} */
  public static Optional<InvalidSiteException> findMistake(Object port) {
    return port instanceof UnusableCloudSetting unusable
        ? Optional.of(unusable.mistake)
        : Optional.empty();
  }

  @Override
  public RecoveryStep<?> pointing(List<AddressRecord> records) {
    return refusing(RecoveryPart.DNS);
  }

  @Override
  public RecoveryStep<?> replacing(Map<String, String> replacements, List<String> lost) {
    return refusing(RecoveryPart.DNS);
  }

  @Override
  public RecoveryStep<?> serving(List<String> targets, List<String> leaving) {
    return refusing(RecoveryPart.BALANCER);
  }

  private RecoveryStep<?> refusing(RecoveryPart part) {
    return new PlanCheck(
        part.title(),
        "AWS",
        plan ->
            plan.refuse(
                Code.CLOUD_REQUEST_INVALID,
                FailureText.of(mistake) + ".",
                "Correct the AWS configuration of this machine, or the site file. 'recover resume' reads the copy in the run's folder."));
  }
}
