package io.clusterrecovery.drill.outages;

import io.clusterrecovery.testkit.LabBuilder;
import io.clusterrecovery.testkit.LabHost;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The outages of etcd without Kubernetes. Within a lab, those that change its hosts or settings
 * come last.
 */
final class Outages {
  static final Outage.Kind ETCD =
      new Outage.Kind(3, lab -> lab.etcd(LabBuilder.ETCD_VERSION), false, false);
  static final Outage.Kind ETCD_ALONE = new Outage.Kind(1, ETCD.setUp(), false, false);

  static final String MEMBER = "/var/lib/etcd/member";

  /** The database keeps its meta pages, and loses all others. */
  static final String BAD_DATABASE =
      "f=%s/snap/db; dd if=/dev/zero of=$f bs=4096 seek=2 count=$(($(stat -c %%s $f) / 4096 - 2)) conv=notrunc"
          .formatted(MEMBER);

  /** The newest write gets other bytes in the log. */
  static final String BAD_LOG =
      "f=$(ls %s/wal/*.wal | tail -n 1); printf X | dd of=$f bs=1 seek=$(grep -abo /outage/late $f | tail -n 1 | cut -d: -f1) conv=notrunc"
          .formatted(MEMBER);

  static final String CRASHED =
      "{ journalctl -u etcd --since -5s -o cat; cat $(ls -t /var/log/pods/*etcd*/etcd/*.log /var/log/pods/*/etcd-member/*.log | head -n 1); } 2>&1 | grep -qE '^panic| panic:|\"(fatal|panic)\"'";

  private Outages() {}

  static List<Outage> all() {
    return Stream.of(ofEtcd(), ofOneMember()).flatMap(List::stream).toList();
  }

  private static List<Outage> ofEtcd() {
    return List.of(
        Outage.of(
            "stopped",
            ETCD,
            "Start etcd on master-0, master-1 and master-2",
            lab -> lab.stop(0, 1, 2)),
        Outage.of(
                "one-damaged",
                ETCD,
                "crashing +database damaged",
                lab -> crash(lab, BAD_DATABASE, 1))
            .seenFrom("master-1"),
        Outage.of(
            "two-damaged",
            ETCD,
            "--own-data",
            lab -> {
              crash(lab, BAD_DATABASE, 0);
              crash(lab, BAD_LOG, 1);
            }),
        Outage.of(
                "all-damaged",
                ETCD,
                "no voter that answers has sound data",
                lab -> crash(lab, BAD_DATABASE, 0, 1, 2))
            .losingChanges(),
        Outage.of("logs-damaged", ETCD, "--database-copy", lab -> crash(lab, BAD_LOG, 0, 1, 2)),
        Outage.of(
            "emptied",
            ETCD,
            "Let master-2 join again",
            lab -> lab.whileStopped("rm -r " + MEMBER, 2)),
        Outage.of("removed", ETCD, "master-1 +answers +removed", Outages::remove)
            .seenFrom("master-1"),
        Outage.of("taken-port", ETCD, "socat .* port 2379", Outages::takePort),
        Outage.of(
                "blocked-peers",
                ETCD,
                "2380 answers on .* itself, but not from",
                Outages::blockPeers)
            .mendedBy(lab -> lab.on("iptables -F INPUT", 0, 1, 2)),
        Outage.of("hosts-off", ETCD, "switch master-1 and master-2 on", Outages::powerOffTwo)
            .mendedBy(lab ->
                List.of("master-1", "master-2").forEach(name -> lab.lab().host(name).boot())),
        Outage.of("two-clusters", ETCD, "two clusters", Outages::restoreByHand)
            .seenFrom("master-1"),
        Outage.of(
            "diverged",
            ETCD,
            "different data",
            lab -> {
              lab.whileStopped(
                  "sed -i 's/late-value/fake-value/g' %s/snap/db".formatted(MEMBER), 2);
              lab.await("master-2 serves", () -> lab.etcdctl("master-2").run("get", "x"));
            }),
        Outage.of("mistake", ETCD, "healthy", lab -> {}).mendedBy(Outages::rewind).losingChanges(),
        Outage.of("out-of-step", ETCD, "out of step", Outages::putOldDatabaseBack),
        Outage.of("full-disk", ETCD, "MiB free", Outages::fillDisk)
            .mendedBy(lab -> lab.on("rm /var/lib/etcd/filler", 2)),
        Outage.of("hosts-lost", ETCD, "--own-data --lost master-1,master-2", Outages::loseTwo)
            .mendedBy(Outages::restoreAndAdd));
  }

  private static List<Outage> ofOneMember() {
    return List.of(
        Outage.of(
                "single-damaged",
                ETCD_ALONE,
                "crashing +database damaged",
                lab -> crash(lab, BAD_DATABASE, 0))
            .losingChanges(),
        Outage.of("single-mistake", ETCD_ALONE, "healthy", lab -> {})
            .mendedBy(Outages::rewind)
            .losingChanges(),
        Outage.of(
                "new-address", ETCD_ALONE, "new address into listen-peer-urls", NewAddress::strike)
            .mendedBy(NewAddress::mend)
            .seenFrom("site.yaml"),
        Outage.of("nospace", ETCD_ALONE, "NOSPACE", Outages::exceedQuota),
        Outage.of("failed-join", ETCD_ALONE, "never started", Outages::addWithoutStart));
  }

  static void crash(OutageLab lab, String damage, int... masters) {
    lab.whileStopped(damage, masters);
    lab.awaitOn(CRASHED, masters);
  }

  static void rewind(OutageLab lab) {
    lab.recover("rewind master-0 --snapshot " + OutageLab.SNAPSHOT);
  }

  private static void remove(OutageLab lab) {
    String id =
        lab.etcdctl("master-0")
            .run("member", "list")
            .lines()
            .filter(line -> line.contains("master-1"))
            .findFirst()
            .orElseThrow()
            .split(",", 2)[0];
    lab.await("master-1 removed", () -> lab.etcdctl("master-0").run("member", "remove", id));
    lab.awaitOn("! pgrep -x etcd", 1);
  }

  private static void takePort(OutageLab lab) {
    lab.whileStopped(
        "systemd-run --collect socat TCP-LISTEN:2379,fork,reuseaddr /dev/null; until ss -ltn | grep -q :2379; do :; done",
        1,
        2);
    lab.awaitOn(CRASHED, 1, 2);
  }

  private static void blockPeers(OutageLab lab) {
    lab.on("iptables -A INPUT -p tcp --dport 2380 -j REJECT --reject-with tcp-reset", 0, 1, 2);
  }

  private static void powerOffTwo(OutageLab lab) {
    List.of("master-1", "master-2").forEach(name -> lab.lab().host(name).powerOff());
  }

  private static void loseTwo(OutageLab lab) {
    powerOffTwo(lab);
    lab.members().subList(1, 3).clear();
    for (String name : List.of("master-3", "master-4")) {
      lab.members().add(lab.lab().create(name).name());
    }
  }

  /** The person gives the word that the hosts are off, and has new ones. */
  private static void restoreAndAdd(OutageLab lab) {
    lab.recover("run master-0 --own-data --lost master-1,master-2");
    lab.recover(
        "add master-0"
            + lab.members().stream()
                .skip(1)
                .map(name -> " --new " + name + "=" + lab.lab().host(name).address())
                .collect(Collectors.joining()));
  }

  static void restoreByHand(OutageLab lab) {
    lab.stop(0);
    lab.on(
"""
set -eu
cd /var/lib/etcd
mv member old
peer=$(sed -n 's/^ETCD_LISTEN_PEER_URLS=//p' /etc/etcd/etcd.env)
etcdutl snapshot restore old/snap/db --skip-hash-check --data-dir new --name master-0 \\
  --initial-cluster "master-0=$peer" --initial-advertise-peer-urls "$peer"
mv new/member member
rm -r old new
""",
        0);
    lab.start(0);
    lab.await("a second cluster", () -> lab.etcdctl("master-0").run("put", "second", "cluster"));
    lab.await("the first cluster", () -> lab.etcdctl("master-1").run("put", "first", "cluster"));
  }

  private static void putOldDatabaseBack(OutageLab lab) {
    lab.whileStopped(
        "cp %s/snap/db /root/old.db; echo ETCD_SNAPSHOT_COUNT=5 >> /etc/etcd/etcd.env"
            .formatted(MEMBER),
        1);
    IntStream.range(0, 20)
        .forEach(
            i -> lab.await("a write", () -> lab.etcdctl("master-1").run("put", "more", "" + i)));
    crash(
        lab,
        "cp /root/old.db %s/snap/db; rm -f %<s/snap/*.snap.db; sed -i /SNAPSHOT_COUNT/d /etc/etcd/etcd.env"
            .formatted(MEMBER),
        1);
  }

  /** etcd runs on a full disk until its database has no free page left. */
  private static void fillDisk(OutageLab lab) {
    lab.whileStopped(
        "set -e; cd /var/lib; mv etcd/member member; mount -t tmpfs -o size=400m,mode=700 tmpfs etcd; rm -f member/wal/*.tmp; mv member etcd; cat /dev/zero > etcd/filler || true",
        2);
    lab.await(
        "a crash of master-2",
        () -> {
          writeLargeValue(lab);
          lab.on(CRASHED, 2);
        });
  }

  private static void writeLargeValue(OutageLab lab) {
    lab.etcdctl("master-0").run("put", "large", "x".repeat(100_000));
  }

  private static void exceedQuota(OutageLab lab) {
    lab.whileStopped("echo ETCD_QUOTA_BACKEND_BYTES=1000000 >> /etc/etcd/etcd.env", 0);
    lab.await(
        "the alarm",
        () -> {
          lab.etcdctl("master-0").run("endpoint", "status");
          try {
            IntStream.range(0, 50).forEach(i -> writeLargeValue(lab));
          } catch (IllegalStateException full) {
            return;
          }
          throw new IllegalStateException("etcd still takes writes");
        });
  }

  private static void addWithoutStart(OutageLab lab) {
    LabHost fresh = lab.lab().create("master-1");
    lab.members().add(fresh.name());
    lab.on("sed -i /QUOTA/d /etc/etcd/etcd.env; systemctl restart etcd", 0);
    lab.etcdctl("master-0")
        .run("member", "add", fresh.name(), "--peer-urls", "https://" + fresh.address() + ":2380");
  }
}
