package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.testkit.FakeHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs host scripts on this machine, with a folder in place of /etc, /home, /run and /var. The
 * programs that would reach beyond that folder do nothing, unless a test replaces them.
 */
public final class FolderHost {
  private static final Pattern HOST_PATH = Pattern.compile("(?<![\\w/])/(etc|home|run|var)/");

  private final Path root;

  public FolderHost(Path root) {
    this.root = root;
    List.of("systemctl", "crictl", "kubeadm", "sync").forEach(name -> program(name, ":"));
    folder("/run");
  }

  public Path path(String onHost) {
    return root.resolve(onHost.substring(1));
  }

  public FolderHost folder(String onHost) {
    try {
      Files.createDirectories(path(onHost));
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public FolderHost file(String onHost, String content) {
    folder(onHost.substring(0, onHost.lastIndexOf('/')));
    try {
      Files.writeString(path(onHost), content);
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public FolderHost program(String name, String script) {
    file("/bin/" + name, "#!/bin/sh\n" + inFolder(script) + "\n");
    assertThat(path("/bin/" + name).toFile().setExecutable(true)).isTrue();
    return this;
  }

  public CommandResult sh(String script, String... arguments) {
    return run(HostScripts.sh(script, arguments));
  }

  public CommandResult run(Command command) {
    Stream<String> search = Stream.of("PATH=" + path("/bin") + ":" + System.getenv("PATH"));
    Stream<String> words = command.arguments().stream().map(this::inFolder);
    Command here = Command.of("env", Stream.concat(search, words).toArray(String[]::new));
    return RunHere.run(command.stdin() == null ? here : here.stdin(command.stdin()));
  }

  /** {@return a host whose commands run here} */
  public FakeHost remote() {
    FakeHost host = FakeHost.named("m0");
    host.on("").does(this::run);
    return host;
  }

  private String inFolder(String text) {
    return HOST_PATH.matcher(text).replaceAll(Matcher.quoteReplacement(root.toString()) + "$0");
  }
}
