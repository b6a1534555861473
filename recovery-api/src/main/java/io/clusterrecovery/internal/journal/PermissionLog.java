package io.clusterrecovery.internal.journal;

import io.clusterrecovery.internal.shared.files.Json;
import io.clusterrecovery.internal.shared.plan.OldData;
import io.clusterrecovery.internal.stored.EarlierPermissions;
import io.clusterrecovery.internal.stored.StoredOldData;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The journalled state of a run's permissions. Each update writes the whole value, and the last one
 * counts. The accepted plan keeps its own line, which all releases read. Thread-safe.
 */
public final class PermissionLog {

  static final String KEY = "permissions";

  private final Journal journal;
  private final Revocations revocations;
  private final Map<String, String> losses = new TreeMap<>();
  private final Set<String> lockedHosts = new TreeSet<>();
  private final Set<String> checkDueIn = new TreeSet<>();
  private boolean locksUnlisted;

  /** The stored form; the names of its components stay. */
  record Stored(
      List<StepLoss> losses,
      List<String> lockedHosts,
      boolean locksUnlisted,
      List<String> checkDueIn) {}

  record StepLoss(String step, String oldData) {}

  public PermissionLog(@Nullable Journal journal) {
    this.journal = journal == null ? Journal.empty() : journal;
    this.revocations = new Revocations(this.journal);
    for (JournalEntry entry : this.journal.entries()) {
      if (entry.kind() == JournalEntry.Kind.RESUMED) {
        locksUnlisted |= lockedHosts.isEmpty();
      } else if (entry.kind() == JournalEntry.Kind.VALUE) {
        read(entry);
      }
    }
  }

  private void read(JournalEntry entry) {
    if (entry.key().equals(KEY)) {
      Stored stored = Json.read(entry.detail(), Stored.class);
      stored.losses().forEach(one -> losses.put(one.step(), one.oldData()));
      lockedHosts.addAll(stored.lockedHosts());
      locksUnlisted = stored.locksUnlisted();
      checkDueIn.clear();
      checkDueIn.addAll(stored.checkDueIn());
    } else {
      EarlierPermissions.stepOfLoss(entry.key())
          .ifPresentOrElse(
              step -> losses.put(step, entry.detail()),
              () -> EarlierPermissions.lockedHost(entry.key()).ifPresent(lockedHosts::add));
    }
  }

  public Revocations revocations() {
    return revocations;
  }

  /** {@return the old data that the step's latest attempt was allowed to give up} */
  public synchronized Optional<OldData> lossOf(String step) {
    return Optional.ofNullable(losses.get(step)).map(StoredOldData::read);
  }

  public synchronized void setLoss(String step, OldData data) {
    String text = StoredOldData.write(data);
    if (!text.equals(losses.put(step, text))) {
      write();
    }
  }

  /** {@return whether any attempt has begun to lock this host} */
  public synchronized boolean hasLocked(String host) {
    return lockedHosts.contains(host);
  }

  /** {@return whether an earlier release may have set locks that the journal does not list} */
  public synchronized boolean hasUnlistedLocks() {
    return locksUnlisted;
  }

  /**
   * Call this before the lock is set, so that no crash leaves a lock that the run does not know.
   */
  public synchronized void addLocked(String host) {
    if (lockedHosts.add(host)) {
      write();
    }
  }

  public synchronized boolean isCheckDue(String step) {
    return checkDueIn.contains(step);
  }

  public synchronized void setCheckDue(String step, boolean due) {
    if (due ? checkDueIn.add(step) : checkDueIn.remove(step)) {
      write();
    }
  }

  private void write() {
    List<StepLoss> bySteps =
        losses.entrySet().stream().map(one -> new StepLoss(one.getKey(), one.getValue())).toList();
    journal.append(
        JournalEntry.Kind.VALUE,
        KEY,
        Json.write(
            new Stored(bySteps, List.copyOf(lockedHosts), locksUnlisted, List.copyOf(checkDueIn))));
  }
}
