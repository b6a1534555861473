package io.clusterrecovery.etcd.internal.platform.openshift4;

import io.clusterrecovery.Code;
import io.clusterrecovery.CommandResult;
import java.util.List;
import java.util.Optional;

/**
 * Why a script of the release has failed: a pure function of what it told, since each failure ends
 * with exit status 1.
 */
record ScriptFailure(Code code, String found, String next) {
  private static final int SHOWN = 300;

  /**
   * The phrase that identifies a failure, with its advice.
   *
   * @param phrase what the script, or a program that it calls, then prints
   */
  private record Known(String phrase, Code code, String next) {}

  /** The phrases are those of github.com/openshift/cluster-etcd-operator, bindata/etcd. */
  private static final List<Known> KNOWN =
      List.of(
          new Known(
              "No space left on device",
              Code.DISK_FULL,
              "Free some space there, for example by deleting old snapshots and logs."),
          new Known(
              "Backup integrity verification failed", Code.SNAPSHOT_CORRUPT, "Use another backup."),
          new Known(
              "initializing source",
              Code.DOWNLOAD_UNREACHABLE,
              "Let the host reach the registry of etcd's image, or pull the image there by hand."),
          new Known(
              "required dependencies not found",
              Code.TOOL_MISSING,
              "Copy the missing files from another master."));

  /** {@return code, what was found and what to do next; empty if the script came to its end} */
  static Optional<ScriptFailure> of(String script, CommandResult end, String told) {
    if (end.succeeded()) {
      return Optional.empty();
    }
    String all = told + end.err();
    String found =
        "%s ended with exit status %s: %s".formatted(script, end.exitStatus(), lastOf(all));
    return Optional.of(
        KNOWN.stream()
            .filter(known -> all.contains(known.phrase()))
            .findFirst()
            .map(known -> new ScriptFailure(known.code(), found, known.next()))
            .orElse(new ScriptFailure(Code.COMMAND_FAILED, found, "Correct the cause.")));
  }

  private static String lastOf(String told) {
    String lines = told.strip().replaceAll("\\s*\\R\\s*", " | ");
    if (lines.isEmpty()) {
      return "it printed nothing.";
    }
    String last = lines.length() <= SHOWN ? lines : "…" + lines.substring(lines.length() - SHOWN);
    return last.endsWith(".") ? last : last + ".";
  }
}
