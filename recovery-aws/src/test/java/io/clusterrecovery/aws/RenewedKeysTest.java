package io.clusterrecovery.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.aws.internal.shared.AwsProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;

@Isolated
class RenewedKeysTest {
  private static final String FILE = "aws.sharedCredentialsFile";

  @Test
  void openCredentials_aToolRenewsTheProfile_givesTheNewKey(@TempDir Path folder)
      throws IOException {
    Path file = folder.resolve("credentials");
    Properties before = (Properties) System.getProperties().clone();
    System.setProperty(FILE, file.toString());
    try {
      AwsCredentialsProvider keys = AwsProfile.of(Optional.of("portal")).openCredentials();
      for (String key : List.of("first", "second")) {
        Files.writeString(
            file, "[portal]\naws_access_key_id=%s\naws_secret_access_key=test\n".formatted(key));

        assertThat(keys.resolveCredentials().accessKeyId()).isEqualTo(key);
      }
    } finally {
      System.setProperties(before);
    }
  }
}
