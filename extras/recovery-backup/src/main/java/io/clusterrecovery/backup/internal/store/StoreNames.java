package io.clusterrecovery.backup.internal.store;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RefusedException;
import java.util.regex.Pattern;

/** The rules for names that all stores share. */
public final class StoreNames {
  /** The folder of a store that has the segments. */
  public static final String CHANGES = "changes";

  private static final Pattern FORBIDDEN = Pattern.compile("^$|^\\.|\\.\\.|[/\\\\\\p{Cntrl}]");

  private StoreNames() {}

  /** {@return whether a store can have a file of that name} */
  public static boolean isValid(String name) {
    return !FORBIDDEN.matcher(name).find();
  }

  /** {@return the name, if it is valid} */
  public static String require(String name) {
    if (!isValid(name)) {
      throw new IllegalArgumentException(
          "a file of a store needs a name without a slash, '..' or a leading dot, but got '%s'"
              .formatted(Printable.line(name)));
    }
    return name;
  }

  static RefusedException taken(Object store, String name) {
    return refused(
        Code.FILE_UNWRITABLE,
        "'%s' exists already in %s, and a store replaces no file.".formatted(name, store),
        "Take the backup again; it gets another name.");
  }

  /** {@return the refusal to read a file that is not there} */
  public static RefusedException missing(Object store, String name) {
    return refused(
        Code.BACKUP_MISSING,
        "There is no file '%s' in %s.".formatted(name, store),
        "List the backups of this store, and choose one of them.");
  }
}
