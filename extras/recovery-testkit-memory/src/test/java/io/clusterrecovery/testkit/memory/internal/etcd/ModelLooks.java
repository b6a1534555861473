package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.internal.diagnosis.MemberLook;
import io.clusterrecovery.etcd.internal.diagnosis.MemberLook.Run;
import io.clusterrecovery.etcd.internal.health.EtcdLog;
import io.clusterrecovery.etcd.internal.health.ServiceState;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the SDK's observer would see of the machines of a model. */
final class ModelLooks {
  private static final ServiceState SERVICE =
      new ServiceState(
          ServiceState.Supervision.STARTED,
          "3.6.16",
          0,
          EtcdLog.EMPTY,
          ServiceState.Controls.NONE,
          List.of());

  private ModelLooks() {}

  static MemberLook at(Machine machine, ModelEtcd etcd) {
    String name = machine.name();
    if (!machine.on) {
      return MemberLook.unseen(
          name, name, machine.peerUrl(), MemberHealth.Host.SILENT, List.of(), "no answer");
    }
    Optional<Data> data = Optional.ofNullable(machine.data);
    boolean votes =
        data.flatMap(own -> own.agreed().member(own.member()))
            .filter(EtcdMember::votes)
            .isPresent();
    return new MemberLook(
        name,
        name,
        machine.peerUrl(),
        MemberHealth.Host.ANSWERS,
        run(machine),
        machine.serves && votes && etcd.reads(machine),
        data.isEmpty() ? MemberHealth.Data.NONE : machine.condition,
        data.map(own -> view(own, machine.condition != MemberHealth.Data.DATABASE_DAMAGED)),
        SERVICE,
        List.of(),
        machine.portTaken
            ? List.of(
                new Cause(
                    Cause.Kind.PORT_TAKEN,
                    name,
                    "A port is taken.",
                    "Stop that program.",
                    List.of(new HostCommand(name, List.of("kill")))))
            : List.of(),
        List.of());
  }

  private static Run run(Machine machine) {
    if (machine.runs) {
      return machine.serves ? Run.ANSWERS : Run.RUNS;
    }
    if (machine.fenced) {
      return Run.FENCED;
    }
    return machine.enabled ? Run.CRASHES : Run.STOPPED;
  }

  private static MemberLook.View view(Data data, boolean readable) {
    return new MemberLook.View(
        Optional.of(new WalHead(data.member(), data.cluster())),
        readable ? data.agreed().members() : List.of(),
        readable ? data.agreed().removed() : Set.of(),
        data.index(),
        readable ? data.agreed().revision() : 0,
        Optional.empty(),
        false,
        List.of(),
        Optional.empty());
  }
}
