package io.clusterrecovery.k8s;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.Forger;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives test classes one Kubernetes cluster that all of them share, with the master {@code
 * master-0}. A class may add objects. It must not depend on their absence, unless no other class
 * here adds their kind.
 */
final class OneMaster implements BeforeAllCallback, ParameterResolver {
  private static final Wait API_IS_BACK =
      Wait.named("the API server answers", Duration.ofMinutes(3));

  /** The class before may have killed the API server, or hidden it from the load balancer. */
  @Override
  public void beforeAll(ExtensionContext context) {
    KubeApi api = KubeApi.of(Forger.client(lab(context).kubeconfig()));
    RunContext.standalone()
        .await(
            API_IS_BACK,
            () -> {
              try {
                return Poll.done(api.get("/api/v1/nodes/master-0"));
              } catch (ApiFailure e) {
                return Poll.notYet(FailureText.of(e));
              }
            });
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return List.of(Lab.class, LabHost.class).contains(parameter.getParameter().getType());
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    Lab lab = lab(context);
    return parameter.getParameter().getType() == Lab.class ? lab : lab.host("master-0");
  }

  private static Lab lab(ExtensionContext context) {
    return context
        .getRoot()
        .getStore(ExtensionContext.Namespace.create(OneMaster.class))
        .computeIfAbsent(
            Lab.class, key -> Lab.builder().hosts("master-0").kubernetes(true).start(), Lab.class);
  }
}
