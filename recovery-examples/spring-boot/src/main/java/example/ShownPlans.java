package example;

import io.clusterrecovery.RunbookPlan;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.springframework.stereotype.Component;
import software.amazon.awssdk.core.async.AsyncRequestBody;
import software.amazon.awssdk.core.async.AsyncResponseTransformer;
import software.amazon.awssdk.services.s3.S3AsyncClient;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

/** Keeps each plan that was shown in S3, so that any instance of the service can run it. */
@Component
class ShownPlans {
  private final S3AsyncClient s3;
  private final String bucket;

  ShownPlans(S3AsyncClient s3, ClusterSettings settings) {
    this.s3 = s3;
    this.bucket = settings.bucket();
  }

  void save(RunbookPlan plan) {
    s3.putObject(
            to -> to.bucket(bucket).key(plan.fingerprint()),
            AsyncRequestBody.fromString(plan.toJson()))
        .join();
  }

  Optional<RunbookPlan> find(String fingerprint) {
    try {
      var stored =
          s3.getObject(
              from -> from.bucket(bucket).key(fingerprint), AsyncResponseTransformer.toBytes());
      return Optional.of(RunbookPlan.fromJson(stored.join().asUtf8String()))
          .filter(plan -> plan.fingerprint().equals(fingerprint));
    } catch (CompletionException e) {
      if (e.getCause() instanceof NoSuchKeyException) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
