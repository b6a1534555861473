package io.clusterrecovery.temporal;

import io.grpc.StatusRuntimeException;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowServiceException;
import io.temporal.client.WorkflowUpdateException;
import io.temporal.failure.ApplicationFailure;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Shows and steers the recoveries of many clusters from a terminal; see {@link #USAGE}. */
public final class ManyCommand {
  private static final String USAGE =
      """
      usage: bin/many [--server HOST:PORT] [--namespace NAME] ID ACTION

      ID is the name that the recoveries were started with. ACTION is one of these:

        status             how far each cluster is, and what waits for an approval
        approve CLUSTER FINGERPRINT --as NAME [--confirm TEXT]...
                           approve the plan that you have read; --confirm repeats, word for
                           word, what 'status' lists as "confirm"
        pause | go         let no further cluster begin, or let them begin again
        stop               let no further cluster begin, and end when those under way have ended

      exit status: 0 done, 2 wrong usage, 4 refused, 5 Temporal does not answer
      """;

  private final BiFunction<String, String, WorkflowClient> connect;
  private final PrintStream out;
  private String server = "127.0.0.1:7233";
  private String namespace = "default";
  private String person = "";
  private final List<String> confirmed = new ArrayList<>();
  private final List<String> words = new ArrayList<>();

  private ManyCommand(BiFunction<String, String, WorkflowClient> connect, PrintStream out) {
    this.connect = connect;
    this.out = out;
  }

  /** Runs the command, and ends the process with its exit status. */
  public static void main(String[] arguments) {
    System.exit(run(List.of(arguments), ManyCommand::connected, System.out));
  }

  static int run(
      List<String> arguments, BiFunction<String, String, WorkflowClient> connect, PrintStream out) {
    return new ManyCommand(connect, out).run(arguments);
  }

  private static WorkflowClient connected(String server, String namespace) {
    WorkflowServiceStubs stubs =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder().setTarget(server).build());
    return WorkflowClient.newInstance(
        stubs, WorkflowClientOptions.newBuilder().setNamespace(namespace).build());
  }

  private int run(List<String> arguments) {
    if (arguments.equals(List.of("--help"))) {
      out.print(USAGE);
      return 0;
    }
    if (!parsed(arguments) || !complete()) {
      out.print(USAGE);
      return 2;
    }
    try {
      act(ManyRecoveries.of(connect.apply(server, namespace), words.get(0)));
      return 0;
    } catch (WorkflowUpdateException e) {
      out.println("many: refused: " + cause(e));
      return 4;
    } catch (IllegalArgumentException e) {
      out.println("many: refused: " + e.getMessage());
      return 4;
    } catch (WorkflowNotFoundException e) {
      out.println("many: refused: no recoveries under way are named " + words.get(0));
      return 4;
    } catch (WorkflowServiceException | StatusRuntimeException e) {
      out.println("many: Temporal at " + server + ": " + cause(e));
      return 5;
    }
  }

  private static String cause(Throwable failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause instanceof ApplicationFailure told
        ? told.getOriginalMessage()
        : String.valueOf(cause.getMessage());
  }

  private boolean parsed(List<String> arguments) {
    for (int i = 0; i < arguments.size(); i++) {
      String word = arguments.get(i);
      if (!word.startsWith("--")) {
        words.add(word);
      } else if (i + 1 == arguments.size() || !take(word, arguments.get(++i))) {
        return false;
      }
    }
    return true;
  }

  private boolean take(String option, String value) {
    switch (option) {
      case "--server" -> server = value;
      case "--namespace" -> namespace = value;
      case "--as" -> person = value;
      case "--confirm" -> confirmed.add(value);
      default -> {
        return false;
      }
    }
    return true;
  }

  private boolean complete() {
    if (words.size() < 2) {
      return false;
    }
    return switch (words.get(1)) {
      case "status", "pause", "go", "stop" -> words.size() == 2;
      case "approve" -> words.size() == 4 && !person.isBlank();
      default -> false;
    };
  }

  private void act(ManyRecoveries many) {
    switch (words.get(1)) {
      case "pause" -> many.pause();
      case "go" -> many.go();
      case "stop" -> many.stop();
      case "approve" -> many.approve(words.get(2), new Approval(words.get(3), person, confirmed));
      default -> many.status().forEach(out::println);
    }
  }
}
