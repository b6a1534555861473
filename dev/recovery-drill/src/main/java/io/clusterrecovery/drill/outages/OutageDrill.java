package io.clusterrecovery.drill.outages;

import io.clusterrecovery.drill.Check;
import io.clusterrecovery.drill.DrillPlatforms;
import io.clusterrecovery.drill.Tool;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs outages one after the other, and tells which have held. */
public final class OutageDrill {
  public static final String ALL = "all";

  /** Advice that needs more commands than this leads in a circle. */
  private static final int MOST_STEPS = 4;

  private static final int MOST_LINES = 30;

  private static final Duration LIMIT = Duration.ofMinutes(6);

  private final Path reports;
  private final PrintStream out;

  private OutageDrill(Path reports, PrintStream out) {
    this.reports = reports;
    this.out = out;
  }

  private static List<Outage> all() {
    return Stream.concat(Outages.all().stream(), DrillPlatforms.outages().stream()).toList();
  }

  /** {@return the names of all outages} */
  public static List<String> names() {
    return all().stream().map(Outage::name).toList();
  }

  /** Refuses an unknown name with an {@link IllegalArgumentException}. */
  public static void require(List<String> names) {
    for (String name : names) {
      if (!name.equals(ALL) && !names().contains(name)) {
        throw new IllegalArgumentException("there is no outage '%s'".formatted(name));
      }
    }
  }

  /** {@return those of the outages that the values of {@code --outage} name} */
  public static List<Outage> select(List<Outage> outages, List<String> names) {
    return outages.stream()
        .filter(outage -> names.contains(ALL) || names.contains(outage.name()))
        .toList();
  }

  /**
   * {@return whether all of these outages have held}
   *
   * @param reports where the runs of {@code recover} are kept
   */
  public static boolean run(List<String> names, Path reports, PrintStream out) {
    Map<String, String> results = new OutageDrill(reports, out).run(select(all(), names));
    out.println();
    results.forEach((name, result) -> out.printf("%-24s %s%n", name, result));
    return results.values().stream().allMatch(result -> result.startsWith("held"));
  }

  /** An outage that has not held leaves a broken lab, so the next one gets a new one. */
  private Map<String, String> run(List<Outage> outages) {
    Map<String, String> results = new LinkedHashMap<>();
    while (results.size() < outages.size()) {
      Outage.Kind kind = outages.get(results.size()).kind();
      try (OutageLab lab = new OutageLab(kind, reports, out)) {
        boolean held = true;
        while (held
            && results.size() < outages.size()
            && outages.get(results.size()).kind().equals(kind)) {
          Outage outage = outages.get(results.size());
          held = attempt(outage, lab, results);
          out.printf("== %s %s%n", outage.name(), results.get(outage.name()));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return results;
  }

  private boolean attempt(Outage outage, OutageLab lab, Map<String, String> results) {
    out.println("\n== " + outage.name());
    Instant start = Instant.now();
    try {
      String snapshot = write(outage, lab);
      outage.breaking().accept(lab);
      follow(outage, lab, snapshot);
      outage.verifying().accept(lab);
      check(outage, lab);
      results.put(
          outage.name(),
          "held, in %s s".formatted(Duration.between(start, Instant.now()).toSeconds()));
      return true;
    } catch (RuntimeException e) {
      results.put(outage.name(), "FAILED: " + e.getMessage());
      return false;
    }
  }

  /**
   * {@return the name of a snapshot between two writes} etcd writes to its database a moment after
   * it has acknowledged a write.
   */
  private static String write(Outage outage, OutageLab lab) {
    Tool etcdctl = lab.etcdctl("master-0");

    lab.await("a write", () -> etcdctl.run("put", "/outage/early", outage.name()));
    String snapshot = outage.kind().backUp().apply(lab);
    etcdctl.run("put", "/outage/late", "late-value of " + outage.name());
    lab.awaitOn(
        "grep -qa 'late-value of %s' /var/lib/etcd/member/snap/db".formatted(outage.name()),
        lab.memberNumbers());
    return snapshot;
  }

  private static void follow(Outage outage, OutageLab lab, String snapshot) {
    String diagnose =
        "recover diagnose %s%s --ssh-config %s"
            .formatted(
                outage.host(),
                snapshot.isEmpty() ? "" : " --snapshot " + snapshot,
                lab.lab().sshConfig());
    OutageLab.Typed found = lab.type(diagnose);
    if (!Pattern.compile(outage.shows())
        .matcher(found.screen() + found.screen().replaceAll("\\s*\\\\?\\n\\s*", " "))
        .find()) {
      throw new IllegalStateException("the diagnosis does not say '%s'".formatted(outage.shows()));
    }
    require(found.screen().lines().count() <= MOST_LINES, "the diagnosis does not fit on a screen");
    if (outage.byHand() != null) {
      outage.byHand().accept(lab);
      found = lab.type(diagnose);
    }
    Instant end = Instant.now().plus(LIMIT);
    for (int steps = 0; found.status() != 0; found = lab.type(diagnose)) {
      List<String> commands = firstCommands(found.screen());
      steps += commands.isEmpty() ? 0 : 1;
      if (found.status() != 1 || steps > MOST_STEPS || Instant.now().isAfter(end)) {
        throw new IllegalStateException("the advice does not lead to a healthy cluster");
      }
      commands.forEach(command -> OutageLab.require(lab.type(command)));
      // A command has its own limit, and can wait minutes for an operator.
      end = commands.isEmpty() ? end : Instant.now().plus(LIMIT);
    }
  }

  /**
   * {@return the commands of the first advice that has any} If the first advice is to wait, there
   * are none.
   */
  public static List<String> firstCommands(String screen) {
    return screen.replace('\n', ' ').matches(".*Give (it|them) a minute.*")
        ? List.of()
        : Stream.of(screen.split("\n\n", -1))
            .map(block ->
                Pattern.compile("(?m)^  ((?:recover|ssh) (?:.*\\\\\\n)*.*)")
                    .matcher(block)
                    .results()
                    .map(command -> command.group(1))
                    .toList())
            .filter(commands -> !commands.isEmpty())
            .findFirst()
            .orElse(List.of());
  }

  private static void check(Outage outage, OutageLab lab) {
    Map<String, List<String>> commands = lab.takeTasks();
    commands.forEach((command, printed) -> {
      Check tasks = OutageTasks.check(outage, command, printed);
      require(tasks.ok(), "wrong tasks: " + tasks.found());
    });
    for (String host : lab.members()) {
      Tool etcdctl = lab.etcdctl(host);
      List<String> voters = voters(lab, etcdctl);
      String late = ask(lab, etcdctl, "get", "/outage/late", "--print-value-only").strip();
      require(voters.equals(lab.members()), host + " lists " + voters);
      require(
          ask(lab, etcdctl, "get", "/outage/early", "--print-value-only")
              .strip()
              .equals(outage.name()),
          host + " lacks a write from before the snapshot");
      require(
          late.equals("late-value of " + outage.name()) != outage.fromSnapshot(),
          host + " has '" + late + "' as its last write");
      ask(lab, etcdctl, "put", "/outage/after", host);
      if (outage.kind().hasKubernetes()) {
        lab.await("the API server of " + host, () -> checkApi(lab, host));
      }
    }
    if (commands.keySet().stream()
        .anyMatch(command -> command.matches("(?s)recover (replace|add) .*"))) {
      lab.cutPower(lab.members())
          .forEach(check -> require(check.ok(), check.id() + ": " + check.found()));
    }
  }

  /**
   * A request can time out while an operator restarts the host's etcd, and still take effect. So
   * each attempt writes a new object.
   */
  private static void checkApi(OutageLab lab, String host) {
    lab.kubectl(host, "create", "configmap", "outage-" + UUID.randomUUID());
    lab.kubectl(host, "wait", "--for=condition=Ready", "--timeout=20s", "node/" + host);
  }

  /** {@return the hosts of the members that an etcd lists, sorted} */
  static List<String> voters(OutageLab lab, Tool etcdctl) {
    return ask(lab, etcdctl, "member", "list")
        .lines()
        .map(line -> line.split(", ", -1))
        .map(row ->
            row[1].equals("started") && !row[row.length - 1].equals("true")
                ? OutageLab.hostOf(row[2])
                : "no voter")
        .sorted()
        .toList();
  }

  /**
   * Asks until the member answers: a platform's operator may restart each member after a change.
   */
  private static String ask(OutageLab lab, Tool etcdctl, String... arguments) {
    List<String> answers = new ArrayList<>();
    lab.await("an answer of etcd", () -> answers.add(etcdctl.run(arguments)));
    return answers.get(0);
  }

  static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalStateException(otherwise);
    }
  }
}
