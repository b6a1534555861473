package io.clusterrecovery.drill;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lines of etcd's log about its cluster.
 *
 * @param lines its log, from its first start
 */
public record EtcdLog(List<String> lines) {
  private static final Pattern JOINED =
      Pattern.compile(
          "\"msg\":\"added member\".*\"added-peer-id\":\"(\\w+)\""
              + ".*\"added-peer-peer-urls\":\\[\"([^\"]+)\"\\],\"added-peer-is-learner\":true");
  private static final Pattern CLUSTER = Pattern.compile("\"cluster-id\":\"(\\w+)\"");

  /** Copies the lines. */
  public EtcdLog {
    lines = List.copyOf(lines);
  }

  /**
   * {@return the addresses of the learners that have joined, one for each time} Who was added twice
   * has two ids. etcd may log the same one again when it starts.
   */
  public List<String> joined() {
    Map<String, String> byId = new TreeMap<>();
    found(JOINED).forEach(each -> byId.put(each.group(1), each.group(2)));
    return List.copyOf(byId.values());
  }

  /** {@return the ids of the clusters that it was a member of} Each restore makes a new one. */
  Set<String> clusters() {
    return found(CLUSTER).map(each -> each.group(1)).collect(Collectors.toSet());
  }

  private Stream<MatchResult> found(Pattern pattern) {
    return lines.stream().flatMap(line -> pattern.matcher(line).results());
  }
}
