package io.clusterrecovery.drill.faults;

import java.util.List;

/**
 * A fault of two masters. Its actions begin with the saved disks, while nothing runs.
 *
 * @param family the procedure, or the sort of value
 * @param hosts a screen must name one of them
 * @param clue a regular expression; a screen that has it names the fault
 * @param touchesData whether the way out may be to give up some of etcd's data
 */
record PairFault(
    String kind,
    String family,
    String subject,
    List<Action> actions,
    List<String> hosts,
    String clue,
    boolean touchesData)
    implements GeneratedFault {
  static final String FIRST = "master-0";
  static final String SECOND = "master-1";
  static final List<String> BOTH = List.of(FIRST, SECOND);

  /** Something that is done on masters. */
  sealed interface Action {}

  /**
   * A step of {@code pair.sh} with its arguments, on several hosts at once.
   *
   * @param mayFail whether an earlier mistake can make it fail; the operator then goes on
   */
  record Run(List<String> hosts, String line, boolean mayFail) implements Action {
    Run(List<String> hosts, String line) {
      this(hosts, line, false);
    }

    @Override
    public String toString() {
      return line + " on " + hosts;
    }
  }

  record Write(String host, String path, String text) implements Action {
    /** Leaves the text out, which may be a key. */
    @Override
    public String toString() {
      return "write %s on %s".formatted(path, host);
    }
  }

  static String otherThan(String host) {
    return host.equals(FIRST) ? SECOND : FIRST;
  }

  @Override
  public String id() {
    return kind + ":" + subject;
  }

  @Override
  public List<String> groups() {
    return List.of(kind, family);
  }

  @Override
  public String describe() {
    return "actions: %s\nhosts: %s\nclue: %s\n".formatted(actions, hosts, clue);
  }
}
