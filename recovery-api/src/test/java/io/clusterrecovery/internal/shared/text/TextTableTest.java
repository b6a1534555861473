package io.clusterrecovery.internal.shared.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TextTableTest {
  private static final List<List<String>> ROWS =
      List.of(
          List.of("member", "etcd"), List.of("master-0", "serving"), List.of("a-long-name", "off"));

  @Test
  void of_allRowsFit_alignsThem() {
    assertThat(TextTable.of(ROWS, 20).lines())
        .containsExactly("member       etcd", "master-0     serving", "a-long-name  off");
  }

  @Test
  void of_firstCellIsTooLong_givesItALineOfItsOwn() {
    assertThat(TextTable.of(ROWS, 19).lines())
        .containsExactly("member    etcd", "master-0  serving", "a-long-name", "          off");
  }
}
