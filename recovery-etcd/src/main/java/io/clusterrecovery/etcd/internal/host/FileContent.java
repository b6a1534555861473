package io.clusterrecovery.etcd.internal.host;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import java.util.Base64;
import java.util.Optional;

/**
 * A file that exists on a host. An absent file has no content, and its parser says whether a file
 * is invalid.
 *
 * @param text empty if the file is unreadable
 * @param failure why it is unreadable, as a sentence without its full stop
 */
public record FileContent(String path, String text, Optional<String> failure) {
  /** Reads the output of {@code print_file} in {@code inventory.sh}. */
  static FileContent decode(String path, String printed) {
    int reason = printed.indexOf('!');
    return reason < 0
        ? new FileContent(
            path, new String(Base64.getMimeDecoder().decode(printed), UTF_8), Optional.empty())
        : new FileContent(
            path, "", Optional.of(path + " " + printed.substring(reason + 1).strip()));
  }

  /** {@return a file that a setting names; empty if it is absent} */
  public static Optional<FileContent> read(RemoteHost host, String path) {
    try {
      return host.read(path)
          .map(bytes -> new FileContent(path, new String(bytes, UTF_8), Optional.empty()));
    } catch (RefusedException e) {
      if (e.code() != Code.FILE_UNREADABLE) {
        throw e;
      }
      return Optional.of(
          new FileContent(path, "", Optional.of(e.found().replaceFirst("\\.$", ""))));
    }
  }

  public String name() {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  FileContent requireReadable(String host) {
    if (failure.isPresent()) {
      throw refused(
          Code.FILE_UNREADABLE,
          "On %s, %s.".formatted(host, failure.get()),
          "Correct that file, then try again.");
    }
    return this;
  }

  /** Leaves out the text, which may hold secrets. */
  @Override
  public String toString() {
    return path;
  }
}
