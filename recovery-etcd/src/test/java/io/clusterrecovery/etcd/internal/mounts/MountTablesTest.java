package io.clusterrecovery.etcd.internal.mounts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MountTablesTest {
  private static final String UNITS =
      """
      Where=/var/lib/etcd/member/wal
      Id=var-lib-etcd-member-wal.mount
      LoadState=loaded
      FragmentPath=%s
      SourcePath=%s

      Where=/masked
      Id=masked.mount
      LoadState=masked

      Id=broken.mount
      LoadState=error
      """;

  @ParameterizedTest
  @CsvSource({
    "36 35 98:0 /mnt1 /mnt2 rw master:1 - ext3 /dev/root rw, /mnt2",
    "36 35 98:0 / /my\\040disk rw - ext3 /dev/a\\040b rw, /my disk",
    "36 35 98:0 / /back\\134slash\\011tab rw shared:1 master:2 - ext3 none rw, '/back\\slash\ttab'"
  })
  void mountPoint_lineOfTheKernel_isDecoded(String line, String mountPoint) {
    assertThat(MountTables.mountPoint(line)).isEqualTo(mountPoint);
  }

  @ParameterizedTest
  @CsvSource({
    "/dev/sdb1 /w ext4 defaults 0 2, /w",
    "UUID=3e6be9de-8139 /w xfs noauto, /w",
    "LABEL=wal\t\t/w/  ext4, /w/",
    "'  /fast/wal /w none bind', /w",
    "/dev/sdb1 /my\\040disk ext4, /my disk",
    "#/dev/sdb1 /w ext4,",
    "'  # /dev/sdb1 /w ext4',",
    "/dev/sdb2 none swap sw,",
    "/dev/sdb2 swap swap sw,",
    "/dev/sdb2,"
  })
  void ofFstab_eachKindOfLine_givesItsMountPoint(String line, String at) {
    List<BootMount> mounts = MountTables.ofFstab(List.of("7:" + line));

    assertThat(mounts).extracting(BootMount::at).isEqualTo(at == null ? List.of() : List.of(at));
    assertThat(mounts).allSatisfy(m -> assertThat(m.source()).isEqualTo("line 7 of /etc/fstab"));
  }

  @ParameterizedTest
  @CsvSource({
    "/etc/systemd/system/w.mount, remove /etc/systemd/system/w.mount and run",
    "/usr/lib/systemd/system/w.mount, run 'systemctl mask var-lib-etcd-member-wal.mount'"
  })
  void ofUnits_loadedOnes_sayHowTheyGoAway(String file, String remedy) {
    assertThat(MountTables.ofUnits(UNITS.formatted(file, ""), List.of()))
        .singleElement()
        .satisfies(mount -> {
          assertThat(mount.at()).isEqualTo("/var/lib/etcd/member/wal");
          assertThat(mount.source()).isEqualTo("unit var-lib-etcd-member-wal.mount");
          assertThat(mount.remedy()).startsWith(remedy);
        });
  }

  @Test
  void ofUnits_madeOfFstab_isToldOnceAndUntilSystemdHasReadItAgain() {
    String made = UNITS.formatted("/run/systemd/generator/w.mount", "/etc/fstab");
    List<BootMount> fstab =
        MountTables.ofFstab(List.of("3:LABEL=w /var/lib/etcd/member//wal/ ext4"));

    assertThat(fstab).hasSize(1);
    assertThat(MountTables.ofUnits(made, fstab)).isEmpty();
    assertThat(MountTables.ofUnits(made, List.of()))
        .extracting(BootMount::remedy)
        .containsExactly("run 'systemctl daemon-reload'");
  }
}
