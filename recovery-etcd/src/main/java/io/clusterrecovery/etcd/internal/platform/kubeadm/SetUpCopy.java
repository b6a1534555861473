package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.internal.shared.host.FileInstaller;
import io.clusterrecovery.internal.shared.master.LocalBalancers;
import io.clusterrecovery.internal.shared.master.MasterPaths;
import io.clusterrecovery.internal.shared.master.MasterSetUp;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files that a new master gets from an old one. A file that the new host has already stays as
 * it is.
 *
 * @param placed the files on the new host
 */
record SetUpCopy(LivingSetUp from, JoiningMember to, SetUpListing placed) {
  /** The most that {@link RemoteHost#read} gives. */
  private static final int LARGEST = 1 << 20;

  private static final String COPIED = "/copied-files";

  static SetUpCopy prepare(LivingSetUp from, JoiningMember to) {
    Set<String> paths = new TreeSet<>(from.listing().entries().keySet());
    paths.addAll(from.signedElsewhere());
    return new SetUpCopy(from, to, SetUpListing.read(to.host(), paths, List.of()));
  }

  /** {@return why the new master would not work like the old one} */
  List<Refusal> refusals() {
    List<Refusal> refusals = new ArrayList<>();
    String old = from.setUp().name();
    List<String> unsigned = from.signedElsewhere().stream().filter(placed::lacks).toList();
    if (!unsigned.isEmpty()) {
      refusals.add(
          new Refusal(
              Code.FILE_UNREADABLE,
              "%s lacks the key of an authority, as with an external CA, so kubeadm cannot make these files for %s: %s."
                  .formatted(old, to.name(), String.join(", ", unsigned)),
              "Issue them with that authority, and put them on %s. Or put the authority's key on %s. Then plan again."
                  .formatted(to.name(), old)));
    }
    from.sharedFiles().stream()
        .filter(file ->
            file.length() > LARGEST
                && from.required().contains(file.path())
                && placed.lacks(file.path()))
        .forEach(file ->
            refusals.add(
                new Refusal(
                    Code.FILE_TOO_LARGE,
                    "The control plane on %s uses %s, which has more than 1 MiB."
                        .formatted(old, file.path()),
                    "Copy that file to %s, and plan again.".formatted(to.name()))));
    from.encryption().flatMap(this::compareEncryption).ifPresent(refusals::add);
    return refusals;
  }

  private Optional<Refusal> compareEncryption(String path) {
    String old = from.setUp().name();
    if (from.listing().lacks(path)) {
      return Optional.of(
          new Refusal(
              Code.ENCRYPTION_KEY_MISSING,
              "The API server on %s names the encryption configuration %s, which is gone."
                  .formatted(old, path),
              "Put that file back, and plan again."));
    }
    boolean same =
        placed.lacks(path)
            ? copied().stream().anyMatch(file -> file.path().equals(path))
            : settingsIn(from.host(), path).equals(settingsIn(to.host(), path));
    return same
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.ENCRYPTION_KEY_MISSING,
                "The encryption configuration %s on %s is not that of %s. The API servers might not read each other's Secrets."
                    .formatted(path, to.name(), old),
                "Copy that file from %s to %s, and plan again.".formatted(old, to.name())));
  }

  private static List<JsonNode> settingsIn(RemoteHost host, String path) {
    return host.read(path).map(Secret::of).map(JoinConfigurationRules::documents).orElse(List.of());
  }

  /**
   * Lists the copies and the tasks. The list does not depend on the new host, so a resumed run
   * shows the same.
   *
   * @param settings the caller's part of the {@code JoinConfiguration}
   * @param balancers those of the old master; their pods have a task of their own
   */
  void describe(JsonNode settings, LocalBalancers balancers, Plan.Builder plan) {
    MasterSetUp setUp = from.setUp();
    plan.note(
        "%s gets the manifests of %s with their edits, and its taints. etcd's data is in %s there, and the API has the port %s."
            .formatted(to.name(), setUp.name(), setUp.dataDirectory(), setUp.port()));
    List<String> files =
        from.sharedFiles().stream()
            .filter(file -> file.length() <= LARGEST)
            .map(SetUpListing.Entry::path)
            .toList();
    if (!files.isEmpty()) {
      plan.warn(
          "Each new master gets the manifests of %s, and these files unless it has them: %s."
              .formatted(setUp.name(), String.join(", ", files)));
    }
    if (!setUp.furtherPods().isEmpty()) {
      Set<String> there = LivingSetUp.readManifests(to.host()).keySet();
      setUp
          .podsTask(setUp.name(), to.name(), pod -> there.contains(pod) || balancers.hasPod(pod))
          .ifPresent(plan::remains);
    }
    Set<String> has = new HashSet<>(MasterSetUp.findKubeletFlags(placed.installedFlags()).keySet());
    has.addAll(JoinDefaults.kubeletFlagsIn(settings));
    if (JoinDefaults.pinsNodeAddress(setUp)) {
      has.add(JoinDefaults.NODE_IP);
    }
    setUp.kubeletTask(to.name(), has::contains).ifPresent(plan::remains);
  }

  private List<SetUpListing.Entry> copied() {
    return from.sharedFiles().stream()
        .filter(file -> file.length() <= LARGEST && placed.lacks(file.path()))
        .toList();
  }

  /**
   * Copies the files, after a record of them. A volume of the type Directory or File must exist,
   * also that of a log.
   */
  void carryOut(String runFolder) {
    FileInstaller installer = new FileInstaller(to.host(), runFolder + "/replaced");
    List<String> paths = copied().stream().map(SetUpListing.Entry::path).toList();
    Set<String> above =
        paths.stream().flatMap(MasterPaths::foldersAbove).collect(Collectors.toSet());
    List<SetUpListing.Entry> volumes =
        from.listing().entries().values().stream()
            .filter(one ->
                from.setUp().mounted().contains(one.path())
                    && placed.lacks(one.path())
                    && !one.path().matches("/(usr|proc|sys|dev)/.*"))
            .toList();
    installer.makeFolders(
        from.listing().entries().values().stream()
            .filter(one -> one.isFolder() && (above.contains(one.path()) || volumes.contains(one)))
            .map(SetUpListing.Entry::target)
            .toList());
    volumes.stream()
        .filter(one -> one.isFile() && from.isLog(one.path()))
        .forEach(log -> installer.install(log.target(), Secret.of("")));
    if (!paths.isEmpty()) {
      HostFile.write(
          to.host(),
          runFolder + COPIED,
          Secret.of(
              Stream.concat(readRecord(to.host(), runFolder).stream(), paths.stream())
                  .collect(Collectors.joining("\n"))));
    }
    copied()
        .forEach(file ->
            from.host()
                .read(file.path())
                .ifPresent(content -> installer.install(file.target(), Secret.of(content))));
  }

  /**
   * Deletes the copies of a run: after a failed join, the host must not keep the cluster's keys.
   */
  static void undo(RemoteHost host, String runFolder) {
    List<String> paths = readRecord(host, runFolder);
    if (!paths.isEmpty()) {
      runChecked(
          host,
          "deleting the copied files",
          Command.of(
                  "rm",
                  Stream.of(List.of("-f", "--"), paths, List.of(runFolder + COPIED))
                      .flatMap(List::stream)
                      .toArray(String[]::new))
              .asRoot());
    }
  }

  private static List<String> readRecord(RemoteHost host, String runFolder) {
    return host.read(runFolder + COPIED)
        .map(bytes -> new String(bytes, UTF_8).lines().toList())
        .orElse(List.of());
  }
}
