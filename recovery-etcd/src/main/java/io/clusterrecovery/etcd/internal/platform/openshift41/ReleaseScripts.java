package io.clusterrecovery.etcd.internal.platform.openshift41;

import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.List;
import java.util.Optional;

/**
 * The variant of the recovery scripts on one master. They differ within a release too, so their
 * text decides. The source is templates/master/00-master/_base/files in
 * github.com/openshift/machine-config-operator.
 *
 * @param answers the output of a script that includes {@link #LOOK}
 */
public record ReleaseScripts(HostAnswers answers) {
  static final String LOOK = HostScripts.load(ReleaseScripts.class, "release-scripts.sh");

  /**
   * Also removes the blank lines before the block: the machine-config daemon compares each byte.
   */
  private static final List<String> REMOVE_BLOCK =
      List.of("sed", "-zEi", "s/\\n+#.recover.(\\nETCD_(NAME|INITIAL_)[^\\n]*)*//g", EtcdConf.FILE);

  /**
   * {@return the version of etcd whose tools they download} Since a55f2a6db, they copy etcdctl from
   * an image instead.
   */
  public Optional<String> download() {
    return Optional.of(answers.text("release")).filter(version -> !version.isEmpty());
  }

  /** {@return whether a new member's settings are below /run, as since 4fa403448 of 4.2} */
  boolean joinsByEnvironment() {
    return answers.is("transient");
  }

  /**
   * {@return whether etcd.conf has settings for a join that do not belong there} After a reboot,
   * the pod adds {@code ETCD_DISCOVERY_SRV}, and etcd refuses both together.
   */
  boolean hasStrayBlock() {
    return joinsByEnvironment() && answers.is("block");
  }

  Optional<Cause> findStrayBlock(String host) {
    return hasStrayBlock()
        ? Optional.of(
            new Cause(
                Cause.Kind.LEFTOVER,
                host,
                "%s has a block '%s', as earlier releases of this SDK wrote it. With that block, etcd does not start after a reboot."
                    .formatted(EtcdConf.FILE, EtcdConf.MARK),
                "Remove that block from etcd.conf. A running etcd needs no restart.",
                List.of(new HostCommand(host, REMOVE_BLOCK))))
        : Optional.empty();
  }
}
