package io.clusterrecovery.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.kubernetes.client.openapi.ApiClient;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class InterruptTest {
  @Test
  void approve_interruptedWhileTheApiIsSilent_endsTheCall() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      ApiClient client = new ApiClient().setBasePath("http://127.0.0.1:" + silent.getLocalPort());
      CsrApprover approver =
          CsrApprover.on(client)
              .acceptRequestsWithoutHost()
              .expectNode("master-3", "10.0.1.13")
              .createdAfter(Instant.EPOCH)
              .build();
      CompletableFuture<RecoveryException> ended = new CompletableFuture<>();
      Thread caller =
          new Thread(() ->
              ended.complete(catchThrowableOfType(RecoveryException.class, approver::approve)));
      caller.start();

      try (Socket call = silent.accept()) {
        assertThat(call.getInputStream().read()).isPositive();
        caller.interrupt();

        RecoveryException failure = ended.get(1, TimeUnit.MINUTES);
        assertThat(failure.code()).isEqualTo(Code.INTERRUPTED);
        assertThat(failure).hasStackTraceContaining("InterruptedIOException: interrupted");
      }
    }
  }
}
