package io.clusterrecovery.internal.stored;

import io.clusterrecovery.Plan;
import io.clusterrecovery.internal.shared.files.Json;
import io.clusterrecovery.internal.shared.files.Sha256;
import io.clusterrecovery.internal.shared.plan.Plans;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The digest of what a plan rests on. */
public final class Fingerprint {
  private static final int SHOWN_DIGITS = 32;

  private Fingerprint() {}

  public static String of(Plan plan) {
    return digest(StoredPlan.of(Plans.withEntries(plan, List.of())));
  }

  /**
   * {@return the digest of a runbook's plan}
   *
   * @param steps what counts of each step
   */
  public static String of(String runbook, List<List<String>> steps) {
    return digest(List.of(List.of(runbook), steps));
  }

  private static String digest(Object content) {
    return Sha256.hex(Json.canonical(content).getBytes(StandardCharsets.UTF_8), SHOWN_DIGITS);
  }
}
