package io.clusterrecovery.etcd.internal.serving;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.internal.shared.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Why an etcd that starts with a database would not serve: pure functions of what is known before
 * anything is changed.
 *
 * @param data what the database is called in a sentence, such as {@code The snapshot}
 * @param state what etcd takes over from it
 */
public record ServingRules(String data, ServingState state) {
  /**
   * {@return the alarms that keep it from serving}
   *
   * @param disarming whether NOSPACE will be disarmed
   */
  public List<Refusal> alarms(boolean disarming) {
    List<Refusal> refusals = new ArrayList<>();
    List<String> space = state.alarms("NOSPACE");
    if (!space.isEmpty() && !disarming) {
      refusals.add(
          new Refusal(
              Code.ALARM_ACTIVE,
              "%s has the active alarm %s. The restored etcd would accept no writes."
                  .formatted(data, String.join(", ", space)),
              "Add %s, and the SDK disarms the alarm as soon as the restored etcd runs."
                  .formatted(Setting.DISARM_NO_SPACE)));
    }
    List<String> corrupt = state.alarms("CORRUPT");
    if (!corrupt.isEmpty()) {
      refusals.add(
          new Refusal(
              Code.ALARM_ACTIVE,
              "%s has the active alarm %s: etcd found that its members had different data. The restored etcd would answer neither reads nor writes."
                  .formatted(data, String.join(", ", corrupt)),
              "Use a snapshot from before the alarm. If there is none, restore this data on another machine with 'etcdutl snapshot restore', run 'etcdctl alarm disarm' there, check the data, and save a new snapshot."));
    }
    return refusals;
  }

  /**
   * Adds to a plan that the host's etcd is older than the data. A member's own log has the
   * cluster's version, at which an older etcd ends ({@code MustDetectDowngrade}). A restored
   * snapshot has a new log, and only etcd 3.6 and newer check the database itself.
   */
  public void judgeProgram(String program, boolean ownLog, String host, Plan.Builder plan) {
    int has = minor(program);
    int needs = minor(state.version().orElse(""));
    if (has < 0 || has >= needs) {
      return;
    }
    String found = "%s would start etcd %s on data of etcd 3.%s.".formatted(host, program, needs);
    if (ownLog || has >= 6) {
      plan.refuse(
          Code.ETCD_CONFIG_UNSUPPORTED,
          found,
          "etcd does not support that. Give the host etcd 3.%s, then plan again.".formatted(needs));
    } else {
      plan.warn(found + " It may misread that data.");
    }
  }

  private static int minor(String version) {
    return version.matches("3\\.\\d{1,3}\\..*")
        ? Integer.parseInt(version.split("\\.", -1)[1])
        : -1;
  }

  /** {@return the refusal of a database that fills the quota of the host's etcd} */
  public Optional<Refusal> full(DatabaseQuota quota, String host) {
    if (!quota.isFilledBy(state.databaseSize())) {
      return Optional.empty();
    }
    long enough = DatabaseQuota.enoughFor(state.databaseSize());
    return Optional.of(
        new Refusal(
            Code.DATABASE_FULL,
            "%s has a database of %s MiB, and the quota of etcd on %s is %s. The restored etcd would raise the alarm NOSPACE and accept no writes."
                .formatted(data, state.databaseSize() >> 20, host, quota),
            "Set --quota-backend-bytes=%s for etcd on that host, then plan again. After the restore, 'etcdctl defrag' frees the unused space in the database."
                .formatted(enough)));
  }

  /**
   * {@return the refusal of a client whom the restored etcd would not let in}
   *
   * @param client the client's user, or the name in its certificate; empty if it has none
   */
  public Optional<Refusal> client(String client) {
    return state
        .administrators()
        .filter(administrators -> !administrators.contains(client))
        .map(administrators ->
            new Refusal(
                Code.ETCD_ACCESS_DENIED,
                "%s has etcd's authentication enabled, so the restored etcd accepts only a user with the role root (%s). %s"
                    .formatted(
                        data,
                        String.join(", ", administrators.stream().sorted().toList()),
                        client.isEmpty()
                            ? "The client has no certificate and no user."
                            : "The client's certificate or password is for '%s'."
                                .formatted(client)),
                "Give a certificate with the common name of such a user with %s, signed by the same authority. Or name the user with %s."
                    .formatted(Setting.ANY_TLS, Setting.ETCD_USER)));
  }
}
