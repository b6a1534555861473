package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.DetachedCommand;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** A detached command on a host of the model. Its result stays there until it is removed. */
record ModelJob(ModelHost host, String name) implements DetachedCommand {
  /** Starts a command, unless the host has one of that name. */
  ModelJob start(Command command) {
    host.does(
        "start " + HostScripts.nameOf(command),
        at -> at.jobs.computeIfAbsent(name, any -> ModelShell.run(host.world(), at, command)));
    return this;
  }

  @Override
  public Optional<CommandResult> result() {
    return host.does("look for a job", at -> Optional.ofNullable(at.jobs.get(name)));
  }

  @Override
  public CommandResult follow(long fromByte, Duration limit, Consumer<OutputLine> lines) {
    host.pause("follow the restore tool", SlowWork::toolStarts);
    return result().orElseThrow();
  }

  /** The command has had its whole effect at its start. */
  @Override
  public void stop() {}

  @Override
  public void remove() {
    host.does("remove a job", at -> at.jobs.remove(name) != null);
  }
}
