package io.clusterrecovery.temporal.internal.command;

import io.clusterrecovery.internal.shared.failure.Causes;
import io.clusterrecovery.internal.shared.files.StandardOutput;
import io.clusterrecovery.temporal.Approval;
import io.clusterrecovery.temporal.ManyRecoveries;
import io.clusterrecovery.temporal.internal.SetRequest;
import io.clusterrecovery.temporal.internal.command.Screen.Failure;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.enums.v1.TaskQueueType;
import io.temporal.api.taskqueue.v1.TaskQueue;
import io.temporal.api.workflowservice.v1.DescribeTaskQueueRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowExecutionAlreadyStarted;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowUpdateException;
import io.temporal.failure.ApplicationFailure;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Starts, shows and steers the recoveries of many clusters from a terminal; see {@link #USAGE}. */
public final class ManyCommand {
  private static final String USAGE =
      """
      usage: bin/many [OPTIONS] ID ACTION [--json]
             bin/many worker --sites DIR [OPTIONS]     see 'bin/many worker --help'

      ID names a set of recoveries. ACTION is one of these:
        start FILE [--at-once N] [--failures-allowed N] [--queue NAME]
                      start a set. Each line of FILE has a cluster's name and its
                      options of 'recover run'. By default, 5 clusters are under way
                      at once, and none begins after a failure
        status        show how far each cluster is, and which plans wait
        plan CLUSTER  show everything that a waiting plan has found
        approve CLUSTER FINGERPRINT --as NAME [--confirm TEXT]...
                      approve the plan that you have read. --confirm repeats, word
                      for word, each line that 'status' lists as "confirm"
        decline CLUSTER --as NAME [--reason TEXT]
                      end that recovery, and give its place to the next cluster
        pause | go    let no further cluster begin, or let them begin again
        stop          let no further cluster begin; the set ends with its last one

      """
          + ServerOptions.USAGE
          + """

          exit status: 0 done, 2 wrong usage, 4 refused, 5 Temporal does not answer
          """;

  private static final Set<String> OPTIONS =
      Set.of(
          "--json", "--as", "--confirm", "--reason", "--at-once", "--failures-allowed", "--queue");

  /** The words that follow each action. */
  private static final Map<String, List<String>> ACTIONS =
      Map.of(
          "start", List.of("FILE"),
          "status", List.of(),
          "plan", List.of("CLUSTER"),
          "approve", List.of("CLUSTER", "FINGERPRINT"),
          "decline", List.of("CLUSTER"),
          "pause", List.of(),
          "go", List.of(),
          "stop", List.of());

  private static final int AT_ONCE = 5;

  private final Arguments arguments;
  private final Screen screen;
  private final String id;
  private final String action;
  private final List<String> words;

  private ManyCommand(Arguments arguments, Screen screen) {
    List<String> all = arguments.words();
    if (all.size() < 2) {
      throw new UsageException("give the name of a set, and an action");
    }
    this.arguments = arguments;
    this.screen = screen;
    this.id = all.get(0);
    this.action = all.get(1);
    this.words = all.subList(2, all.size());
    List<String> expected = ACTIONS.get(action);
    if (expected == null) {
      throw new UsageException("the word after the set's name is no action");
    }
    if (expected.size() != words.size()) {
      throw new UsageException(
          action
              + " takes "
              + (expected.isEmpty() ? "no further word" : String.join(" ", expected)));
    }
    if (Set.of("approve", "decline").contains(action) && person().isBlank()) {
      throw new UsageException(action + " needs --as NAME");
    }
  }

  /** Runs the command, and ends the process with its exit status. */
  public static void main(String[] arguments) {
    int status = run(List.of(arguments), System.getenv(), ServerOptions::connect, System.out);
    System.exit(StandardOutput.check("many", status, System.out, System.err));
  }

  public static int run(
      List<String> typed,
      Map<String, String> environment,
      Function<ServerOptions, WorkflowClient> connect,
      PrintStream out) {
    if (typed.equals(List.of("--help"))) {
      out.print(USAGE);
      return 0;
    }
    Screen screen = new Screen(out, typed.contains("--json"));
    ManyCommand command;
    try {
      command = new ManyCommand(Arguments.parse(typed, OPTIONS), screen);
    } catch (UsageException e) {
      return screen.printUsage(USAGE, String.valueOf(e.getMessage()));
    }
    return command.run(new ServerOptions(command.arguments, environment), connect);
  }

  private int run(ServerOptions server, Function<ServerOptions, WorkflowClient> connect) {
    try {
      if (action.equals("start")) {
        SetRequest request =
            OutageFile.read(
                Path.of(words.get(0)),
                arguments.number("--at-once", 1, AT_ONCE),
                arguments.number("--failures-allowed", 0, 0));
        start(connect.apply(server), request);
      } else {
        act(ManyRecoveries.of(connect.apply(server), id));
      }
      return 0;
    } catch (UsageException e) {
      return screen.printFailure(Failure.USAGE, String.valueOf(e.getMessage()));
    } catch (WorkflowUpdateException | IllegalArgumentException e) {
      return screen.printFailure(Failure.REFUSED, cause(e));
    } catch (WorkflowExecutionAlreadyStarted e) {
      return screen.printFailure(
          Failure.REFUSED, "the set " + id + " is under way: choose another name");
    } catch (WorkflowNotFoundException e) {
      return screen.printFailure(
          Failure.REFUSED,
          e.getExecution().getWorkflowId().equals(id) || words.isEmpty()
              ? "no recoveries under way are named " + id
              : "the recovery of cluster " + words.get(0) + " has ended");
    } catch (WorkflowException | StatusRuntimeException e) {
      return screen.printFailure(Failure.FAILED, server.explain(e));
    }
  }

  private static String cause(Throwable failure) {
    Throwable cause = Causes.root(failure);
    return cause instanceof ApplicationFailure told
        ? told.getOriginalMessage()
        : String.valueOf(cause.getMessage());
  }

  private void start(WorkflowClient client, SetRequest request) {
    String queue = arguments.queue();
    List<String> warnings =
        mayHaveWorker(client, queue)
            ? List.of()
            : List.of(
                "No worker serves the queue '%s' now. The set waits for one: see 'bin/many worker --help'."
                    .formatted(queue));
    ManyRecoveries.start(client, queue, id, request.withoutOptions(), request.options());
    screen.printDone(id, action, warnings);
  }

  /** A login may start workflows without the right to look at queues. */
  private static boolean mayHaveWorker(WorkflowClient client, String queue) {
    DescribeTaskQueueRequest request =
        DescribeTaskQueueRequest.newBuilder()
            .setNamespace(client.getOptions().getNamespace())
            .setTaskQueue(TaskQueue.newBuilder().setName(queue))
            .setTaskQueueType(TaskQueueType.TASK_QUEUE_TYPE_WORKFLOW)
            .build();
    try {
      return client
              .getWorkflowServiceStubs()
              .blockingStub()
              .describeTaskQueue(request)
              .getPollersCount()
          > 0;
    } catch (StatusRuntimeException e) {
      if (Set.of(Status.Code.PERMISSION_DENIED, Status.Code.UNIMPLEMENTED)
          .contains(e.getStatus().getCode())) {
        return true;
      }
      throw e;
    }
  }

  private void act(ManyRecoveries many) {
    switch (action) {
      case "status" -> screen.printStatus(id, many.status());
      case "plan" -> screen.printPlan(id, words.get(0), many.plan(words.get(0)));
      default -> {
        steer(many);
        screen.printDone(id, action, List.of());
      }
    }
  }

  private void steer(ManyRecoveries many) {
    switch (action) {
      case "pause" -> many.pause();
      case "go" -> many.go();
      case "stop" -> many.stop();
      case "decline" ->
          many.decline(words.get(0), person(), arguments.value("--reason").orElse(""));
      case "approve" ->
          many.approve(
              words.get(0), new Approval(words.get(1), person(), arguments.values("--confirm")));
      default -> throw new IllegalStateException(action);
    }
  }

  private String person() {
    return arguments.value("--as").orElse("");
  }
}
