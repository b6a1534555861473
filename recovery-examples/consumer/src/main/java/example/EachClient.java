package example;

import io.clusterrecovery.Event;
import io.clusterrecovery.LoggedProgress;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.aws.AwsClients;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.k8s.ControlPlane;
import io.clusterrecovery.ssh.SshHost;
import io.kubernetes.client.openapi.ApiClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** Uses each client library of the SDK once, to see that all of them load. Nobody answers. */
public class EachClient {
  private static final String FINGERPRINT = "SHA256:" + "A".repeat(43);

  public static void main(String[] arguments) throws Exception {
    Path folder = Files.createTempDirectory("consumer");
    try (AwsClients aws = AwsClients.fromEnvironment().region("eu-central-1").build();
        SshHost host = SshHost.at("127.0.0.1").port(1).user("core").hostKey(FINGERPRINT).build()) {
      refused(() -> Snapshot.save(EtcdCluster.at("127.0.0.1:1").build(), folder.resolve("s")));
      refused(host::connect);
      ApiClient api = new ApiClient().setBasePath("http://127.0.0.1:1");
      System.out.println(ControlPlane.on(api).build().plan());
      LoggedProgress.create().on(new Event.Line(Instant.now(), "clients", "all have loaded"));
      System.out.println(aws);
    }
    Files.delete(folder);
  }

  private static void refused(Runnable call) {
    try {
      call.run();
    } catch (RefusedException e) {
      System.out.println(e.code() + ": " + e.found());
      return;
    }
    throw new IllegalStateException("somebody answered");
  }
}
