package io.clusterrecovery.internal.stored;

import java.util.Optional;
import java.util.regex.Pattern;

/** The keys under which release 5c7044ad stored permissions, as values of the restore's step. */
public final class EarlierPermissions {
  private static final Pattern LOSS = Pattern.compile("^(.*)/old-data-\\d+$");
  private static final Pattern LOCK = Pattern.compile("^.*/locked-(.+)$");

  private EarlierPermissions() {}

  /** {@return the step whose accepted loss a journal has under this key} */
  public static Optional<String> stepOfLoss(String key) {
    return LOSS.matcher(key).results().map(found -> found.group(1)).findFirst();
  }

  public static Optional<String> lockedHost(String key) {
    return LOCK.matcher(key).results().map(found -> found.group(1)).findFirst();
  }
}
