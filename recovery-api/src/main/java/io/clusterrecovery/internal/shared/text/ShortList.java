package io.clusterrecovery.internal.shared.text;

import java.util.List;

/** Shortens a list of names for a message. */
public final class ShortList {
  private ShortList() {}

  /** {@return the first names and the number of the others, such as "a, b and 3 more"} */
  public static String of(List<String> names, int most) {
    return names.size() <= most
        ? String.join(", ", names)
        : "%s and %s more"
            .formatted(String.join(", ", names.subList(0, most)), names.size() - most);
  }

  /** {@return all names, such as "a, b and c"} */
  public static String all(List<String> names) {
    int last = names.size() - 1;
    return last < 1
        ? String.join("", names)
        : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
  }
}
