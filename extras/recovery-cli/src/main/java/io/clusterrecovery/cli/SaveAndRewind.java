package io.clusterrecovery.cli;

import io.clusterrecovery.internal.shared.text.Quoting;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** Words the two commands that raise etcd's revisions, with the site and the logins of a run. */
final class SaveAndRewind {
  private SaveAndRewind() {}

  static String word(CommandSpec command, String survivor) {
    String site = survivor.isEmpty() ? "HOST" : survivor;
    String master = "";
    List<String> options = List.of();
    Optional<RemedyCommand> run = findRun(command.userObject());
    if (run.isPresent() && !run.get().site.typed().isEmpty()) {
      // The first master of a site file can be a lost one.
      master = run.get().site.typed().equals(site) ? "" : " --master " + Quoting.ifNeeded(site);
      site = run.get().site.typed();
      options = run.get().ssh.typed();
    }
    String more =
        options.stream().map(word -> " " + Quoting.ifNeeded(word)).collect(Collectors.joining());
    return "recover save %1$s now.db%3$s%2$s && recover rewind %1$s --snapshot now.db%2$s"
        .formatted(Quoting.ifNeeded(site), more, master);
  }

  private static Optional<RemedyCommand> findRun(@Nullable Object command) {
    try {
      if (command instanceof ResumeCommand resume) {
        return Optional.of(StoredRemedy.asked(resume.stored.run()));
      }
      return command instanceof RemedyCommand remedy ? Optional.of(remedy) : Optional.empty();
    } catch (IOException | IllegalArgumentException unread) {
      // The survivor's name then stands for the site.
      return Optional.empty();
    }
  }
}
