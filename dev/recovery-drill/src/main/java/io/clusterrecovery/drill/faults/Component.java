package io.clusterrecovery.drill.faults;

import java.util.regex.Pattern;

/** A program of a master. Each needs only earlier ones to stay up. */
enum Component {
  RUNTIME("containerd", "containerd|runtime"),
  KUBELET("kubelet", "kubelet"),
  ETCD("etcd", "etcd"),
  API_SERVER("kube-apiserver", "kube-apiserver|API server"),
  CONTROLLER_MANAGER("kube-controller-manager", "(kube-)?controller[- ]manager"),
  SCHEDULER("kube-scheduler", "(kube-)?scheduler");

  /** Linux cuts the name of a process; see {@code /proc/pid/comm} in proc(5). */
  private static final int PROCESS_NAME_LENGTH = 15;

  private final String program;
  private final String names;

  Component(String program, String names) {
    this.program = program;
    this.names = names;
  }

  String program() {
    return program;
  }

  String processName() {
    return program.substring(0, Math.min(program.length(), PROCESS_NAME_LENGTH));
  }

  String manifest() {
    return "/etc/kubernetes/manifests/" + program + ".yaml";
  }

  /** {@return whether a text names this component} A part of a path or of a flag does not count. */
  boolean isNamedIn(String text) {
    return Pattern.compile("(?i)(?<![\\w/-])(" + names + ")(?![\\w/-])").matcher(text).find();
  }
}
