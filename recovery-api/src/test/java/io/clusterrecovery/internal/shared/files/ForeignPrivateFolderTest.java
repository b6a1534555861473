package io.clusterrecovery.internal.shared.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ForeignPrivateFolderTest {
  @Test
  void create_abandonedFolderOfAnotherUser_stays() throws IOException {
    assumeTrue(System.getProperty("user.name").equals("root"), "only root can give a folder away");
    Path theirs = Files.createTempDirectory("cluster-recovery-private-theirs-");
    Path lock = theirs.resolve("lock");
    try {
      Files.setOwner(
          theirs,
          theirs.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
      Files.createFile(lock);

      PrivateFolder.create().close();

      assertThat(lock).exists();
    } finally {
      Files.deleteIfExists(lock);
      Files.deleteIfExists(theirs);
    }
  }
}
