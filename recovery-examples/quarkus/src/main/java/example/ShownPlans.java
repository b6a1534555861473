package example;

import io.clusterrecovery.RunbookPlan;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import software.amazon.awssdk.core.async.AsyncRequestBody;
import software.amazon.awssdk.core.async.AsyncResponseTransformer;
import software.amazon.awssdk.services.s3.S3AsyncClient;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

/** Keeps each plan that was shown in S3, so that any instance of the service can run it. */
@Singleton
class ShownPlans {
  private final S3AsyncClient s3 = S3AsyncClient.create();
  private final String bucket;

  ShownPlans(ClusterSettings settings) {
    this.bucket = settings.bucket();
  }

  @PreDestroy
  void close() {
    s3.close();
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
