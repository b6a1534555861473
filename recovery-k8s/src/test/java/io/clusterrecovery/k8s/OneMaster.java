package io.clusterrecovery.k8s;

import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives test classes one Kubernetes cluster that all of them share, with the master {@code
 * master-0}. A class may add objects. It must not depend on their absence, unless no other class
 * here adds their kind.
 */
final class OneMaster implements ParameterResolver {
  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return List.of(Lab.class, LabHost.class).contains(parameter.getParameter().getType());
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    Lab lab =
        context
            .getRoot()
            .getStore(ExtensionContext.Namespace.create(OneMaster.class))
            .computeIfAbsent(
                Lab.class,
                key -> Lab.builder().hosts("master-0").kubernetes(true).start(),
                Lab.class);
    return parameter.getParameter().getType() == Lab.class ? lab : lab.host("master-0");
  }
}
