package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.gson.JsonObject;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.internal.api.ListedObjects;
import io.clusterrecovery.k8s.internal.csr.FakeApi;
import io.clusterrecovery.testkit.FakeClock;
import io.kubernetes.client.openapi.ApiClient;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AutoClose;

/** An approver of one node against a fake API. */
public abstract class ApproverSetup {
  public static final String NODE = "master-3";
  public static final String IP = "10.0.1.13";

  final FakeClock clock = new FakeClock();
  @AutoClose public final FakeApi api = new FakeApi(clock);

  public ApproverSetup() {
    api.objects.put("/version", new JsonObject());
  }

  public CsrApprover.Builder approver() {
    return approver(api.client());
  }

  CsrApprover.Builder approver(ApiClient client) {
    return CsrApprover.on(client)
        .acceptRequestsWithoutHost()
        .feeds(ListedObjects::new)
        .expectNode(NODE, IP)
        .createdAfter(FakeClock.START);
  }

  /** Of the same node, whose host can be looked at. */
  CsrApprover.Builder approver(RemoteHost host) {
    return CsrApprover.on(api.client())
        .acceptRequestsWithoutHost()
        .feeds(ListedObjects::new)
        .expectNode(NODE, List.of(IP), host)
        .createdAfter(FakeClock.START);
  }

  /** {@return the digest of the public key, as a host tells it} */
  static String digest(KeyPair key) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(key.getPublic().getEncoded());
      return HexFormat.of().formatHex(digest);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  public RunContext run() {
    return RunContext.builder().clock(clock).build();
  }

  public <E extends Throwable> E failure(Class<E> kind, CsrApprover.Builder approver) {
    E failure = catchThrowableOfType(kind, () -> run().carryOut(approver.build()));
    assertThat(failure).isNotNull();
    return failure;
  }
}
