package io.clusterrecovery.cli;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.cli.prompt.LibraryLogs;
import io.clusterrecovery.cli.site.SiteFileException;
import io.clusterrecovery.etcd.Snapshot;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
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
      SurvivorsCommand.class,
      InitCommand.class,
      GenerateCompletion.class,
      HelpCommand.class
    },
    footerHeading = "%nExit status:%n",
    footer = {
      "  0 done, 1 diagnose has found something, 2 wrong usage or site file, 3 no",
      "  suitable Java, 4 refused and nothing changed, 5 a step failed or timed out,",
      "  130 interrupted"
    })
public final class Recover {
  private static final int WIDTH = 80;

  private Recover() {}

  /** Runs the command; its exit status is one of those that {@code --help} lists. */
  public static void main(String[] arguments) {
    LibraryLogs.onlyWarnings();
    if (!System.getProperty("os.name", "").toLowerCase(Locale.ROOT).contains("linux")) {
      System.err.println("recover: tested on Linux only");
    }
    Snapshot.removeAbandonedCopies();
    System.exit(commandLine(Path.of("")).execute(arguments));
  }

  /**
   * {@return the command}
   *
   * @param folder from where relative paths are seen
   */
  static CommandLine commandLine(Path folder) {
    CommandLine command = new CommandLine(new Recover());
    command.registerConverter(Path.class, text -> folder.resolve(OptionValues.path(text)));
    command.registerConverter(
        SiteArgument.class,
        text -> new SiteArgument(text, folder.resolve(OptionValues.path(text))));
    command.registerConverter(Duration.class, OptionValues::duration);
    command.setUsageHelpWidth(WIDTH);
    command.setParameterExceptionHandler((e, arguments) -> usage(e));
    command.setExecutionExceptionHandler((e, failed, parsed) -> failed(e, failed));
    return command;
  }

  private static int usage(CommandLine.ParameterException e) {
    CommandLine command = e.getCommandLine();
    String name = command.getCommandSpec().qualifiedName();
    String message =
        String.valueOf(e.getMessage())
            .replace(
                "Error: Missing required argument (specify one of these)",
                "Missing one of these options")
            .replace("option option", "option");
    command.getErr().println("recover: " + Printable.lines(message));
    if (!CommandLine.UnmatchedArgumentException.printSuggestions(e, command.getErr())) {
      command.getErr().println("'%s --help' shows the options.".formatted(name));
    }
    return ExitCode.USAGE;
  }

  private static int failed(Exception e, CommandLine command) {
    PrintWriter err = command.getErr();
    if (e instanceof SiteFileException
        || e instanceof IllegalArgumentException
        || e instanceof IllegalStateException) {
      err.println("recover: " + OptionWords.of(FailureText.of(e)));
      return ExitCode.USAGE;
    }
    if (e instanceof RefusedException refused) {
      print(refused.refusals(), Outcome.REFUSED, command);
      return Outcome.REFUSED.exitStatus();
    }
    if (e instanceof RecoveryException recovery) {
      print(
          List.of(new Refusal(recovery.code(), recovery.found(), recovery.next())),
          Outcome.FAILED,
          command);
      return Outcome.FAILED.exitStatus();
    }
    err.println("recover: " + FailureText.of(e));
    return Outcome.FAILED.exitStatus();
  }

  /** With {@code --json}, a program gets the reasons too. */
  private static void print(List<Refusal> reasons, Outcome outcome, CommandLine command) {
    for (Refusal reason : reasons) {
      command.getErr().println(Printable.line(reason.code() + ": " + reason.found()));
      command.getErr().println(Printable.line("Next: " + OptionWords.of(reason.next())));
    }
    if (command.getParseResult().matchedOptionValue("--json", false)) {
      command.getOut().println(Facts.json(new Failure(outcome, reasons)));
    }
  }

  /** The JSON of a command that ended without a result. */
  record Failure(Outcome outcome, List<Refusal> refusals) {}

  /** The version of the jar. */
  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = Recover.class.getPackage().getImplementationVersion();
      return new String[] {"recover " + (version == null ? "(not packaged)" : version)};
    }
  }
}
