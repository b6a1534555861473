package io.clusterrecovery.drill.outages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.lab.Kubeadm;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/** The outages of kubeadm in which a host is new, or has a new address. */
final class KubeadmNewHosts {
  private static final String POD_TASK = "Copy these static pods";
  private static final String DATA = "/var/lib/etcd-disk";
  private static final String TEXT = "known-only-to-the-cluster";
  private static final Outage.Kind KIND =
      new Outage.Kind(
          1,
          KubeadmOutages.ONE_MASTER.setUp(),
          true,
          true,
          OutageLab::saveSnapshot,
          List.of(
              POD_TASK,
              "Correct the masters' addresses",
              "Update each load balancer",
              "Take a new backup"));
  private static final String SCRIPT = HostScripts.load(KubeadmNewHosts.class, "new-hosts.sh");

  private KubeadmNewHosts() {}

  static Outage newAddress() {
    return Outage.of(
            "kubeadm-new-address",
            KIND,
            "has a new address",
            lab -> {
              writeSite(lab);
              move(lab, 0);
            })
        .seenFrom("site.yaml");
  }

  static Outage oneNewAddress() {
    Outage.Kind three =
        new Outage.Kind(3, KIND.setUp(), true, true, KIND.backUp(), KIND.optionalTasks());
    return Outage.of(
        "kubeadm-one-new-address", three, "master-2 has a new address", lab -> move(lab, 2));
  }

  static Outage onlyKeys() {
    return Outage.of(
            "kubeadm-only-keys", KIND, "your copy of an old master's", KubeadmNewHosts::reinstall)
        .seenFrom("site.yaml")
        .losingChanges();
  }

  static Outage editedMaster() {
    return Outage.of(
            "kubeadm-edited-master", KIND, "database damaged", KubeadmNewHosts::editAndDamage)
        .mendedBy(KubeadmNewHosts::restoreAndGrow)
        .verifiedBy(KubeadmNewHosts::verifyWithoutSurvivor);
  }

  private static void move(OutageLab lab, int number) {
    Outages.crash(
        lab,
        SCRIPT
            + "set_up_at %s %s"
                .formatted(
                    lab.lab().host(OutageLab.master(number)).address(),
                    NewAddress.listElsewhere(lab, number)),
        number);
  }

  private static void reinstall(OutageLab lab) {
    writeSite(lab);
    lab.stop(0);
    lab.on(SCRIPT + "keep_only_keys", 0);
  }

  private static void writeSite(OutageLab lab) {
    if (Files.notExists(lab.folder().resolve("site.yaml"))) {
      lab.recover("init master-0 -o site.yaml");
      OutageLab.require(
          lab.type("echo '" + Kubeadm.siteLines(lab.lab()).strip() + "' >> site.yaml"));
    }
  }

  private static void editAndDamage(OutageLab lab) {
    writeSite(lab);
    byte[] key = new byte[32];
    new SecureRandom().nextBytes(key);
    lab.kubectl("master-0", "taint", "node", "master-0", "node-role.kubernetes.io/control-plane-");
    lab.whileStopped(
        KubeadmTotalLoss.ENCRYPT.formatted(Base64.getEncoder().encodeToString(key))
            + SCRIPT
            + "edit_by_hand "
            + DATA,
        0);
    lab.awaitOn(KubeadmTotalLoss.ENCRYPTS, 0);
    createSecret(lab, "master-0", "old");
    lab.saveSnapshot();
    Outages.crash(lab, Outages.BAD_DATABASE.replace("/var/lib/etcd", DATA), 0);
  }

  private static void restoreAndGrow(OutageLab lab) {
    List<String> fresh = List.of("master-3", "master-4");
    OutageLab.Typed typed =
        lab.type(
            "recover run site.yaml --snapshot %s --accept-member-list-of-snapshot --new %s --ssh-config %s"
                .formatted(
                    OutageLab.SNAPSHOT,
                    fresh.stream()
                        .map(name -> name + "=" + lab.lab().create(name).address())
                        .collect(Collectors.joining(",")),
                    lab.lab().sshConfig()));
    OutageLab.require(typed);
    lab.members().addAll(fresh);
    require(
        typed.tasks().stream()
                .filter(task -> task.startsWith(POD_TASK) && task.contains("bystander"))
                .count()
            == fresh.size(),
        "the tasks do not name the further static pod for each new master");
  }

  private static void verifyWithoutSurvivor(OutageLab lab) {
    LabHost survivor = lab.lab().host("master-0");
    survivor.powerOff();
    for (int number : List.of(3, 4)) {
      String name = OutageLab.master(number);
      String secret = "by-" + name;
      lab.await(
          "the old Secret on " + name,
          () ->
              require(
                  lab.kubectl(name, "get", "secret", "old", "-o=jsonpath={.data.text}")
                      .equals(Base64.getEncoder().encodeToString(TEXT.getBytes(UTF_8))),
                  name + " reads another Secret"));
      createSecret(lab, name, secret);
      String stored = lab.etcdctl(name).run("get", "/registry/secrets/default/" + secret);
      require(
          stored.contains("k8s:enc:aescbc") && !stored.contains(TEXT), name + " does not encrypt");
      require(
          !lab.kubectl(name, "get", "node", name, "-o=jsonpath={.spec.taints}")
              .contains("control-plane"),
          name + " has a taint that the survivor lacks");
      lab.awaitOn(
          "grep -q %s /var/log/kubernetes/audit.log && test -d %s/member".formatted(secret, DATA),
          number);
    }
    survivor.boot();
  }

  private static void createSecret(OutageLab lab, String host, String name) {
    lab.kubectl(host, "create", "secret", "generic", name, "--from-literal=text=" + TEXT);
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalStateException(otherwise);
    }
  }
}
