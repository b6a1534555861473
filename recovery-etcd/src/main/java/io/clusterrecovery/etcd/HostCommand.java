package io.clusterrecovery.etcd;

import io.clusterrecovery.Printable;
import java.util.List;

/**
 * A command that a person runs on a host. The SDK prints it and never runs it.
 *
 * @param host the host's name
 * @param words the program and its arguments, to be run as root
 */
public record HostCommand(String host, List<String> words) {
  /** Copies the list. */
  public HostCommand {
    words = List.copyOf(words);
  }

  @Override
  public String toString() {
    return Printable.line(host + ": " + String.join(" ", words));
  }
}
