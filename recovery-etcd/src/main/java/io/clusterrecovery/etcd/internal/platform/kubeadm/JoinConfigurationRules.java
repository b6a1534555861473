package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.master.KubeadmPreflight;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Whether a configuration of {@code kubeadm join} makes the member that was added: kubeadm names
 * etcd's member like the node, and makes its peer URL of the address. What is secret in it is
 * neither read nor told.
 */
final class JoinConfigurationRules {
  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

  private JoinConfigurationRules() {}

  /** Why it does not; what it leaves to kubeadm is not judged. */
  static Optional<Refusal> against(Secret text, JoiningMember member) {
    Optional<JsonNode> join = configuration(text);
    if (join.isEmpty()) {
      return Optional.of(refusal(member, "is not a JoinConfiguration"));
    }
    JsonNode controlPlane = join.get().path("controlPlane");
    if (!controlPlane.isObject()) {
      return Optional.of(refusal(member, "has no section controlPlane"));
    }
    String name = join.get().path("nodeRegistration").path("name").asText();
    if (!name.isEmpty() && !name.equals(member.name())) {
      return Optional.of(refusal(member, "registers the node '%s'".formatted(name)));
    }
    String address = controlPlane.path("localAPIEndpoint").path("advertiseAddress").asText();
    return address.isEmpty() || MasterIdentity.isSameAddress(address, Urls.host(member.peerUrl()))
        ? Optional.empty()
        : Optional.of(refusal(member, "advertises the address " + address));
  }

  /** {@return the socket of the container runtime that the node uses, if the text names one} */
  static Optional<String> criSocket(Secret text) {
    return configuration(text)
        .map(join -> join.path("nodeRegistration").path("criSocket").asText())
        .filter(socket -> !socket.isEmpty());
  }

  static KubeadmPreflight preflight(Secret text) {
    return KubeadmPreflight.of(
        configuration(text).orElse(YAML.missingNode())::at, JsonNode::asText);
  }

  static Optional<JsonNode> configuration(Secret text) {
    return joinIn(documents(text));
  }

  static Optional<JsonNode> joinIn(List<JsonNode> documents) {
    return documents.stream()
        .filter(one -> one.path("kind").asText().equals("JoinConfiguration"))
        .findFirst();
  }

  /**
   * {@return the documents; none if the text is no YAML} A parser's message could quote a secret.
   */
  static List<JsonNode> documents(Secret text) {
    try (MappingIterator<JsonNode> documents =
        YAML.readerFor(JsonNode.class).readValues(text.reveal())) {
      return documents.readAll();
    } catch (IOException e) {
      return List.of();
    }
  }

  private static Refusal refusal(JoiningMember member, String what) {
    return new Refusal(
        Code.MEMBER_MISMATCH,
        "The configuration for kubeadm join on %s %s. The new member is %s at %s."
            .formatted(labelOf(member.host()), what, member.name(), member.peerUrl()),
        "Correct the configuration given %s, or the name and peer URL of the member."
            .formatted(Setting.TO_JOIN_CONFIGURATION));
  }
}
