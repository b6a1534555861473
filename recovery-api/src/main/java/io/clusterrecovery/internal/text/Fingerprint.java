package io.clusterrecovery.internal.text;

import io.clusterrecovery.Plan;
import io.clusterrecovery.internal.json.Json;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/** The digest of what a plan rests on. */
public final class Fingerprint {
  private static final int SHOWN_BYTES = 16;

  private Fingerprint() {}

  public static String of(Plan plan) {
    Plan withoutNotes =
        new Plan(
            plan.operation(),
            plan.target(),
            plan.facts(),
            plan.changes(),
            plan.refusals(),
            plan.forced(),
            List.of());
    return digest(withoutNotes);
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
    byte[] digest = sha256().digest(Json.canonical(content).getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(digest, 0, SHOWN_BYTES);
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
