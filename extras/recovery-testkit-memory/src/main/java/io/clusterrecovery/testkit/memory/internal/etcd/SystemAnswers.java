package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.internal.shared.host.PortProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers the scripts that read a host's programs and network. */
final class SystemAnswers {
  private SystemAnswers() {}

  static void addTo(ModelShell shell) {
    shell.print("true", call -> "");
    shell.answer("test", SystemAnswers::testPath);
    shell.answer("was-master.sh", call -> new CommandResult(1, "", "", Duration.ZERO));
    shell.print("missing-programs.sh", call -> "");
    shell.print("kubelet-login.sh", call -> "looked=yes");
    // Each kubelet has run for longer than any request is old, and asks by itself.
    shell.print("kubelet.sh", call -> "kubelet 0 100 31536000\nserving true\n");
    shell.print(
        "whole-master.sh",
        call ->
            "works=kubelet\nworks=kube-apiserver\n" + (call.machine().runs ? "works=etcd\n" : ""));
    shell.answer("kubelet-pauses.sh", call -> new CommandResult(1, "", "", Duration.ZERO));
    shell.print("api-servers.sh", call -> "");
    shell.print("named-things.sh", SystemAnswers::describeNetwork);
    shell.print("source-address.sh", call -> call.machine().address());
    shell.print("old-addresses.sh", call -> "");
    shell.print("local-balancers.sh", call -> "");
    shell.print("find-kubeconfig.sh", call -> "");
    shell.print("endpoint.sh", call -> "");
    shell.print(
        "node-name.sh", call -> call.machine().memberName() + "\n" + call.machine().address());
    shell.print("peer-traces.sh", call -> callers(call.world(), call.machine()));
    shell.print(
        "ask-resolver.sh",
        call -> call.world().at(call.argument(2)).map(Machine::address).orElse(""));
    shell.print("peer-ports.sh", call -> openPorts(call.world(), call.machine(), call.arguments()));
    shell.print("identity.sh", call -> identity(call.world(), call.machine(), call.arguments()));
  }

  /** Knows the addresses and etcd's peer port, and no files. */
  private static String describeNetwork(ModelShell.Call call) {
    Machine own = call.machine();
    List<String> lines = new ArrayList<>(List.of("addresses=" + own.address()));
    if (own.runs) {
      lines.add(
          "listener=LISTEN 0 1 *:%s *:* users:((\"etcd\",pid=1,fd=3))"
              .formatted(own.peerUrl().getPort()));
    }
    for (int i = 0; i < call.arguments().size(); i++) {
      lines.add(
          i + "=" + call.world().at(call.arguments().get(i)).map(Machine::address).orElse(""));
    }
    return String.join("\n", lines) + "\n";
  }

  /** A fence leaves its record in the folder of its run. */
  private static CommandResult testPath(ModelShell.Call call) {
    String path = call.argument(2);
    boolean there =
        path.equals(call.machine().fencedBy)
            || call.machine().files.keySet().stream()
                .anyMatch(file -> (file + "/").startsWith(path + "/"));
    return new CommandResult(there ? 0 : 1, "", "", Duration.ZERO);
  }

  /** A running member goes on calling each peer in its list, whatever that host has by now. */
  private static String callers(ModelWorld world, Machine called) {
    return world.machines().stream()
        .filter(at -> at != called && at.runs && world.connected(at, called))
        .filter(at ->
            Stream.ofNullable(at.data)
                .flatMap(data -> data.agreed().members().stream())
                .anyMatch(member -> member.peerUrls().contains(called.peerUrl())))
        .map(Machine::address)
        .collect(Collectors.joining("\n"));
  }

  /** Host and port in turn. */
  private static String openPorts(ModelWorld world, Machine machine, List<String> places) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < places.size() / 2; i++) {
      Optional<Machine> there = world.at(places.get(2 * i));
      if (there.isEmpty()) {
        lines.add(i + " unresolved");
        continue;
      }
      boolean isSsh = Integer.parseInt(places.get(2 * i + 1)) == PortProbe.SSH_PORT;
      if (!world.connected(machine, there.get())
          || (!isSsh && there.get().flaw == Flaw.PEER_PORT && !world.lacks(Rule.PEER_PORT))) {
        lines.add(i + " dropped");
      } else if ((isSsh || there.get().runs) && !world.lacks(Rule.SIGNS_OF_LIFE)) {
        lines.add(i + " open");
      }
    }
    lines.add("asked");
    return String.join("\n", lines) + "\n";
  }

  private static String identity(ModelWorld world, Machine machine, List<String> names) {
    return "machine id-%1$s\naddresses %2$s\n".formatted(machine.name(), machine.address())
        + names.stream()
            .map(name -> "name " + name + world.at(name).map(m -> " " + m.address()).orElse(""))
            .collect(Collectors.joining("\n"))
        + "\n";
  }
}
