package io.clusterrecovery.drill.faults;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * One broken thing on a master.
 *
 * @param subject tells it from the other faults of its kind, and is the same in each lab
 * @param components those that use the thing, the lowest first
 * @param clues regular expressions; a screen names the thing if it has them all
 */
record SingleFault(
    Kind kind, String subject, List<Component> components, List<Change> changes, List<String> clues)
    implements GeneratedFault {
  enum Kind {
    FILE_REMOVED,
    FILE_EMPTIED,
    FLAG_UNKNOWN,
    ADDRESS_WRONG,
    PORT_WRONG,
    CERTIFICATE_SWAPPED,
    IMAGE_UNUSABLE,
    MANIFEST_UNUSABLE,
    UNIT_UNUSABLE,
    PORT_BLOCKED
  }

  /** The arguments of {@code change.sh}, and the new text of a file. */
  record Change(String action, String target, String text) {
    static Change write(String path, String text) {
      return new Change("write", path, text);
    }

    static Change remove(String path) {
      return new Change("remove", path, "");
    }

    static Change mask(String unit) {
      return new Change("mask", "/etc/systemd/system/" + unit, "");
    }

    static Change block(String port) {
      return new Change("block", port, "");
    }

    /** Leaves the text out, which may be a key. */
    @Override
    public String toString() {
      return action + " " + target;
    }
  }

  @Override
  public String id() {
    return kind.name().toLowerCase(Locale.ROOT).replace('_', '-') + ":" + subject;
  }

  @Override
  public List<String> groups() {
    return List.of(kind.name(), lowest().name());
  }

  @Override
  public String describe() {
    return "changes: %s\ncomponents: %s\nclues: %s\n".formatted(changes, components, clues);
  }

  Component lowest() {
    return components.get(0);
  }

  /** {@return this fault, with the components of another that breaks the same thing} */
  SingleFault sharedWith(SingleFault other) {
    return new SingleFault(
        kind,
        subject,
        Stream.concat(components.stream(), other.components.stream()).distinct().sorted().toList(),
        changes,
        clues);
  }
}
