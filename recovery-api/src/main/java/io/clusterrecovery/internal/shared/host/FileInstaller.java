package io.clusterrecovery.internal.shared.host;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives a new master the files of an old one. Safe to repeat.
 *
 * @param replaced the folder that keeps the files which were there before
 */
public record FileInstaller(RemoteHost host, String replaced) {
  private static final String FILE = HostScripts.load(FileInstaller.class, "install-file.sh");
  private static final String FOLDERS = HostScripts.load(FileInstaller.class, "install-folders.sh");

  /**
   * The place of a file or folder.
   *
   * @param mode in octal digits
   * @param owner user and group, with a colon between them
   */
  public record Target(String path, String mode, String owner) {}

  /**
   * Makes or corrects folders, parents first. Call it first: they may be all that protects a key.
   */
  public void makeFolders(List<Target> folders) {
    HostCommands.runScript(
        host,
        "making the folders of the control plane's files",
        FOLDERS,
        folders.stream()
            .flatMap(one -> Stream.of(one.path(), one.mode(), one.owner()))
            .toArray(String[]::new));
  }

  public void install(Target file, Secret content) {
    HostCommands.runChecked(
        host,
        "writing " + file.path(),
        HostScripts.sh(FILE, file.path(), file.mode(), file.owner(), replaced)
            .asRoot()
            .stdin(content));
  }
}
