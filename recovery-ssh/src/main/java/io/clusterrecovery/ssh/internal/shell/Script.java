package io.clusterrecovery.ssh.internal.shell;

import io.clusterrecovery.Command;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.List;
import java.util.stream.Stream;

/** The scripts that are run on a host; nothing of them is kept there. */
public enum Script {
  START,
  STATUS("jobs"),
  STOP("jobs"),
  REMOVE("jobs"),
  READ,
  DIGEST("transfer"),
  EXAMINE("transfer"),
  RECEIVE("transfer"),
  PLACE("transfer"),
  OWN("transfer"),
  SURVEY("transfer"),
  SEND("transfer"),
  /** The process of a detached command; handed to {@link #START} as an argument. */
  RUNNER;

  private final String text;

  Script(String... libraries) {
    StringBuilder all = new StringBuilder(load("common"));
    for (String library : libraries) {
      all.append(load(library));
    }
    this.text = all.append(load(name().toLowerCase(java.util.Locale.ROOT))).toString();
  }

  public String text() {
    return text;
  }

  public List<String> with(String... arguments) {
    return with(List.of(arguments));
  }

  public List<String> with(List<String> arguments) {
    return HostScripts.command("/bin/sh", "cluster-recovery", text, arguments).arguments();
  }

  /** As {@link HostScripts#nameOf}, also for these scripts, whose text has no name. */
  static String nameOf(Command command) {
    return Stream.of(values())
        .filter(script -> command.arguments().contains(script.text))
        .findFirst()
        .map(script -> script.name().toLowerCase(java.util.Locale.ROOT) + ".sh")
        .orElseGet(() -> HostScripts.nameOf(command));
  }

  private static String load(String name) {
    String lines = HostScripts.load(Script.class, name + ".sh");
    // Comments are for readers of the source; a host's process list need not carry them.
    return lines.replaceAll("(?m)^\\s*#.*\\n", "").replaceAll("\\n{2,}", "\n").strip() + "\n";
  }
}
