package example;

import io.clusterrecovery.site.ClusterDescription;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import software.amazon.awssdk.services.s3.S3AsyncClient;

/** The connections of this service, which Spring closes in the end. */
@Configuration
class Clients {
  @Bean
  ClusterDescription cluster(ClusterSettings settings) {
    return ClusterDescription.read(settings.site());
  }

  /** The service's own client. Region and credentials come from the environment. */
  @Bean
  S3AsyncClient s3() {
    return S3AsyncClient.create();
  }
}
