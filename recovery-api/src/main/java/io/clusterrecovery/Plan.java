package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.clusterrecovery.internal.screen.PlanSummary;
import io.clusterrecovery.internal.screen.PlanTable;
import io.clusterrecovery.internal.screen.Presenter;
import io.clusterrecovery.internal.shared.files.Json;
import io.clusterrecovery.internal.shared.plan.FactNames;
import io.clusterrecovery.internal.shared.plan.HazardEntry;
import io.clusterrecovery.internal.shared.plan.LossEntry;
import io.clusterrecovery.internal.shared.plan.PlanEntry;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Note;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Remark;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Takes;
import io.clusterrecovery.internal.stored.Fingerprint;
import io.clusterrecovery.internal.stored.PlanVersion;
import io.clusterrecovery.internal.stored.StoredNotes;
import io.clusterrecovery.internal.stored.StoredPlan;
import java.util.ArrayList;
import java.util.List;

/**
 * The plan of an operation: the state that was found, and the changes that the operation would
 * make. A plan is plain data.
 *
 * <p>If nothing has changed, a new plan of the same person is equal to the old one, and a plan of
 * another person has the same {@link #fingerprint()}. {@link #toString()} says what somebody has to
 * know who decides, and the changes; {@link #details()} says everything. {@link #toJson()} and
 * {@link #fromJson(String)} store and load a plan, for example for a review. A plan with {@link
 * #refusals()} is never carried out. A plan without {@link #changes()} and refusals means that the
 * wanted state is already reached.
 *
 * @param operation the operation's name
 * @param target the target of the operation
 * @param facts the observations that the plan depends on, part of the {@link #fingerprint()}
 * @param changes the planned changes, in order
 * @param refusals all reasons not to start
 * @param forced each safety check that the caller has overridden, by the name of the setter
 * @param entries all that is not part of the fingerprint: the {@link #notesForReaders()}, and what
 *     the run needs to know, such as the data that an acceptance gives up. {@link #toBuilder()}
 *     copies a plan with all of them
 */
public record Plan(
    String operation,
    String target,
    List<Fact> facts,
    List<Change> changes,
    List<Refusal> refusals,
    List<String> forced,
    List<Entry> entries) {
  /**
   * One of a plan's {@link #entries()}. Only the SDK has such types; add text by {@link
   * Builder#note}.
   */
  public interface Entry {}

  /** Copies the lists. */
  public Plan {
    requireNonNull(operation, "operation");
    requireNonNull(target, "target");
    facts = List.copyOf(facts);
    changes = List.copyOf(changes);
    refusals = List.copyOf(refusals);
    forced = List.copyOf(forced);
    entries = List.copyOf(entries);
    if (!entries.stream().allMatch(PlanEntry.class::isInstance)) {
      throw new IllegalArgumentException("a plan can store only the SDK's entries: use note(…)");
    }
  }

  /** {@return a builder of a plan} */
  public static Builder of(String operation, String target) {
    return new Builder(operation, target);
  }

  /** {@return a builder that has everything in this plan} */
  public Builder toBuilder() {
    return of(operation, target).addAll(this);
  }

  /**
   * {@return a digest of the facts and decisions; it stays the same as long as nothing has changed}
   */
  public String fingerprint() {
    return Fingerprint.of(this);
  }

  /** {@return whether the plan has neither refusals nor changes} */
  public boolean satisfied() {
    return refusals.isEmpty() && changes.isEmpty();
  }

  /** {@return what a person must know before accepting the plan; printed first} */
  public List<String> warnings() {
    return values(FactNames.WARNING);
  }

  /**
   * {@return the tasks that people must do after this plan was carried out; printed last} A plan
   * with refusals has none.
   */
  public List<String> remaining() {
    return refusals.isEmpty() ? values(FactNames.REMAINS).stream().distinct().toList() : List.of();
  }

  /**
   * {@return the data of etcd that a restore, a rewind or the choice of one cluster would lose}
   * Events, leases and heartbeats are left out. A plan with refusals may not have looked.
   */
  public List<Loss> losses() {
    return LossEntry.in(this).stream().map(Loss::new).toList();
  }

  /** {@return the warnings that need consent} */
  public List<Hazard> hazards() {
    return all(HazardEntry.class).stream().map(Hazard::of).distinct().toList();
  }

  /** {@return further information for a person, as {@link #details()} shows it} */
  public List<String> notesForReaders() {
    return all(Note.class).stream().map(StoredNotes::textOf).toList();
  }

  /** {@return all {@link #entries()} as the JSON has them under {@code notes}} */
  public List<String> notes() {
    return StoredNotes.write(this);
  }

  /** {@return the entries of one kind} */
  public <T extends Entry> List<T> all(Class<T> kind) {
    return entries.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /** {@return whether there is an entry of that kind} */
  public boolean has(Class<? extends Entry> kind) {
    return entries.stream().anyMatch(kind::isInstance);
  }

  /** {@return what is true only because the caller said so, such as {@code master-1 is off}} */
  public List<String> vouched() {
    return values(FactNames.VOUCHED);
  }

  /** {@return the values of the facts with that name} */
  public List<String> values(String name) {
    return facts.stream().filter(f -> f.name().equals(name)).map(Fact::value).toList();
  }

  /** {@return this plan with everything that was found, as a table} */
  public String details() {
    return PlanTable.of(this);
  }

  /** {@return this plan as JSON} */
  public String toJson() {
    return Json.write(
        new Stored(
            operation,
            target,
            facts,
            changes,
            refusals,
            forced,
            notes(),
            PlanVersion.OWN,
            remaining(),
            LossEntry.in(this),
            notesForReaders()));
  }

  /**
   * Reads a plan that any version of the SDK has written. A plan of another version gets a note
   * that says so. Such a plan is carried out only if the new plan is exactly the same, word for
   * word.
   *
   * @throws IllegalArgumentException if the text is not a plan
   */
  public static Plan fromJson(String json) {
    return PlanVersion.read(Json.read(json, Plan.class), PlanVersion.in(json));
  }

  /** A caller's own Jackson then stores a plan whole, as a report does. */
  @JsonValue
  StoredPlan store() {
    return StoredPlan.of(this);
  }

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static Plan load(StoredPlan stored) {
    return stored.read();
  }

  /** A plan as it is written, with the version that made it. */
  private record Stored(
      String operation,
      String target,
      List<Fact> facts,
      List<Change> changes,
      List<Refusal> refusals,
      List<String> forced,
      List<String> notes,
      String version,
      List<String> remaining,
      List<LossEntry> losses,
      List<String> notesForReaders) {}

  @Override
  public String toString() {
    return new PlanSummary(Presenter.of(Presenter.JAVA).knowing(List.of(this))).of(this);
  }

  /** Collects a plan. Not thread-safe. */
  public static final class Builder {
    private final String operation;
    private final String target;
    private final List<Fact> facts = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    private final List<Refusal> refusals = new ArrayList<>();
    private final List<String> forced = new ArrayList<>();
    private final List<Entry> entries = new ArrayList<>();

    private Builder(String operation, String target) {
      this.operation = operation;
      this.target = target;
    }

    /**
     * Adds an observation. The names "warning", "remains to do" and "you vouch that" are those
     * under which {@link #warn}, {@link #remains} and {@link #vouched} add theirs.
     */
    public Builder fact(String name, String value) {
      facts.add(new Fact(name, value));
      return this;
    }

    /** Adds a fact that a person must know before accepting the plan. */
    public Builder warn(String warning) {
      return fact(FactNames.WARNING, warning);
    }

    /**
     * Adds a task that people must do after the plan was carried out. It becomes a task of the run
     * with the step's first change, or when the step succeeds without a change. Like a fact, it is
     * part of the fingerprint.
     *
     * @param task one imperative sentence or two
     */
    public Builder remains(String task) {
      return fact(FactNames.REMAINS, task);
    }

    /**
     * Adds a fact that is true only because the caller said so.
     *
     * @param claim what the caller vouches for, such as {@code master-1 is off}
     */
    public Builder vouched(String claim) {
      return fact(FactNames.VOUCHED, claim);
    }

    /** Adds everything that another plan contains. */
    public Builder addAll(Plan other) {
      facts.addAll(other.facts());
      changes.addAll(other.changes());
      refusals.addAll(other.refusals());
      forced.addAll(other.forced());
      entries.addAll(other.entries());
      return this;
    }

    /** Adds a change. */
    public Builder change(Change change) {
      changes.add(change);
      return this;
    }

    /** Adds a reason not to start. */
    public Builder refuse(Code code, String found, String next) {
      return refuse(new Refusal(code, found, next));
    }

    /** Adds a reason not to start. */
    public Builder refuse(Refusal refusal) {
      refusals.add(refusal);
      return this;
    }

    /** Adds a safety check that the caller has overridden. */
    public Builder forced(String setter) {
      forced.add(setter);
      return this;
    }

    /**
     * Says how long the changes usually take. People decide by it, so name also what nobody can
     * know beforehand.
     *
     * @param time such as {@code about 30 s, and the upload of 2 GiB}
     */
    public Builder takes(String time) {
      return add(new Takes(time));
    }

    /** Adds a sentence for the plan's details. The SDK takes no meaning from its words. */
    public Builder note(String note) {
      return add(new Remark(requireNonNull(note, "note")));
    }

    /** Adds an entry, such as one of another plan. */
    public Builder add(Entry entry) {
      entries.add(entry);
      return this;
    }

    /** {@return the plan; a plan with refusals contains no changes} */
    public Plan build() {
      List<Change> kept = refusals.isEmpty() ? changes : List.of();
      return new Plan(operation, target, facts, kept, refusals, forced, entries);
    }

    @Override
    public String toString() {
      return "plan of '%s' for %s, not built yet".formatted(operation, target);
    }
  }
}
