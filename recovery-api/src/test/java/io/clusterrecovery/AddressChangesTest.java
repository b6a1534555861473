package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.shared.master.AddressChanges;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AddressChangesTest {
  private static final List<Master> SURVIVOR = List.of(new Master("m0", "10.0.0.10"));
  private static final Master ONE =
      new Master("m1", "10.0.0.11").alsoAt("fd00::11", "m1.example.com");
  private static final Master TWO = new Master("m2", "10.0.0.12");

  @Test
  void replacements_fewerNewMastersThanLostOnes_pairsThemInOrderAndByFamily() {
    AddressChanges changes = changes(new Master("m3", "10.0.0.13").alsoAt("fd00::13"));

    assertThat(changes.replacements())
        .isEqualTo(Map.of("10.0.0.11", "10.0.0.13", "fd00::11", "fd00::13"));
    assertThat(changes.gone()).containsExactly("10.0.0.11", "fd00::11", "10.0.0.12");
  }

  @Test
  void replacements_newMasterHasALostAddress_takesThatPlace() {
    AddressChanges changes = changes(new Master("m3", "10.0.0.12"), new Master("m4", "10.0.0.14"));

    assertThat(changes.replacements()).isEqualTo(Map.of("10.0.0.11", "10.0.0.14"));
    assertThat(changes.gone()).doesNotContain("10.0.0.12");
  }

  private static AddressChanges changes(Master... fresh) {
    return new AddressChanges(SURVIVOR, List.of(ONE, TWO), List.of(fresh));
  }
}
