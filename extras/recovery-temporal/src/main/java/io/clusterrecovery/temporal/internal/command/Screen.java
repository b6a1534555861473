package io.clusterrecovery.temporal.internal.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.Printable;
import io.clusterrecovery.internal.shared.text.Quoting;
import io.clusterrecovery.internal.stored.StoredTasks;
import io.clusterrecovery.temporal.ClusterStatus;
import io.clusterrecovery.temporal.WaitingPlan;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the results of {@code bin/many}: text for people, or one document of JSON. */
public final class Screen {
  private static final ObjectMapper JSON = new ObjectMapper();

  public enum Failure {
    USAGE(2, "many: "),
    REFUSED(4, "many: refused: "),
    FAILED(5, "many: ");

    private final int exitStatus;
    private final String label;

    Failure(int exitStatus, String label) {
      this.exitStatus = exitStatus;
      this.label = label;
    }
  }

  private final PrintStream out;
  private final boolean json;

  public Screen(PrintStream out, boolean json) {
    this.out = out;
    this.json = json;
  }

  /** Prints how far each cluster is. */
  public void printStatus(String set, List<ClusterStatus> clusters) {
    ObjectNode document = done(set);
    ArrayNode all = document.putArray("clusters");
    for (ClusterStatus each : clusters) {
      all.add(
          JSON.<ObjectNode>valueToTree(each)
              .put("ended", each.ended())
              .set("remaining", JSON.valueToTree(each.remaining())));
    }
    String again =
        clusters.stream().anyMatch(each -> each.state() == ClusterStatus.State.STOPPED)
            ? "\nTo resume a run or repeat its step, start the cluster again in another set."
            : "";
    print(
        document, clusters.stream().map(Screen::text).collect(Collectors.joining("\n", "", again)));
  }

  private static String text(ClusterStatus of) {
    String said = Reflow.to(Reflow.SCREEN - 2, of.said());
    return new ClusterStatus(
            of.cluster(), of.identity(), of.state(), said, of.fingerprint(), of.vouched())
        .toString();
  }

  /** Prints a plan, and the arguments that approve it. */
  public void printPlan(String set, String cluster, WaitingPlan plan) {
    ObjectNode document = done(set).put("cluster", cluster).put("fingerprint", plan.fingerprint());
    document.set("vouched", JSON.valueToTree(plan.vouched()));

    document.put("details", plan.details());
    try {
      JsonNode data = JSON.readTree(plan.json().isEmpty() ? "null" : plan.json());
      document.set("plan", data);
      // An earlier worker, or a plan that is too long for Temporal, gives only the text.
      document.set(
          "remaining",
          data.has("remaining")
              ? data.get("remaining")
              : JSON.valueToTree(StoredTasks.tasksIn(plan.details())));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
    String named =
        "  bin/many %s %%s %s"
            .formatted(
                Quoting.ifNeeded(set).replace("%", "%%"),
                Quoting.ifNeeded(cluster).replace("%", "%%"));
    print(
        document,
        Reflow.to(Reflow.SCREEN, plan.details())
            + "\n\nTo approve it, with your name and your options for Temporal:\n"
            + named.formatted("approve")
            + " --as NAME \\\n    "
            + plan.fingerprint()
            + plan.vouched().stream()
                .map(claim -> " \\\n    --confirm " + Quoting.ifNeeded(claim))
                .collect(Collectors.joining())
            + "\nTo decline it:\n"
            + named.formatted("decline")
            + " --as NAME");
  }

  /** Prints that an action is done. People get only the warnings. */
  public void printDone(String set, String action, List<String> warnings) {
    ObjectNode document = done(set).put("action", action);
    document.set("warnings", JSON.valueToTree(warnings));
    print(document, warnings.stream().map(Screen::warning).collect(Collectors.joining("\n")));
  }

  /** Prints that a worker has started. */
  public void printWorker(
      String queue, String server, List<String> clusters, List<String> warnings) {
    ObjectNode document = JSON.createObjectNode().put("outcome", "STARTED").put("queue", queue);
    document.set("clusters", JSON.valueToTree(clusters));
    document.set("warnings", JSON.valueToTree(warnings));
    String started =
        "The worker serves the queue '%s' at %s. Site files: %s."
            .formatted(queue, server, clusters.size());
    print(
        document,
        Stream.concat(
                warnings.stream().map(Screen::warning),
                Stream.of(Reflow.to(Reflow.SCREEN, started)))
            .collect(Collectors.joining("\n")));
  }

  private static String warning(String text) {
    return Reflow.to(Reflow.SCREEN, "WARNING: " + text);
  }

  /** Prints the usage and what is wrong, and returns the exit status. */
  public int printUsage(String usage, String problem) {
    if (!json) {
      out.println(usage);
    }
    return printFailure(Failure.USAGE, problem);
  }

  /** Prints why the command has no result, and returns the exit status. */
  public int printFailure(Failure failure, String why) {
    print(
        JSON.createObjectNode().put("outcome", failure.name()).put("error", why),
        Reflow.to(Reflow.SCREEN, failure.label + why));
    return failure.exitStatus;
  }

  private static ObjectNode done(String set) {
    return JSON.createObjectNode().put("outcome", "DONE").put("set", set);
  }

  private void print(ObjectNode document, String text) {
    if (json || !text.isEmpty()) {
      out.println(Printable.lines(json ? document.toPrettyString() : text));
    }
  }
}
