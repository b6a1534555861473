package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.Link.Part;
import io.clusterrecovery.etcd.internal.setup.CachingProgram;
import io.clusterrecovery.etcd.internal.setup.EtcdInstance;
import io.clusterrecovery.etcd.internal.setup.Invocation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The programs of a control plane. Ports are the defaults in their references. */
enum Component {
  RUNTIME(Part.RUNTIME, "containerd|crio|cri-docker|cri-dockerd", 60, 0),
  KUBELET(Part.KUBELET, "kubelet", 60, 10250),
  ETCD(Part.ETCD, "etcd", 60, 2379),
  API_SERVER(Part.API_SERVER, "kube-apiserver", 120, 6443),
  CONTROLLER_MANAGER(Part.CONTROLLER_MANAGER, "kube-controller-manager", 60, 10257),
  SCHEDULER(Part.SCHEDULER, "kube-scheduler", 60, 10259);

  final Part part;
  final Duration startLimit;
  final int port;
  private final String names;

  Component(Part part, String names, int startSeconds, int port) {
    this.part = part;
    this.names = names;
    this.startLimit = Duration.ofSeconds(startSeconds);
    this.port = port;
  }

  /** {@return the usual names of its program, unit and container} */
  List<String> names() {
    return List.of(names.split("\\|", -1));
  }

  String program() {
    return names().get(0);
  }

  /** {@return the component whose client it is} */
  Optional<Component> server() {
    return switch (this) {
      case RUNTIME, ETCD -> Optional.empty();
      case API_SERVER -> Optional.of(ETCD);
      case KUBELET, CONTROLLER_MANAGER, SCHEDULER -> Optional.of(API_SERVER);
    };
  }

  /** {@return the program behind a part; the kubelet for a Node} */
  static Optional<Component> of(Part part) {
    return Stream.of(values())
        .filter(one -> one.part == (part == Part.NODE ? Part.KUBELET : part))
        .findFirst();
  }

  boolean canBePod() {
    return this != RUNTIME && this != KUBELET;
  }

  boolean isRunBy(Invocation invocation) {
    return this == ETCD
        ? EtcdInstance.isEtcd(invocation)
        : names().contains(invocation.name())
            || CachingProgram.of(invocation.command())
                .filter(known -> known.program().equals(program()))
                .isPresent();
  }
}
