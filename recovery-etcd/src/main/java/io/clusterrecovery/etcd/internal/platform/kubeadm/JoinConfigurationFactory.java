package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.internal.Urls;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Builds the {@code JoinConfiguration} of a new master from the credentials that {@code kubeadm}
 * creates on a working master.
 *
 * @param host the working master
 * @param more further settings for a new master, as YAML
 */
public record JoinConfigurationFactory(RemoteHost host, Function<JoiningMember, String> more)
    implements JoinSource {
  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

  @Override
  public Optional<KubeadmMaster> master() {
    return Optional.of(new KubeadmMaster(host));
  }

  @Override
  public Secret settings(JoiningMember member) {
    ObjectNode join = YAML.createObjectNode().put("kind", "JoinConfiguration");
    return Secret.of(merged(join, member).toString());
  }

  /**
   * Discovery by token reads {@code cluster-info} anonymously, which a hardened cluster forbids.
   * Discovery by file logs in with the token (kubeadm, {@code app/discovery/file}).
   */
  @Override
  public JoinSource.Made configuration(JoiningMember member) {
    KubeadmMaster.Invitation made = new KubeadmMaster(host).invite(member.name());
    ObjectNode join = YAML.createObjectNode();
    join.put("apiVersion", "kubeadm.k8s.io/" + made.version()).put("kind", "JoinConfiguration");
    join.putObject("controlPlane")
        .put("certificateKey", made.certificateKey())
        .putObject("localAPIEndpoint")
        .put("advertiseAddress", Urls.host(member.peerUrl()));
    join.putObject("nodeRegistration").put("name", member.name());
    ObjectNode discovery = merged(join, member).withObjectProperty("discovery");
    if (discovery.get("bootstrapToken") instanceof ObjectNode wanted) {
      wanted.putIfAbsent("token", join.textNode(made.token()));
      wanted.putIfAbsent("apiServerEndpoint", join.textNode(made.server()));
      wanted.putIfAbsent("caCertHashes", join.arrayNode().add(made.digest()));
    } else {
      discovery.putIfAbsent("file", join.objectNode().put("kubeConfigPath", KubeadmJob.DISCOVERY));
      discovery.putIfAbsent("tlsBootstrapToken", join.textNode(made.token()));
    }
    return new JoinSource.Made(Secret.of(join.toString()), Optional.of(made));
  }

  private ObjectNode merged(ObjectNode join, JoiningMember member) {
    String text = more.apply(member);
    if (!text.isBlank()) {
      add(join, parsed(text));
    }
    return join;
  }

  private static ObjectNode parsed(String text) {
    @Nullable Exception cause = null;
    try {
      if (YAML.readTree(text) instanceof ObjectNode settings) {
        return settings;
      }
    } catch (IOException e) {
      cause = e;
    }
    throw refused(
        Code.FILE_UNREADABLE,
        "The further settings for kubeadm join are not a map in YAML%s."
            .formatted(cause == null ? "" : ": " + FailureText.of(cause)),
        "Give settings as in a JoinConfiguration, such as nodeRegistration: {criSocket: …}.",
        cause);
  }

  /** Adds settings, section by section. */
  private static void add(ObjectNode to, ObjectNode from) {
    for (Map.Entry<String, JsonNode> field : from.properties()) {
      if (to.get(field.getKey()) instanceof ObjectNode section
          && field.getValue() instanceof ObjectNode more) {
        add(section, more);
      } else {
        to.set(field.getKey(), field.getValue());
      }
    }
  }

  @Override
  public String toString() {
    return "configuration made by kubeadm on " + labelOf(host);
  }
}
