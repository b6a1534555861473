package io.clusterrecovery.many;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.LoggedProgress;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.cli.RunArguments;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.temporal.ClusterSite;
import io.clusterrecovery.temporal.internal.command.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The clusters whose site files are in a folder. Each use reads a file anew. */
final class SiteFolder implements ClusterSite.Directory {
  private static final Pattern SITE_FILE = Pattern.compile("([^.].*)\\.ya?ml");

  private final Path folder;
  private final Optional<Path> sshConfig;
  private final Journals journals;

  SiteFolder(Path folder, Optional<Path> sshConfig, Journals journals) {
    this.folder = folder;
    this.sshConfig = sshConfig;
    this.journals = journals;
  }

  /** {@return the names of the clusters, at least one} */
  List<String> names() {
    List<String> names = List.copyOf(files().keySet());
    if (names.isEmpty()) {
      throw new UsageException(
          "%s has no site file. 'recover init HOST -o NAME.yaml' writes one".formatted(folder));
    }
    return names;
  }

  /** {@return what is wrong with each file} One wrong file does not keep the others from use. */
  List<String> problems() {
    List<String> problems = new ArrayList<>();
    for (Path file : files().values()) {
      try {
        RunArguments.reader(sshConfig).read(file).close();
      } catch (IllegalArgumentException e) {
        problems.add(reword(String.valueOf(e.getMessage())));
      }
    }
    return problems;
  }

  /** A name from Temporal is only looked up here. It never becomes a path by itself. */
  private Map<String, Path> files() {
    Map<String, Path> files = new TreeMap<>();
    try (Stream<Path> all = Files.list(folder)) {
      for (Path file : all.toList()) {
        Matcher name = SITE_FILE.matcher(String.valueOf(file.getFileName()));
        if (name.matches() && files.put(name.group(1), file) != null) {
          throw new UsageException(
              "%s has two site files for %s: remove one".formatted(folder, name.group(1)));
        }
      }
    } catch (IOException e) {
      throw new UsageException(
          "the folder %s of --sites cannot be read: %s"
              .formatted(folder, FailureText.of(e, folder)));
    }
    return files;
  }

  @Override
  public ClusterSite open(String name) {
    return open(name, List.of());
  }

  @Override
  public ClusterSite open(String name, List<String> options) {
    Path file = files().get(name);
    if (file == null) {
      throw new IllegalArgumentException(
          "The worker has no site file %s.yaml in %s".formatted(name, folder));
    }
    RunArguments outage = RunArguments.parse(options, folder);
    ClusterDescription cluster = outage.read(file, sshConfig);
    return new ClusterSite() {
      /*
       * The UID of kube-system cannot be read while a restore moves the data. If a cluster has two
       * site files, the locks on its hosts refuse the second recovery.
       */
      @Override
      public String identity() {
        return "site/" + name;
      }

      @Override
      public Runbook.Builder runbook() {
        // The log shows the part of a logger's name after the last dot.
        return journals
            .runbook(name, journal -> outage.runbook(cluster, journal))
            .listener(LoggedProgress.to("cluster." + name.replace('.', '_')));
      }

      @Override
      public void close() {
        cluster.close();
      }
    };
  }

  @Override
  public String reword(String text) {
    return new ManyVocabulary().apply(text);
  }
}
