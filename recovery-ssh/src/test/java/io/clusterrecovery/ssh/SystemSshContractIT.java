package io.clusterrecovery.ssh;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.testkit.RemoteHostContract;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OneHost.class)
class SystemSshContractIT implements RemoteHostContract {
  private final OneHost.Target target;

  SystemSshContractIT(OneHost.Target target) {
    this.target = target;
  }

  @Override
  public RemoteHost openHost() {
    return SshHost.fromConfig(target.host().name(), target.lab().sshConfig()).systemSsh().build();
  }
}
