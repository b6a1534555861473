package io.clusterrecovery.backup.internal.extract;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import io.clusterrecovery.internal.shared.text.Quoting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** The files of one extraction, and the commands that bring them into a cluster. */
public final class OutputFiles implements AutoCloseable {

  private final ExtractPurpose purpose;
  private final Spool objects;
  private final Spool definitions;
  private final FinishScript script;

  /** A new name shows which objects these very commands have created. */
  private final String manager;

  /**
   * The written files, with their commands.
   *
   * @param files the objects' file first, if there are objects: kubectl refuses an empty one
   */
  public record Written(
      List<Path> files,
      List<String> commands,
      boolean hasObjects,
      boolean hasScript,
      boolean hasCorrections,
      boolean protectsDisks) {}

  /** Keeps the parts in new files of that folder. */
  public OutputFiles(PrivateFolder folder, ExtractPurpose purpose) {
    this.purpose = purpose;
    this.objects = new Spool(folder.file("objects"));
    this.definitions = new Spool(folder.file("definitions"));
    this.script = new FinishScript(new Spool(folder.file("script")));
    this.manager =
        purpose == ExtractPurpose.OVERWRITE
            ? "extract"
            : "extract-%.8s".formatted(UUID.randomUUID());
  }

  FinishScript script() {
    return script;
  }

  void addObject(ObjectId id, JsonNode stored, JsonNode written, String comments) {
    objects.add(
        CreationOrder.rankOf(id, stored),
        id.toString(),
        "---\n" + comments + YamlWriter.write(written));
    if (purpose == ExtractPurpose.CREATE) {
      script.addDefault(id, written);
    }
    if (purpose != ExtractPurpose.READ) {
      script.addManagers(id, stored, written);
    }
  }

  /**
   * A definition needs a command of its own, because kubectl looks a file's kinds up before it
   * begins.
   */
  void addDefinition(ObjectId id, JsonNode stored, JsonNode written) {
    definitions.add(0, id.name(), "---\n" + YamlWriter.write(written));
    script.addManagers(id, stored, written);
  }

  /**
   * Writes the objects to a new file, and the other files beside it. Leaves none after a failure.
   */
  public Written writeTo(Path file) throws IOException {
    if (objects.isEmpty()) {
      List<Path> alone = script.writeTo(freeName(file, "finish", "sh"), manager).stream().toList();
      return new Written(
          alone,
          alone.stream().map(each -> "sh " + word(each)).toList(),
          false,
          !alone.isEmpty(),
          script.hasCorrections(),
          script.hasFirstPart());
    }
    List<Path> files = new ArrayList<>(List.of(objects.writeTo(file)));
    try {
      Optional<Path> first =
          definitions.isEmpty()
              ? Optional.empty()
              : Optional.of(definitions.writeTo(freeName(file, "definitions", "yaml")));
      first.ifPresent(files::add);
      Optional<Path> last = script.writeTo(freeName(file, "finish", "sh"), manager);
      last.ifPresent(files::add);
      return new Written(
          List.copyOf(files),
          purpose == ExtractPurpose.READ ? List.of() : commands(first, file, last),
          true,
          last.isPresent(),
          script.hasCorrections(),
          script.hasFirstPart());
    } catch (IOException e) {
      for (Path written : files) {
        Files.deleteIfExists(written);
      }
      throw e;
    }
  }

  /**
   * kubectl ends with 1 if it cannot create an object because it exists. So the next command is the
   * check.
   */
  private List<String> commands(Optional<Path> first, Path file, Optional<Path> last) {
    String marked = " --field-manager " + manager;
    Function<Path, String> create =
        each ->
            "kubectl create -f %s%s || true".formatted(word(each), last.isPresent() ? marked : "");
    List<String> commands = new ArrayList<>();
    last.filter(_ -> script.hasFirstPart())
        .ifPresent(each -> commands.add("sh %s first".formatted(word(each))));
    first.ifPresent(each -> {
      commands.add(create.apply(each));
      commands.add("kubectl wait -f %s --for condition=Established".formatted(word(each)));
    });
    String finish = last.map(each -> " && sh " + word(each)).orElse("");
    Optional<String> corrections =
        last.filter(_ -> script.hasUrgentPart())
            .map(each -> "sh %s corrections".formatted(word(each)));
    if (purpose == ExtractPurpose.OVERWRITE) {
      // Without --server-side, kubectl copies each object into an annotation of limited size.
      commands.add(
          "kubectl apply -f %s --server-side --force-conflicts%s%s"
              .formatted(word(file), marked, finish));
      corrections.ifPresent(commands::add);
    } else {
      commands.add(create.apply(file));
      corrections.ifPresent(commands::add);
      commands.add("kubectl get -f %s -o name > /dev/null%s".formatted(word(file), finish));
    }
    return List.copyOf(commands);
  }

  private static String word(Path file) {
    return Quoting.ifNeeded((file.toString().startsWith("-") ? "./" : "") + file);
  }

  /** The caller has not chosen this name, so a file from an earlier run is no reason to refuse. */
  private static Path freeName(Path file, String role, String extension) {
    String stem = String.valueOf(file.getFileName()).replaceFirst("\\.ya?ml$", "") + "." + role;
    Path free = file.resolveSibling(stem + "." + extension);
    for (int number = 2; Files.exists(free, LinkOption.NOFOLLOW_LINKS); number++) {
      free = file.resolveSibling(stem + "-" + number + "." + extension);
    }
    return free;
  }

  @Override
  public void close() throws IOException {
    try (objects;
        definitions) {
      script.close();
    }
  }
}
