package io.clusterrecovery.k8s.internal.openshift;

import io.clusterrecovery.Poll;
import io.clusterrecovery.k8s.Machine;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The caller's settings; the time by the clock of the run. */
public record MachineSettings(Instant createdAfter, int count, boolean registered, Duration limit) {
  public static final Duration LIMIT = Duration.ofMinutes(20);

  public String shown() {
    return "%s new Machines of the control plane, with node and address%s"
        .formatted(count, registered ? ", registered" : "");
  }

  /**
   * {@return whether they are there} A pure function of what is known.
   *
   * @param after by the API server's clock
   */
  public Poll<List<Machine>> judge(List<Machine> known, Instant after) {
    List<Machine> fresh = known.stream().filter(m -> !m.created().isBefore(after)).toList();
    List<String> missing = new ArrayList<>();
    if (fresh.size() < count) {
      missing.add("%s of %s new Machines exist".formatted(fresh.size(), count));
    }
    fresh.stream().filter(m -> !isComplete(m)).forEach(m -> missing.add(m.toString()));
    return missing.isEmpty() ? Poll.done(fresh) : Poll.notYet(String.join("; ", missing));
  }

  private boolean isComplete(Machine machine) {
    boolean told = !machine.node().isEmpty() && !machine.internalIps().isEmpty();
    return told && (machine.registered() || !registered);
  }
}
