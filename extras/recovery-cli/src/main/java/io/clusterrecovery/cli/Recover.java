package io.clusterrecovery.cli;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.aws.AwsHttp;
import io.clusterrecovery.cli.prompt.LibraryLogs;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.internal.shared.Vocabulary;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.files.SdkBuild;
import io.clusterrecovery.internal.shared.files.StandardOutput;
import io.clusterrecovery.internal.shared.host.PortWatch;
import io.clusterrecovery.internal.shared.text.Wrapped;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.ScopeType;

/** The command {@code recover}. */
@Command(
    name = "recover",
    description = {
      "Bring a Kubernetes or OpenShift control plane back. Start with 'recover diagnose HOST'.",
      ""
    },
    mixinStandardHelpOptions = true,
    scope = ScopeType.INHERIT,
    versionProvider = Recover.Version.class,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      DiagnoseCommand.class,
      CheckCommand.class,
      PlanCommand.class,
      RunCommand.class,
      ReplaceCommand.class,
      AddCommand.class,
      RemoveCommand.class,
      RenewCommand.class,
      RewindCommand.class,
      ResumeCommand.class,
      RollbackCommand.class,
      ReportCommand.class,
      InspectCommand.class,
      DiffCommand.class,
      ExtractCommand.class,
      BackupCommand.class,
      SaveCommand.class,
      RehearseCommand.class,
      SurvivorsCommand.class,
      InitCommand.class,
      GenerateCompletion.class,
      HelpCommand.class
    },
    footerHeading = "%nExit status:%n",
    footer = {
      "  0 done, 1 the command has found a problem, 2 wrong usage or site file,",
      "  3 no suitable Java, 4 refused and nothing changed, 5 a step failed or timed",
      "  out, 6 the controllers wait, 7 the output was lost, 130 interrupted"
    })
public final class Recover {
  private Recover() {}

  /** Runs the command; its exit status is one of those that {@code --help} lists. */
  public static void main(String[] arguments) {
    LibraryLogs.onlyWarnings();
    AwsHttp.installAsDefault();
    if (!System.getProperty("os.name", "").toLowerCase(Locale.ROOT).contains("linux")) {
      System.err.println("recover: tested on Linux only");
    }
    Snapshot.removeAbandonedCopies();
    CommandLine command = commandLine(Path.of(""));
    Interruption.install();
    int status =
        Interruption.telling(
            () -> Output.printFailure(Failure.INTERRUPTED, wantsJson(List.of(arguments)), command),
            () -> PortWatch.during(() -> execute(command, arguments)));
    command.getOut().flush();
    System.exit(StandardOutput.check("recover", status, System.out, System.err));
  }

  /** The JVM's own status for an error is 1, which here means that a problem was found. */
  private static int execute(CommandLine command, String[] arguments) {
    try {
      return command.execute(arguments);
    } catch (OutOfMemoryError e) {
      String words =
          "Java has run out of memory. Give it more, such as with JDK_JAVA_OPTIONS=-Xmx2g";
      command.getErr().println(wrapped("recover: ", words));
      Output.printFailure(
          new Failure(Outcome.FAILED, List.of(), words), wantsJson(List.of(arguments)), command);
      return Outcome.FAILED.exitStatus();
    }
  }

  /**
   * {@return the command}
   *
   * @param folder from where relative paths are seen
   */
  static CommandLine commandLine(Path folder) {
    CommandLine command = new CommandLine(new Recover());
    OptionValues.register(command, folder);
    command.registerConverter(
        SiteArgument.class,
        text -> new SiteArgument(text, folder.resolve(OptionValues.path(text))));

    command.setUsageHelpWidth(Wrapped.WIDTH);
    command.setParameterExceptionHandler((e, arguments) -> usage(e, List.of(arguments)));
    command.setExecutionExceptionHandler((e, failed, parsed) -> failed(e, failed));
    return command;
  }

  private static int usage(CommandLine.ParameterException e, List<String> arguments) {
    CommandLine command = e.getCommandLine();
    String name = command.getCommandSpec().qualifiedName();
    String message =
        String.valueOf(e.getMessage())
            .replace(
                "Error: Missing required argument (specify one of these)",
                "Missing one of these options")
            .replace("option option", "option");
    command.getErr().println(wrapped("recover: ", message));
    Output.printFailure(
        new Failure(Outcome.REFUSED, List.of(), message), wantsJson(arguments), command);
    if (arguments.isEmpty()) {
      command.getErr().println("In an outage, start with 'recover diagnose HOST'.");
    }
    if (!CommandLine.UnmatchedArgumentException.printSuggestions(e, command.getErr())) {
      command.getErr().println("'%s --help' shows the options.".formatted(name));
    }
    return ExitCode.USAGE;
  }

  private static boolean wantsJson(List<String> arguments) {
    return arguments.contains("--json") || arguments.contains("--json=true");
  }

  private static int failed(Exception e, CommandLine command) {
    Vocabulary words = new RecoverVocabulary(command.getCommandSpec());
    boolean usage = e instanceof IllegalArgumentException || e instanceof IllegalStateException;
    Outcome outcome = usage || e instanceof RefusedException ? Outcome.REFUSED : Outcome.FAILED;
    Failure failure =
        e instanceof RecoveryException known
            ? new Failure(outcome, Refusals.reasons(known), null)
            : new Failure(outcome, List.of(), words.apply(FailureText.of(e)));
    PrintWriter err = command.getErr();
    Optional.ofNullable(failure.error())
        .ifPresent(error -> err.println(wrapped("recover: ", error)));
    for (Refusal reason : failure.refusals()) {
      err.println(wrapped(reason.code() + ": ", words.apply(reason.found())));
      err.println(wrapped("Next: ", words.apply(reason.next())));
    }
    Output.printFailure(
        failure, command.getParseResult().matchedOptionValue("--json", false), command);
    return usage ? ExitCode.USAGE : outcome.exitStatus();
  }

  /** A person reads lines that fit the terminal; a log keeps one line for each message. */
  private static String wrapped(String label, String text) {
    return Terminal.isThere() ? Facts.wrapped(label, text, "  ") : Printable.line(label + text);
  }

  /** The version and the commit of the SDK. */
  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      return new String[] {"recover " + SdkBuild.OWN};
    }
  }
}
