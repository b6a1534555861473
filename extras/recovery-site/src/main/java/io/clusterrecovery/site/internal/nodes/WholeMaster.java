package io.clusterrecovery.site.internal.nodes;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.master.LocalBalancers;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The definition of a whole master, for the diagnosis and for the end of a remedy: a pure function.
 * Its member votes, its components work, its Node has the marks of its peers, its join has left no
 * secret, it runs what its peers run for the cluster's endpoint, and a reboot starts it.
 *
 * @param missing the components that it should have, and that do not work
 * @param balancers the programs for the endpoint that it lacks
 */
public record WholeMaster(
    Master master,
    boolean votes,
    List<String> missing,
    MasterNodes nodes,
    Optional<Host> host,
    Optional<LocalBalancers.Gap> balancers) {
  public static final String API_SERVER = "kube-apiserver";
  private static final String DIAGNOSE = "Run 'recover diagnose', and follow its advice.";

  /**
   * The parts of the definition. A person may have taken a mark other than the role away on
   * purpose.
   */
  public enum Part {
    VOTE,
    COMPONENT,
    ROLE,
    MARK,
    SECRET,
    BALANCER,
    BOOT
  }

  /**
   * A part that a master lacks.
   *
   * @param command the cure on the host; may be empty
   */
  public record Gap(Part part, String name, String why, String cure, List<String> command) {
    public String found() {
      return about(name);
    }

    public String about(String subject) {
      return "%s is no whole master: %s.".formatted(subject, why);
    }
  }

  /** The answers of a master's host. */
  public record Host(List<String> working, List<String> disabled, List<String> secrets) {
    private static final String SCRIPT = HostScripts.load(WholeMaster.class, "whole-master.sh");

    /** {@return the answers; empty after a failed read, which becomes a note} */
    public static Optional<Host> read(Master master, RemoteHost host) {
      return HostCommands.read(
              host,
              "looking at the control plane's programs",
              HostScripts.sh(SCRIPT, IpAddresses.bracketed(master.address())).asRoot())
          .orNote("whether %s is a whole master".formatted(master.name()))
          .map(HostAnswers::new)
          .map(seen -> new Host(seen.all("works"), seen.all("disabled"), seen.all("secret")));
    }
  }

  /** {@return the parts that the master lacks; none if it is whole} */
  public List<Gap> gaps() {
    List<Gap> gaps = new ArrayList<>();
    if (!votes) {
      gaps.add(gap(Part.VOTE, "it has no voter in etcd", DIAGNOSE));
    }
    if (!missing.isEmpty()) {
      gaps.add(gap(Part.COMPONENT, "it has no working " + String.join(", ", missing), DIAGNOSE));
    }
    if (nodes.find(master).isPresent() && !nodes.lacking(master).isEmpty()) {
      nodes.find(master).map(this::ofNode).ifPresent(gaps::add);
    }
    balancers.ifPresent(lack -> gaps.add(gap(Part.BALANCER, "it " + lack.why(), lack.cure())));
    host.ifPresent(seen -> {
      seen.secrets()
          .forEach(file ->
              gaps.add(
                  gap(
                      Part.SECRET,
                      "its join has left a token in " + file,
                      "Delete that file.",
                      "rm",
                      file)));
      if (!seen.disabled().isEmpty()) {
        gaps.add(
            gap(
                Part.BOOT,
                "a reboot would not start " + String.join(", ", seen.disabled()),
                "Run 'systemctl enable %s' there.".formatted(String.join(" ", seen.disabled()))));
      }
    });
    return gaps;
  }

  private Gap ofNode(Master node) {
    String commands =
        nodes.lacking(master).stream()
            .map(mark ->
                "'kubectl %s node %s %s'"
                    .formatted(MasterNodes.isLabel(mark) ? "label" : "taint", node.name(), mark))
            .collect(Collectors.joining(" and "));
    return nodes.hasRole(master)
        ? gap(
            Part.MARK,
            "its Node lacks a label or taint of the other masters",
            "Unless you want that, run %s.".formatted(commands))
        : gap(
            Part.ROLE,
            "its Node lacks the role of the other masters",
            "Run %s.".formatted(commands));
  }

  private Gap gap(Part part, String why, String cure, String... command) {
    return new Gap(part, master.name(), why, cure, List.of(command));
  }
}
