package io.clusterrecovery.k8s.internal.cleaning;

import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.k8s.CheckVerdict;
import java.util.List;

/** A check's findings, and their remedies. */
public record Diagnosis(List<String> facts, CheckVerdict verdict, List<Remedy> remedies) {
  public Diagnosis {
    facts = List.copyOf(facts);
    remedies = List.copyOf(remedies);
  }

  static Diagnosis well(String found) {
    return new Diagnosis(List.of(), new CheckVerdict.Well(found), List.of());
  }

  static Diagnosis curable(String found, List<Remedy> remedies) {
    return new Diagnosis(List.of(), new CheckVerdict.Curable(found), remedies);
  }

  static Diagnosis troubled(String found, String next, List<String> facts) {
    return new Diagnosis(facts, new CheckVerdict.Troubled(found, next), List.of());
  }

  /** The diagnosis for hosts that were declared lost, and are alive. */
  static Diagnosis alive(String found, List<String> who) {
    return troubled(
        found + ": " + String.join(", ", who),
        "power off these hosts, or do not declare them lost",
        List.of());
  }

  /** Takes what to say of none, and a format for how many there are. */
  static Diagnosis curableIfAny(String none, String some, List<Remedy> remedies) {
    return remedies.isEmpty() ? well(none) : curable(some.formatted(remedies.size()), remedies);
  }

  static Diagnosis withoutStore() {
    return new Diagnosis(
        List.of(),
        new CheckVerdict.Unknown(
            "not checked, because no connection to etcd was given",
            "set the connection with %s".formatted(Setting.CLEANER_STORE)),
        List.of());
  }
}
