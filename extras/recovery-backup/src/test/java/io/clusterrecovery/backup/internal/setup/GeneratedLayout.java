package io.clusterrecovery.backup.internal.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.backup.internal.archive.MasterFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * etcd's unit, settings and keys at generated places below one folder, and what systemd would say
 * of them.
 */
final class GeneratedLayout {
  private static final List<String> FOLDERS =
      List.of(
          "etc/etcd",
          "opt/etcd/ssl",
          "etc/pki/tls/private",
          "usr/local/etc/etcd",
          "srv/my keys",
          "secrets");

  /** All files without which etcd does not start. */
  final List<Path> needed = new ArrayList<>();

  final List<Path> keys = new ArrayList<>();

  /** The keys that are missing or too large. */
  final List<Path> unfit = new ArrayList<>();

  final List<Path> linked = new ArrayList<>();

  private final Path root;
  private final Random random;
  private final StringBuilder unit = new StringBuilder("[Service]\n");
  private final StringBuilder shown =
      new StringBuilder("#section unit etcd\nLoadState=loaded\nActiveState=active\n");
  private final StringBuilder sections = new StringBuilder();

  GeneratedLayout(Path root, long seed) throws IOException {
    this.root = root;
    this.random = new Random(new SplittableRandom(seed).nextLong());
    Map<String, String> settings = new TreeMap<>();
    for (String flag : List.of("key-file", "cert-file", "trusted-ca-file")) {
      Path key = writeKey(flag);
      settings.put(flag, (random.nextInt(4) == 0 ? root.relativize(key) : key).toString());
    }
    List<String> command = new ArrayList<>(List.of("/usr/bin/etcd"));
    switch ((int) (seed % 4)) {
      case 0 -> settings.forEach((flag, path) -> command.addAll(List.of("--" + flag, path)));
      case 1 ->
          command.add(
              "--config-file="
                  + write(
                      anywhere("etcd.yml"),
                      "client-transport-security:\n" + lines(settings, "  %s: %s\n"::formatted)));
      case 2 -> addEnvironmentFile(variables(settings));
      default -> command.set(0, writeWrapper(variables(settings)));
    }
    writeUnit(command);
  }

  /** {@return the output of {@code inventory.sh}} */
  String inventory() {
    return "#section processes 1\n#section services\n#section pods\n"
        + shown
        + sections
        + "#section end\nlooked\n";
  }

  private Path writeKey(String name) throws IOException {
    Path key = write(anywhere(name + ".pem"), "-----BEGIN PRIVATE KEY-----\n" + name);
    keys.add(key);
    switch (random.nextInt(12)) {
      case 0 -> {
        Files.delete(key);
        unfit.add(key);
      }
      case 1 -> unfit.add(Files.write(key, new byte[MasterFile.LARGEST + 1]));
      case 2, 3 ->
          linked.add(
              Files.createSymbolicLink(
                  key, Files.move(key, Files.createTempDirectory(root, "vault").resolve(name))));
      default -> {}
    }
    return key;
  }

  private void addEnvironmentFile(String variables) throws IOException {
    Path file = write(anywhere("etcd.conf"), variables);
    unit.append("EnvironmentFile=" + file + "\n");
    shown.append("EnvironmentFiles=" + file + " (ignore_errors=no)\n");
    addSection("environment:etcd " + file, variables);
  }

  private String writeWrapper(String variables) throws IOException {
    String script =
        "#!/bin/sh\nset -a\n. %s\nexec /usr/bin/etcd\n"
            .formatted(write(root.resolve("opt/env"), variables));
    addSection("script etcd", script);
    return write(anywhere("start"), script).toString();
  }

  private void writeUnit(List<String> command) throws IOException {
    List<String> quoted = command.stream().map(word -> '"' + word + '"').toList();
    String start = "ExecStart=" + String.join(" \\\n  ", quoted) + "\n";
    Path file =
        root.resolve(pick(List.of("etc", "usr/lib", "opt")) + "/systemd/system/etcd.service");
    if (random.nextBoolean()) {
      shown.append(
          "DropInPaths="
              + write(Path.of(file + ".d/own.conf"), "[Service]\nExecStart=\n" + start)
              + "\n");
      start = "ExecStart=/usr/bin/etcd --key-file=/not/used\n";
    }
    String folder = "WorkingDirectory=" + root + "\n";
    shown.append(folder + "FragmentPath=" + write(file, unit + folder + start) + "\n");
    sections.append(
        "#section command etcd\na(sasbttttuii) 1 %s %s %s\n"
            .formatted(quoted.get(0), quoted.size(), String.join(" ", quoted)));
  }

  private void addSection(String head, String text) {
    sections.append(
        "#section "
            + head
            + "\n"
            + Base64.getEncoder().encodeToString(text.getBytes(UTF_8))
            + "\n");
  }

  private Path write(Path file, String text) throws IOException {
    Path folder = Files.createDirectories(file.resolveSibling(""));
    Files.setAttribute(folder, "unix:mode", pick(List.of(0700, 0750, 0711, 0755)));
    needed.add(
        Files.setAttribute(
            Files.writeString(file, text),
            "unix:mode",
            pick(List.of(0600, 0640, 0644, 0700, 0755))));
    return file;
  }

  private static String variables(Map<String, String> settings) {
    return lines(
        settings,
        (flag, path) ->
            "ETCD_%s=\"%s\"\n".formatted(flag.toUpperCase(Locale.ROOT).replace('-', '_'), path));
  }

  private static String lines(
      Map<String, String> settings, BiFunction<String, String, String> line) {
    return settings.entrySet().stream()
        .map(one -> line.apply(one.getKey(), one.getValue()))
        .collect(Collectors.joining());
  }

  private Path anywhere(String name) {
    return root.resolve(pick(FOLDERS)).resolve(name);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
