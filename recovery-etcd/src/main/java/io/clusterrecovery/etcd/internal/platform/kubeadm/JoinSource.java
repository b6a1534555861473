package io.clusterrecovery.etcd.internal.platform.kubeadm;

import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import java.util.Optional;
import java.util.function.Function;

/** Where a new master gets its {@code JoinConfiguration} from. */
public interface JoinSource {
  /** A configuration, and the invitation in it if the SDK has made one. */
  record Made(Secret text, Optional<KubeadmMaster.Invitation> invitation) {}

  /** {@return the configuration} May make a token. */
  Made configuration(JoiningMember member);

  /** {@return a configuration with at least the node's own settings} Makes no token of its own. */
  Secret settings(JoiningMember member);

  /** {@return the master that makes and revokes the tokens; empty if they are the caller's} */
  Optional<KubeadmMaster> master();

  /** Configurations that the caller makes. */
  record Given(Function<JoiningMember, Secret> text) implements JoinSource {
    @Override
    public Made configuration(JoiningMember member) {
      return new Made(text.apply(member), Optional.empty());
    }

    @Override
    public Secret settings(JoiningMember member) {
      return text.apply(member);
    }

    @Override
    public Optional<KubeadmMaster> master() {
      return Optional.empty();
    }
  }
}
