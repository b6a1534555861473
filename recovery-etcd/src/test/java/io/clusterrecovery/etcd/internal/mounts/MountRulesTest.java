package io.clusterrecovery.etcd.internal.mounts;

import static io.clusterrecovery.etcd.internal.mounts.DataFate.MOVED;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class MountRulesTest {
  private static final String DATA = "/var/lib/etcd";
  private static final String WAL = DATA + "/member/wal";

  /** A present mount, without an entry that mounts it again. */
  @ParameterizedTest
  @CsvSource({
    "/,                             MOVED,   false",
    "/var/lib,                      MOVED,   false",
    "/var/lib/etcd,                 MOVED,   false",
    "/var/lib/etcd,                 COPIED,  false",
    "/var/lib/etcd,                 REMOVED, true",
    "/var/lib/etcd/member,          MOVED,   true",
    "/var/lib/etcd/member,          COPIED,  true",
    "/var/lib/etcd/member,          REMOVED, true",
    "/var/lib/etcd/member/wal,      MOVED,   true",
    "/var/lib/etcd/member/wal,      COPIED,  true",
    "/var/lib/etcd/member/snap,     MOVED,   true",
    "/var/lib/etcd/member/my disk,  MOVED,   true",
    "/var/lib/etcd/member.new,      MOVED,   false",
    "/var/lib/etcd/recovery-1,      MOVED,   false",
    "/var/lib/etcd/recovery-1,      REMOVED, true",
    "/var/lib/etcd-backup,          REMOVED, false",
    "/fast/wal,                     MOVED,   false"
  })
  void refusals_mountThatIsThereNow_refusedWhereItWouldMove(
      String mounted, DataFate fate, boolean refused) {
    List<Refusal> refusals = MountRules.refusals("h", seen(List.of(mounted)), fate);

    assertThat(refusals).hasSize(refused ? 1 : 0);
    assertThat(refusals)
        .allSatisfy(refusal -> {
          assertThat(refusal.code()).isEqualTo(Code.ETCD_CONFIG_UNSUPPORTED);
          assertThat(refusal.found()).contains(mounted + " is a mount point (mounted by hand)");
        });
  }

  /** A mount of the next boot, where nothing is mounted now. */
  @ParameterizedTest
  @CsvSource({
    "/,                             MOVED,   false",
    "/home,                         MOVED,   false",
    "/var/lib,                      MOVED,   true",
    "/var/lib/etcd,                 MOVED,   true",
    "/var/lib/etcd,                 COPIED,  true",
    "/var/lib/etcd,                 REMOVED, true",
    "/var/lib/etcd/member/wal,      MOVED,   true",
    "/var/lib/etcd/member/wal,      COPIED,  true",
    "/var/lib/etcd/member/wal,      REMOVED, true",
    "/var/lib/etcd/recovery-1,      MOVED,   false"
  })
  void refusals_mountOfTheNextBoot_refusedWhereItWouldHideNewData(
      String at, DataFate fate, boolean refused) {
    List<Refusal> refusals =
        MountRules.refusals("h", seen(List.of("/"), line(at, List.of(at), at)), fate);

    assertThat(refusals).hasSize(refused ? 1 : 0);
    assertThat(refusals)
        .allSatisfy(refusal -> {
          assertThat(refusal.found())
              .contains("line 2 of /etc/fstab mounts at " + at, "nothing is mounted there now");
          assertThat(refusal.next()).contains("put a # before line 2");
        });
  }

  @ParameterizedTest
  @EnumSource(DataFate.class)
  void refusals_mountWithItsEntry_areOneThatNamesBoth(DataFate fate) {
    assertThat(
            MountRules.refusals("h", seen(List.of("/", WAL), line(WAL, List.of(WAL), WAL)), fate))
        .singleElement()
        .satisfies(refusal -> {
          assertThat(refusal.found()).contains(WAL + " is a mount point (line 2 of /etc/fstab)");
          assertThat(refusal.next())
              .contains("umount " + WAL, "Then put a # before line 2 of /etc/fstab");
        });
  }

  @Test
  void refusals_dataDirectoryThatABootMountsAndThatIsMounted_areNone() {
    assertThat(
            MountRules.refusals(
                "h", seen(List.of("/", DATA), line(DATA, List.of(DATA), DATA)), MOVED))
        .isEmpty();
  }

  @Test
  void refusals_entryThroughALinkToTheData_isRefused() {
    BootMount entry = line("/srv/wal", List.of("/srv", "/srv/wal", "/var", WAL), WAL);

    assertThat(MountRules.refusals("h", seen(List.of("/"), entry), MOVED))
        .singleElement()
        .satisfies(refusal -> assertThat(refusal.found()).contains("mounts at /srv/wal"));
  }

  /** The link makes room for a real folder, over which the same entry mounts from then on. */
  @Test
  void refusals_entryThroughALinkInTheData_isToldWhatToNameInstead() {
    BootMount entry = line(WAL, List.of("/var", WAL, "/fast", "/fast/wal"), "/fast/wal");
    BootMount direct = line("/fast/wal", List.of("/fast", "/fast/wal"), "/fast/wal");

    assertThat(MountRules.refusals("h", seen(List.of("/", "/fast/wal"), entry), MOVED))
        .singleElement()
        .satisfies(
            refusal -> assertThat(refusal.next()).contains("Change its mount point to /fast/wal"));
    assertThat(MountRules.refusals("h", seen(List.of("/", "/fast/wal"), direct), MOVED)).isEmpty();
  }

  @Test
  void refusals_mountInAMount_nameTheInnerOneFirst() {
    assertThat(MountRules.refusals("h", seen(List.of("/", DATA + "/member", WAL, WAL)), MOVED))
        .extracting(Refusal::found)
        .satisfiesExactly(
            first -> assertThat(first).contains(WAL + " is a mount point"),
            second -> assertThat(second).contains("member is a mount point"));
  }

  @Test
  void refusals_pathThatAShellWouldSplit_isQuoted() {
    assertThat(MountRules.refusals("h", seen(List.of(DATA + "/member/my disk")), MOVED))
        .singleElement()
        .satisfies(r -> assertThat(r.next()).contains("umount '/var/lib/etcd/member/my disk' &&"));
  }

  @Test
  void undoRefusals_onlyMountsThatWouldMove_areToldWhereTheyMayBelong() {
    BootMount entry = line(WAL, List.of(WAL), WAL);

    assertThat(
            MountRules.undoRefusals(
                "h", seen(List.of("/", DATA, "/old/member/wal"), entry), "/old"))
        .isEmpty();
    assertThat(MountRules.undoRefusals("h", seen(List.of("/", WAL), entry), "/old"))
        .singleElement()
        .satisfies(refusal ->
            assertThat(refusal.next())
                .contains("unmount " + WAL, "below /old", "put a # before line 2"));
  }

  /** Links that the data directory has, by what happens to it. */
  @ParameterizedTest
  @CsvSource({
    "/var/lib/etcd,                /fast/etcd,  MOVED,   false, false",
    "/var/lib/etcd,                /fast/etcd,  COPIED,  false, false",
    "/var/lib/etcd,                /fast/etcd,  REMOVED, true,  false",
    "/var/lib/etcd/member,         /fast/m,     MOVED,   false, true",
    "/var/lib/etcd/member,         ../m,        MOVED,   true,  false",
    "/var/lib/etcd/member,         ../m,        REMOVED, true,  false",
    "/var/lib/etcd/member,         /fast/m,     COPIED,  true,  false",
    "/var/lib/etcd/member/wal,     /fast/wal,   MOVED,   false, true",
    "/var/lib/etcd/member/wal,     ../../wal,   MOVED,   false, true",
    "/var/lib/etcd/member/wal,     /fast/wal,   REMOVED, false, true",
    "/var/lib/etcd/member/wal,     /fast/wal,   COPIED,  true,  false",
    "/var/lib/etcd/member/snap,    /fast/snap,  COPIED,  true,  false",
    "/var/lib/etcd/member/snap/db, /fast/db,    COPIED,  true,  false",
    "/var/lib/etcd/member/snap/db, /fast/db,    MOVED,   false, true"
  })
  void linkRules_byWhatHappensToTheData(
      String path, String target, DataFate fate, boolean refused, boolean noted) {
    DataMounts seen =
        new DataMounts(
            DATA, DATA, List.of("/"), List.of(), List.of(new DataMounts.Link(path, target)), false);

    assertThat(LinkRules.refusals("h", seen, fate)).hasSize(refused ? 1 : 0);
    assertThat(LinkRules.refusals("h", seen, fate))
        .allSatisfy(r -> assertThat(r.found()).contains(path + " is a link to " + target));
    assertThat(LinkRules.notes("h", seen, fate)).hasSize(noted ? 1 : 0);
  }

  private static BootMount line(String at, List<String> places, String real) {
    String source = "line 2 of /etc/fstab";
    return new BootMount(at, source, "put a # before " + source, places, real);
  }

  private static DataMounts seen(List<String> mounted, BootMount... atBoot) {
    return new DataMounts(DATA, DATA, mounted, List.of(atBoot), List.of(), false);
  }

  @ParameterizedTest
  @CsvSource({
    "ro, /var, rw, rw, false",
    "rw, /var, ro, rw, true",
    "rw, /var/lib/etcd, rw, ro, true",
    "rw, /var/lib/etcd2, ro, ro, false"
  })
  void isReadOnly_twoMounts_followsTheOneWithTheData(
      String root, String at, String mount, String system, boolean readOnly) {
    List<String> table =
        List.of(
            "2 1 8:2 / %s %s,relatime - ext4 /dev/sdb %s,errors=remount-ro"
                .formatted(at, mount, system),
            "1 0 8:1 / / %1$s - xfs /dev/sda %1$s".formatted(root));

    assertThat(MountTables.isReadOnly("/var/lib/etcd", table)).isEqualTo(readOnly);
  }
}
