package io.clusterrecovery;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of a preflight.
 *
 * @param hosts the state of each host, by the host's name; hosts that could not be checked are
 *     missing
 * @param problems all problems that would stop a recovery
 * @param warnings other things that the reader should know
 */
public record PreflightReport(
    Map<String, HostState> hosts, List<Refusal> problems, List<String> warnings) {

  /** Copies the collections. */
  public PreflightReport {
    hosts = Collections.unmodifiableMap(new LinkedHashMap<>(hosts));
    problems = List.copyOf(problems);
    warnings = List.copyOf(warnings);
  }

  /** {@return whether there are no problems} */
  public boolean isClear() {
    return problems.isEmpty();
  }

  /**
   * {@return this report, if there are no problems}
   *
   * @throws RefusedException with every problem
   */
  public PreflightReport orThrow() {
    if (!isClear()) {
      throw new RefusedException(problems);
    }
    return this;
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(isClear() ? "No problems found.\n" : "");
    problems.forEach(p -> text.append("  PROBLEM %s\n".formatted(p)));
    warnings.forEach(w -> text.append("  warning %s\n".formatted(Printable.line(w))));
    for (HostState host : hosts.values()) {
      host.facts().forEach(f -> text.append("  found   %s\n".formatted(f)));
      host.notes().forEach(n -> text.append("  found   %s\n".formatted(Printable.line(n))));
    }
    return text.toString().stripTrailing();
  }
}
