package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Master;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.machines.ReplacementPlan;
import io.clusterrecovery.k8s.internal.machines.ReplacementSettings;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Replaces the Machines of lost masters of OpenShift.
 *
 * <ol>
 *   <li>Finds the Machine of each lost master, by node or address. Refuses if it belongs to a
 *       survivor, or if the lost node has renewed its lease since the restore. On bare metal,
 *       refuses if too few BareMetalHosts can be provisioned.
 *   <li>Deletes the Machine. Its host is deleted, too.
 *   <li>An active ControlPlaneMachineSet makes the new Machines itself, once all lost ones are
 *       deleted. Otherwise replaces one after the other, and creates a Machine like the old one,
 *       with the next free number in its name.
 *   <li>Waits until the new Machine has an address and the name of its node, which {@link
 *       CsrApprover} needs. Ends early if a new Machine has failed, or if the set stays degraded.
 * </ol>
 *
 * <p>Not for masters without a Machine, as on user-provisioned clusters: make new hosts by hand
 * there. The client needs the permissions in {@code docs/permissions/machine-replacer-role.yaml}.
 * Immutable and thread-safe; safe to run again. If a run is killed after it has deleted a Machine,
 * resume it: only its journal knows what the Machine was like.
 *
 * <p>With an active set, it refuses while any other Machine names a node that is gone. A
 * BareMetalHost that is {@code externallyProvisioned} cannot be provisioned. The wait also ends
 * after 5 minutes in which the provider refuses a host, and quotes the reason.
 */
public final class MachineReplacer implements RecoveryStep<List<Machine>> {
  private static final Duration LIMIT = Duration.ofMinutes(30);

  private final KubeApi api;
  private final ReplacementSettings settings;

  private MachineReplacer(KubeApi api, ReplacementSettings settings) {
    this.api = api;
    this.settings = settings;
  }

  /**
   * {@return a builder of a replacer for a cluster}
   *
   * @param client the client for the API; it is not changed or closed
   */
  public static Builder on(ApiClient client) {
    return new Builder(requireNonNull(client, "client"));
  }

  @Override
  public String operation() {
    return ReplacementPlan.OPERATION;
  }

  /**
   * Replaces the Machines, and returns when the last new one has an address.
   *
   * @return the new Machines
   * @throws RecoveryException if the plan refuses, or if a new Machine does not get ready
   */
  public List<Machine> replace() {
    return RunContext.standalone().carryOut(this);
  }

  @Override
  public Prepared<List<Machine>> prepare(RunContext run) {
    return new ReplacementPlan(api, settings).prepared(run);
  }

  @Override
  public String toString() {
    return ReplacementPlan.OPERATION + " of " + settings.lost() + " at " + api.address();
  }

  /** Collects the settings of a replacer. Not thread-safe. */
  public static final class Builder {
    private final ApiClient client;
    private final SetOnce<List<Master>> lost = new SetOnce<>("lost");
    private final SetOnce<List<Master>> survivors = new SetOnce<>("survivors");
    private final SetOnce<Instant> restoredAt = new SetOnce<>("restoredAt");
    private final SetOnce<Duration> limit = new SetOnce<>("limit");

    private Builder(ApiClient client) {
      this.client = client;
    }

    /** Sets the masters that are gone for good, at least one; required. */
    public Builder lost(List<Master> masters) {
      if (masters.isEmpty()) {
        throw new IllegalArgumentException("lost(…) needs at least one master");
      }
      lost.set(List.copyOf(masters));
      return this;
    }

    /** Sets the masters that stay, at least one; required. Their Machines are never touched. */
    public Builder survivors(List<Master> masters) {
      if (masters.isEmpty()) {
        throw new IllegalArgumentException("survivors(…) needs at least one master");
      }
      survivors.set(List.copyOf(masters));
      return this;
    }

    /**
     * Sets the time at which the restore was verified; required. Only older Machines are replaced,
     * and younger ones count as new. Use this machine's clock; the difference to the API server's
     * clock is taken into account.
     */
    public Builder restoredAt(Instant time) {
      restoredAt.set(time);
      return this;
    }

    /** Sets how long each new Machine may take, more than zero; 30 min by default. */
    public Builder limit(Duration limit) {
      this.limit.set(Limits.positive("limit", limit));
      return this;
    }

    /**
     * {@return the replacer}
     *
     * @throws IllegalStateException if a required setting is missing, or a master is both lost and
     *     a survivor
     */
    public MachineReplacer build() {
      lost.required().stream()
          .filter(survivors.required()::contains)
          .findFirst()
          .ifPresent(both -> {
            throw new IllegalStateException(both + " is both lost and a survivor");
          });
      return new MachineReplacer(
          KubeApi.of(client),
          new ReplacementSettings(
              lost.required(), survivors.required(), restoredAt.required(), limit.or(LIMIT)));
    }

    @Override
    public String toString() {
      return "MachineReplacer at " + client.getBasePath() + ", not built yet";
    }
  }
}
