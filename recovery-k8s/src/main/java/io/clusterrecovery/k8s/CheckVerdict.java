package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Printable;

/** The verdict of a check of a restored cluster. */
public sealed interface CheckVerdict {

  /** {@return the finding, as a phrase} */
  String found();

  /** There is no problem, or the cluster does not have what the check is for. */
  record Well(String found) implements CheckVerdict {
    /** Checks for null. */
    public Well {
      requireNonNull(found, "found");
    }

    @Override
    public String toString() {
      return Printable.line("ok: " + found);
    }
  }

  /** There is a problem, and the plan contains changes that fix it safely. */
  record Curable(String found) implements CheckVerdict {
    /** Checks for null. */
    public Curable {
      requireNonNull(found, "found");
    }

    @Override
    public String toString() {
      return Printable.line("fixable: " + found);
    }
  }

  /**
   * There is a problem that a person has to solve.
   *
   * @param next what to do next
   */
  record Troubled(String found, String next) implements CheckVerdict {
    /** Checks for null. */
    public Troubled {
      requireNonNull(found, "found");
      requireNonNull(next, "next");
    }

    @Override
    public String toString() {
      return Printable.line("problem: " + found + "; " + next);
    }
  }

  /**
   * The check was not made.
   *
   * @param next what the check needs
   */
  record Unknown(String found, String next) implements CheckVerdict {
    /** Checks for null. */
    public Unknown {
      requireNonNull(found, "found");
      requireNonNull(next, "next");
    }

    @Override
    public String toString() {
      return Printable.line("unknown: " + found + "; " + next);
    }
  }
}
