package example;

import io.clusterrecovery.LoggedProgress;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterRestore;
import jakarta.annotation.PreDestroy;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

/** Plans and runs the restore of etcd's quorum. Put it behind a login of yours. */
@Path("/recovery")
public class Recoveries {
  private final ClusterSettings settings;
  private final ShownPlans shown;
  private final ClusterDescription cluster;

  Recoveries(ClusterSettings settings, ShownPlans shown) {
    this.settings = settings;
    this.shown = shown;
    this.cluster = ClusterDescription.read(settings.site());
  }

  /** Shows the plan, and changes nothing in the cluster. */
  @GET
  @Path("/plan")
  public String plan() {
    RunbookPlan plan = runbook().plan();
    shown.save(plan);
    return plan + "\nTo approve: POST /recovery/" + plan.fingerprint();
  }

  /** Runs the plan that was shown. The run refuses if the cluster has changed since then. */
  @POST
  @Path("/{fingerprint}")
  public String run(@PathParam("fingerprint") String fingerprint) {
    RunbookPlan approved = shown.find(fingerprint).orElseThrow(NotFoundException::new);
    return runbook().run(approved).orThrow().toString();
  }

  @ServerExceptionMapper
  public Response failed(RecoveryException failure) {
    return Response.status(Response.Status.CONFLICT).entity(failure.getMessage()).build();
  }

  @PreDestroy
  void close() {
    cluster.close();
  }

  private Runbook runbook() {
    return ClusterRestore.of(cluster)
        .lost(settings.lost().toArray(String[]::new))
        .restoring(restore -> restore.fromSnapshot(settings.snapshot()))
        .build()
        .runbook(settings.journals().resolve(UUID.randomUUID() + ".journal"))
        .listener(LoggedProgress.create())
        .build();
  }
}
