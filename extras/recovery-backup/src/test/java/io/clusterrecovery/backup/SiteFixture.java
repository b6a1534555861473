package io.clusterrecovery.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a site of its own, and fails a test that leaves a decrypted file behind. */
abstract class SiteFixture {
  @TempDir Path folder;
  TestSite site;

  @BeforeEach
  void makeSite() throws Exception {
    site = new TestSite(folder);
  }

  @AfterEach
  void nothingDecryptedStays() throws IOException {
    site.close();
    assertThat(TestSite.privateFiles()).isEmpty();
  }
}
