package io.clusterrecovery.bench;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.drill.DrillLab;
import io.clusterrecovery.drill.LabApi;
import io.clusterrecovery.testkit.LabHost;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.ApiException;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import java.time.Duration;

/** Sees when the survivor's API server serves the restored data for good. */
final class RestoredApi {
  private static final Wait SERVES =
      Wait.named("the API serves the restored data", Duration.ofMinutes(3))
          .every(Duration.ofMillis(200));

  /** Every side bumps the revision by at least so much. */
  private static final long BUMP = 1_000_000_000;

  private final ApiClient client;
  private final LabHost survivor;
  private final String oldProcess;

  RestoredApi(DrillLab drill) {
    client = LabApi.client(drill.lab().kubeconfig(drill.survivor())).setReadTimeout(500);
    survivor = drill.survivor();
    oldProcess = readProcess();
  }

  /** Waits until the API serves, or the recovery has ended. */
  void await(Process recovery) {
    RunContext.standalone()
        .await(
            SERVES,
            () ->
                serves() || !recovery.isAlive()
                    ? Poll.done(true)
                    : Poll.notYet("no list with the new revision"));
  }

  /** The old API server can answer for a moment before its restart. That does not count. */
  private boolean serves() {
    return listsBumpedRevision() && !readProcess().equals(oldProcess) && listsBumpedRevision();
  }

  private String readProcess() {
    return survivor.script("systemctl show -p MainPID kube-apiserver").orThrow();
  }

  private boolean listsBumpedRevision() {
    try {
      String revision =
          requireNonNull(new CoreV1Api(client).listNamespace().execute().getMetadata())
              .getResourceVersion();
      return Long.parseLong(revision) >= BUMP;
    } catch (ApiException e) {
      return false;
    }
  }
}
