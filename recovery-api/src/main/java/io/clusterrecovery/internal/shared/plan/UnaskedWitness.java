package io.clusterrecovery.internal.shared.plan;

import io.clusterrecovery.Testimony;

/** Marks the testimony of a witness that could not be asked, so that even a short plan shows it. */
public final class UnaskedWitness {
  /** The source in place of a witness that has given no testimony. */
  public static final String UNNAMED = "a witness";

  static final String MARK = "could not be asked: ";

  private UnaskedWitness() {}

  public static Testimony testimony(String source, String reason) {
    return Testimony.unknown(source).because(MARK + reason.replaceFirst("\\.$", ""));
  }
}
