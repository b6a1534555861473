package io.clusterrecovery.backup.internal.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Secret;
import java.util.regex.Pattern;

/**
 * A file of a master.
 *
 * @param path absolute
 * @param mode its permissions, without the bits for set-user-id, set-group-id and sticky
 * @param owner user and group, with a colon between them
 */
public record MasterFile(String host, String path, int mode, String owner, Secret content) {
  /** No file of a master is larger: that is what {@code RemoteHost.read} gives. */
  public static final int LARGEST = 1 << 20;

  /** The files of all masters are in memory together. */
  public static final int LARGEST_SUM = 24 << 20;

  /** The most files of all masters. */
  public static final int MOST = 5000;

  private static final Pattern OWNER = Pattern.compile("\\w[\\w.-]*:\\w[\\w.-]*");

  /** {@return whether a backup can hold that text as an owner, such as {@code root:root}} */
  public static boolean isOwner(String text) {
    return OWNER.matcher(text).matches();
  }

  /** {@return its content as UTF-8} */
  public String text() {
    return new String(content.reveal(), UTF_8);
  }

  /** {@return this file with another content} */
  public MasterFile with(String text) {
    return new MasterFile(host, path, mode, owner, Secret.of(text));
  }

  /** {@return the last part of its path} */
  public String name() {
    return path.substring(path.lastIndexOf('/') + 1);
  }
}
