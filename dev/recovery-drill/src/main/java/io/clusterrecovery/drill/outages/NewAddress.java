package io.clusterrecovery.drill.outages;

import io.clusterrecovery.drill.Tool;

/**
 * The only member of etcd has a new address. A lab's host keeps its address, so the cluster gets a
 * past at another one.
 */
final class NewAddress {
  private static final String RESTORE = "run site.yaml --own-data --accept-new-peer-url";
  private static final String OLD_CERTIFICATE =
      """
      set -e
      cd /etc/etcd
      new="openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
      $new -subj /CN=ca -keyout old-ca.key -out old-ca.crt
      $new -subj /CN=etcd -keyout old.key -out old.crt -CA old-ca.crt -CAkey old-ca.key -addext subjectAltName=DNS:old
      chmod 644 old.key
      printf 'ETCD_CERT_FILE=/etc/etcd/old.crt\\nETCD_KEY_FILE=/etc/etcd/old.key\\n' >> etcd.env
      """;

  private NewAddress() {}

  /** Lists a member at an address that no host has, and returns that address. */
  static String listElsewhere(OutageLab lab, int number) {
    String name = OutageLab.master(number);
    String old = lab.lab().host(name).address().replaceFirst("\\d+$", "200");
    Tool etcdctl = lab.etcdctl("master-0");
    String row =
        etcdctl
            .run("member", "list")
            .lines()
            .filter(line -> line.contains(name))
            .findFirst()
            .orElseThrow();
    etcdctl.run(
        "member", "update", row.split(",", 2)[0], "--peer-urls=https://%s:2380".formatted(old));
    lab.awaitOn("grep -qaF //%s: %s/snap/db".formatted(old, Outages.MEMBER), number);
    return old;
  }

  static void strike(OutageLab lab) {
    lab.recover("init master-0 -o site.yaml");
    Outages.crash(
        lab,
        "sed -i.new 's/%s:/%s:/g' /etc/etcd/etcd.env"
            .formatted(lab.lab().host("master-0").address(), listElsewhere(lab, 0)),
        0);
  }

  /** The person forgets the certificate at first. */
  static void mend(OutageLab lab) {
    lab.stop(0);
    lab.on("cp /etc/etcd/etcd.env.new /etc/etcd/etcd.env\n" + OLD_CERTIFICATE, 0);
    if (!lab.type("recover %s --plan --ssh-config %s".formatted(RESTORE, lab.lab().sshConfig()))
        .screen()
        .replaceAll("\\s+", " ")
        .contains("old.crt on master-0 lacks the address")) {
      throw new IllegalStateException("the plan does not refuse the old certificate");
    }
    lab.on("mv /etc/etcd/etcd.env.new /etc/etcd/etcd.env", 0);
    lab.recover(RESTORE);
  }
}
