package example;

import io.smallrye.config.ConfigMapping;
import java.nio.file.Path;
import java.util.List;

/** The settings below {@code cluster} in the service's configuration. */
@ConfigMapping(prefix = "cluster")
public interface ClusterSettings {
  /** The cluster's site file. */
  Path site();

  /** The masters that are off, and stay off. */
  List<String> lost();

  Path snapshot();

  Path journals();

  /** Where the plans wait for their approval. */
  String bucket();
}
