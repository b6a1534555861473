package example;

import io.clusterrecovery.Master;
import java.nio.file.Path;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The settings below {@code cluster} in the service's configuration.
 *
 * @param site the cluster's site file
 * @param lost the masters that are off, and stay off
 * @param fresh the new master
 * @param bucket where the plans wait for their approval
 */
@ConfigurationProperties("cluster")
public record ClusterSettings(
    Path site,
    String survivor,
    List<String> lost,
    Master fresh,
    Path snapshot,
    Path journals,
    String bucket) {}
