package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The outages that one test class plays. All outages together take hours, and a run can be resumed
 * only class by class.
 */
enum OutageGroup {
  SYSTEMD("systemd-.*"),
  KUBEADM("(kubeadm|kubespray)-.*"),
  OPENSHIFT_4_2("openshift42-.*"),
  OPENSHIFT_4_12("openshift412-.*"),
  OPENSHIFT_4_18("openshift4-.*"),
  /** Each outage that no other group has. */
  ETCD_ALONE(".*");

  private final String names;

  OutageGroup(String names) {
    this.names = names;
  }

  void assertAllHold(Path reports) {
    System.setProperty("launch.root", Checkout.file("").toString());
    List<String> own = OutageDrill.names().stream().filter(name -> of(name) == this).toList();

    assertThat(own).isNotEmpty();
    assertThat(OutageDrill.run(own, reports, System.out)).isTrue();
  }

  private static OutageGroup of(String outage) {
    return Stream.of(values())
        .filter(group -> outage.matches(group.names))
        .findFirst()
        .orElseThrow();
  }
}
