package io.clusterrecovery.etcd.internal.platform.kubeadm;

import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import java.util.Optional;
import java.util.function.Function;

/** Where a new master gets its {@code JoinConfiguration} from. */
public interface JoinSource {
  /** {@return the configuration} May make a token. */
  Secret configuration(JoiningMember member);

  /** {@return a configuration with at least the node's own settings} Makes no token of its own. */
  Secret settings(JoiningMember member);

  /** {@return the master that makes and revokes the tokens; empty if they are the caller's} */
  Optional<KubeadmMaster> master();

  /** Configurations that the caller makes. */
  record Given(Function<JoiningMember, Secret> text) implements JoinSource {
    @Override
    public Secret configuration(JoiningMember member) {
      return text.apply(member);
    }

    @Override
    public Secret settings(JoiningMember member) {
      return configuration(member);
    }

    @Override
    public Optional<KubeadmMaster> master() {
      return Optional.empty();
    }
  }
}
