package io.clusterrecovery.backup.internal.collect;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.clusterrecovery.Command;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.shared.SnapshotSender;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.master.StoredEndpoint;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads kubeadm's {@code ClusterConfiguration} from etcd, which needs no quorum, or else through
 * the API.
 */
public final class KubeadmConfiguration {
  private static final String KEY = "/registry/configmaps/kube-system/kubeadm-config";
  private static final String NAME = "ClusterConfiguration";

  private static final ByteString MAGIC = ByteString.copyFromUtf8("k8s\0");

  private KubeadmConfiguration() {}

  /** {@return its text; empty if ConfigMaps are encrypted and the API does not answer} */
  public static Optional<String> read(SnapshotSender etcd, RemoteHost host) {
    return etcd.value(KEY)
        .flatMap(KubeadmConfiguration::in)
        .or(() -> askApi(host))
        .filter(text -> text.contains(NAME));
  }

  private static Optional<String> askApi(RemoteHost host) {
    Command get =
        new StoredEndpoint(host, List.of())
            .kubectl(
                "get",
                "configmap",
                "-n",
                "kube-system",
                "kubeadm-config",
                "-o=jsonpath={.data." + NAME + "}");
    return HostCommands.read(host, "reading kubeadm-config", get).orNote("kubeadm's " + NAME);
  }

  /**
   * After its magic number, a value is a {@code runtime.Unknown} with the object in field 2. A
   * ConfigMap has its data in field 2, each entry with key and value in fields 1 and 2 (Kubernetes'
   * {@code generated.proto}).
   */
  static Optional<String> in(byte[] stored) {
    ByteString value = ByteString.copyFrom(stored);
    return !value.startsWith(MAGIC)
        ? Optional.empty()
        : field(value.substring(MAGIC.size()), 2)
            .flatMap(object -> field(object, 2))
            .filter(entry -> field(entry, 1).anyMatch(key -> key.toStringUtf8().equals(NAME)))
            .flatMap(entry -> field(entry, 2))
            .map(ByteString::toStringUtf8)
            .findFirst();
  }

  private static Stream<ByteString> field(ByteString message, int number) {
    try {
      return UnknownFieldSet.parseFrom(message).getField(number).getLengthDelimitedList().stream();
    } catch (InvalidProtocolBufferException e) {
      return Stream.empty();
    }
  }
}
