package io.clusterrecovery.drill;

import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.machine.Parallel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Switches all masters off and on, and checks by {@code etcdctl} and {@code kubectl} that the
 * cluster comes back by itself. The hosts lose their processes and {@code /run}. They keep
 * unflushed writes, because they share the machine's kernel.
 */
public final class PowerCut {
  static final String ANNOUNCEMENT =
      "\nswitching all masters off and on, to see whether the recovery lasts";

  /** A kubelet waits up to 5 minutes before it starts a container again that has crashed. */
  private static final Duration LIMIT = Duration.ofMinutes(6);

  private static final String KEY = "/cluster-recovery-power-cut";
  private static final String BRIEFLY = "--request-timeout=5s";

  private final LabTools tools;
  private final List<LabHost> masters;
  private final String mark = "power-cut-" + UUID.randomUUID();
  private final List<Check> checks = new ArrayList<>();

  private PowerCut(Lab lab, List<LabHost> masters) {
    this.tools = new LabTools(lab);
    this.masters = masters;
  }

  /** {@return the checks after the power cut, up to the first that has failed} */
  public static List<Check> strike(Lab lab, List<LabHost> masters, boolean hasKubernetes) {
    return new PowerCut(lab, masters).strike(hasKubernetes);
  }

  private List<Check> strike(boolean hasKubernetes) {
    // A platform's operator may still restart single members.
    Tool any = tools.etcdctl(masters);
    Set<String> members = await("the member list", () -> listMembers(any));
    Map<String, String> objects =
        await("the objects", () -> DrillObjects.digests(any, DrillLab.EARLY));
    await("a last write", () -> any.run("put", KEY, mark));

    Parallel.all(masters.stream().<Runnable>map(host -> host::powerOff).toList());
    Instant off = Instant.now();
    Parallel.all(masters.stream().<Runnable>map(host -> host::boot).toList());

    checkEach(
        "members",
        "each lists the same members",
        host -> require(members.equals(listMembers(etcdctl(host))), "has other members"));
    checkEach(
        "objects",
        "each has %s objects and the last write".formatted(objects.size()),
        host -> compareData(host, objects));
    checkEach(
        "writes",
        "each member takes a write",
        host -> etcdctl(host).run("put", KEY + "/after", host.name()));
    if (hasKubernetes) {
      checkEach(
          "api",
          "each API server takes a write",
          host ->
              tools
                  .kubectl(host)
                  .run("create", "configmap", "power-cut-" + UUID.randomUUID(), BRIEFLY));
      checkEach("nodes", "each is Ready, with a new lease", host -> requireNode(host, off));
    }
    return List.copyOf(checks);
  }

  private void compareData(LabHost host, Map<String, String> objects) {
    require(etcdctl(host).run("get", KEY).contains(mark), "lacks the last write");
    require(
        objects.equals(DrillObjects.digests(etcdctl(host), DrillLab.EARLY)), "has other objects");
  }

  /** A Node is still Ready from before, so only its lease shows that the kubelet is back. */
  private void requireNode(LabHost host, Instant off) {
    String renewed =
        tools
            .kubectl()
            .run(
                "get",
                "lease",
                host.name(),
                "--namespace=kube-node-lease",
                "--output=jsonpath={.spec.renewTime}",
                BRIEFLY);
    require(Instant.parse(renewed).isAfter(off), "has not renewed its lease");
    tools.kubectl().run("wait", "--for=condition=Ready", "--timeout=5s", "node/" + host.name());
  }

  private void checkEach(String subject, String found, Consumer<LabHost> test) {
    if (!checks.stream().allMatch(Check::ok)) {
      return;
    }
    String id = "power-cut-" + subject;
    try {
      for (LabHost host : masters) {
        await(
            subject + " of " + host.name(),
            () -> {
              test.accept(host);
              return true;
            });
      }
      checks.add(new Check(id, true, found));
    } catch (TimedOutException e) {
      checks.add(new Check(id, false, e.found()));
    }
  }

  private static <T> T await(String name, Supplier<T> attempt) {
    return Retries.repeat(name, LIMIT, attempt);
  }

  private Tool etcdctl(LabHost host) {
    return tools.etcdctl(List.of(host));
  }

  private static Set<String> listMembers(Tool etcdctl) {
    return Set.copyOf(etcdctl.run("member", "list").lines().toList());
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalStateException("the host " + otherwise);
    }
  }
}
