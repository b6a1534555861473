package io.clusterrecovery.internal.stored;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import io.clusterrecovery.internal.shared.files.Json;
import io.clusterrecovery.internal.shared.plan.FactNames;
import io.clusterrecovery.internal.shared.plan.FinishedWork;
import io.clusterrecovery.internal.shared.plan.HazardEntry;
import io.clusterrecovery.internal.shared.plan.LossEntry;
import io.clusterrecovery.internal.shared.plan.PlanEntry;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Abandons;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Advised;
import io.clusterrecovery.internal.shared.plan.PlanEntry.AvoidedByCopy;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Caution;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Closes;
import io.clusterrecovery.internal.shared.plan.PlanEntry.EarlierOldData;
import io.clusterrecovery.internal.shared.plan.PlanEntry.EtcdToStart;
import io.clusterrecovery.internal.shared.plan.PlanEntry.GivesUp;
import io.clusterrecovery.internal.shared.plan.PlanEntry.GrowingLoss;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Input;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Intent;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Lost;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Maker;
import io.clusterrecovery.internal.shared.plan.PlanEntry.MasterOf;
import io.clusterrecovery.internal.shared.plan.PlanEntry.MemberSource;
import io.clusterrecovery.internal.shared.plan.PlanEntry.MovesData;
import io.clusterrecovery.internal.shared.plan.PlanEntry.NoLoss;
import io.clusterrecovery.internal.shared.plan.PlanEntry.NoTestimony;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Note;
import io.clusterrecovery.internal.shared.plan.PlanEntry.OtherVersion;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ProvenOrigin;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Remark;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Restores;
import io.clusterrecovery.internal.shared.plan.PlanEntry.RewindBumps;
import io.clusterrecovery.internal.shared.plan.PlanEntry.RunScope;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ShownAs;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Sides;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Skipped;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Takes;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ToolOfRunningEtcd;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Unasked;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Uncovered;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Unseen;
import io.clusterrecovery.internal.shared.plan.PlanEntry.WitnessReason;
import io.clusterrecovery.internal.shared.plan.Task;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The entries of a plan as the texts that its JSON has under {@code notes}. A kind is told by its
 * beginning. An entry that would not come back from that text, such as a caller's note that happens
 * to begin so, is stored as JSON behind {@link #EXACT}.
 */
public final class StoredNotes {
  private static final String EXACT = "entry as data: ";
  private static final String TAB = "\t";

  /**
   * The stored form of one kind.
   *
   * @param read gets the text behind the beginning; empty if that is no entry of this kind
   */
  private record Form<T extends PlanEntry>(
      Class<T> type, String begin, Function<T, String> write, Function<String, Optional<T>> read) {
    String textOf(Plan.Entry entry) {
      return begin + write.apply(type.cast(entry));
    }
  }

  /** Stores the name of an entry's record, and those of its components. So these never change. */
  private record Exact(String kind, String json) {
    Exact {
      requireNonNull(json, "json");
    }
  }

  private static final List<Form<?>> FORMS =
      List.of(
          one("The changes take ", Takes.class, Takes::time, Takes::new),
          one("would be lost: ", GrowingLoss.class, GrowingLoss::what, GrowingLoss::new),
          one("not seen: ", Unseen.class, Unseen::why, Unseen::new),
          one("caution: ", Caution.class, Caution::text, Caution::new),
          one("clusters on the hosts: ", Sides.class, Sides::text, Sides::new),
          one("Skipped, because ", Skipped.class, Skipped::because, Skipped::new),
          one("planned by ", Maker.class, Maker::person, Maker::new),
          mark(
              "made by another version of the SDK: you can read this plan, but make a new plan to run",
              OtherVersion.class,
              new OtherVersion()),
          two("the step '", "' will ", Intent.class, Intent::step, Intent::will, Intent::new),
          two(
              "setting of the step '",
              "': ",
              Input.class,
              Input::step,
              Input::approved,
              StoredNotes::input),
          two(
              "An approval of this plan does not cover the step '",
              "'. ",
              Uncovered.class,
              Uncovered::step,
              Uncovered::why,
              Uncovered::new),
          one("subjects of a task:", Task.class, StoredTasks::write, StoredTasks::read),
          one("closes the tasks about ", Closes.class, Closes::subject, Closes::new),
          two(
              "witness not asked: ",
              TAB,
              Unasked.class,
              Unasked::source,
              Unasked::testimony,
              Unasked::new),
          one(
              "witnesses without an answer: ",
              NoTestimony.class,
              NoTestimony::line,
              NoTestimony::new),
          one("advised setting: ", Advised.class, Advised::setting, Advised::new),
          mark(
              "the restore tool comes from the running etcd",
              ToolOfRunningEtcd.class,
              new ToolOfRunningEtcd()),
          mark("a rewind can bump the revisions", RewindBumps.class, new RewindBumps()),
          one(
              "version of the etcd to start: ",
              EtcdToStart.class,
              EtcdToStart::version,
              EtcdToStart::new),
          json("loss as data: ", LossEntry.class),
          json("hazard: ", HazardEntry.class),
          json("lost in an earlier attempt: ", Lost.class),
          json("when others have finished it: ", FinishedWork.class),
          one("no loss: ", NoLoss.class, NoLoss::words, NoLoss::new),
          one("kind of restore: ", Restores.class, Restores::kind, Restores::new),
          one("masters of the run: ", RunScope.class, RunScope::masters, RunScope::new),
          one(
              "a copy of the database avoids: ",
              AvoidedByCopy.class,
              AvoidedByCopy::found,
              AvoidedByCopy::new),
          one(
              "source of the member list: ",
              MemberSource.class,
              MemberSource::name,
              MemberSource::new),
          mark("the snapshot's origin is proven", ProvenOrigin.class, new ProvenOrigin()),
          mark("the rollback moves data", MovesData.class, new MovesData()),
          one("abandons the run ", Abandons.class, Abandons::run, Abandons::new),
          two(
              "old data of ",
              TAB,
              GivesUp.class,
              GivesUp::member,
              old -> StoredOldData.write(old.position()),
              (member, position) -> new GivesUp(member, StoredOldData.readPosition(position))),
          one(
              "earlier old data of ",
              EarlierOldData.class,
              EarlierOldData::text,
              EarlierOldData::new),
          two(
              "master of the host ",
              TAB,
              MasterOf.class,
              MasterOf::host,
              MasterOf::master,
              MasterOf::new),
          two(
              "shown in place of ",
              TAB,
              ShownAs.class,
              ShownAs::stored,
              ShownAs::shown,
              ShownAs::new),
          // These two have no beginning. Only the plan's facts tell the first from the second.
          new Form<>(
              WitnessReason.class,
              "",
              said -> "%s (%s)".formatted(said.testimony(), said.reason()),
              text -> Optional.empty()),
          new Form<>(Remark.class, "", Remark::text, text -> Optional.empty()));

  private static final Map<Class<?>, Form<?>> BY_TYPE =
      FORMS.stream().collect(Collectors.toMap(Form::type, form -> form));

  private StoredNotes() {}

  /** {@return the usual text of an entry} A plan's details show a {@link Note} in these words. */
  public static String textOf(Plan.Entry entry) {
    return requireNonNull(BY_TYPE.get(entry.getClass()), "a stored form").textOf(entry);
  }

  /** {@return the texts from which {@link #read} makes the plan's entries again} */
  public static List<String> write(Plan plan) {
    return plan.entries().stream()
        .map(entry -> {
          String text = textOf(entry);
          return read(text, plan.facts()).equals(entry)
              ? text
              : EXACT
                  + Json.canonical(
                      new Exact(entry.getClass().getSimpleName(), Json.canonical(entry)));
        })
        .toList();
  }

  /** {@return the entry of a stored note} A kind that only a later version knows is a remark. */
  static Plan.Entry read(String note, List<Fact> facts) {
    Optional<? extends PlanEntry> known =
        note.startsWith(EXACT)
            ? parse(note.substring(EXACT.length()), Exact.class).flatMap(StoredNotes::readExact)
            : FORMS.stream()
                .filter(form -> note.startsWith(form.begin()))
                .<PlanEntry>flatMap(
                    form -> form.read().apply(note.substring(form.begin().length())).stream())
                .findFirst()
                .or(() -> readReason(note, facts));
    return known.isPresent() ? known.get() : new Remark(note);
  }

  private static Optional<PlanEntry> readExact(Exact stored) {
    return FORMS.stream()
        .filter(form -> form.type().getSimpleName().equals(stored.kind()))
        .<PlanEntry>flatMap(form -> parse(stored.json(), form.type()).stream())
        .findFirst();
  }

  private static Optional<PlanEntry> readReason(String note, List<Fact> facts) {
    return facts.stream()
        .filter(fact -> fact.name().equals(FactNames.TESTIMONY))
        .map(Fact::value)
        .filter(said -> note.startsWith(said + " (") && note.endsWith(")"))
        .findFirst()
        .map(said -> new WitnessReason(said, note.substring(said.length() + 2, note.length() - 1)));
  }

  private static Input input(String step, String approved) {
    return approved.startsWith(Input.DESCRIPTION)
        ? new Input(step, approved.substring(Input.DESCRIPTION.length()), true)
        : new Input(step, approved, false);
  }

  private static <T extends PlanEntry> Form<T> mark(String text, Class<T> type, T entry) {
    return new Form<>(
        type, text, any -> "", rest -> Optional.of(entry).filter(any -> rest.isEmpty()));
  }

  private static <T extends PlanEntry> Form<T> one(
      String begin, Class<T> type, Function<T, String> value, Function<String, T> make) {
    return new Form<>(type, begin, value, rest -> Optional.of(make.apply(rest)));
  }

  private static <T extends PlanEntry> Form<T> two(
      String begin,
      String between,
      Class<T> type,
      Function<T, String> key,
      Function<T, String> value,
      BiFunction<String, String, T> make) {
    return new Form<>(
        type,
        begin,
        entry -> key.apply(entry) + between + value.apply(entry),
        rest ->
            Optional.of(rest.split(Pattern.quote(between), 2))
                .filter(pair -> pair.length == 2)
                .map(pair -> make.apply(pair[0], pair[1])));
  }

  private static <T extends PlanEntry> Form<T> json(String begin, Class<T> type) {
    return new Form<>(type, begin, Json::write, rest -> parse(rest, type));
  }

  private static <T> Optional<T> parse(String json, Class<T> type) {
    try {
      return Optional.of(Json.read(json, type));
    } catch (IllegalArgumentException noteOfACaller) {
      return Optional.empty();
    }
  }
}
