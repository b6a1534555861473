package io.clusterrecovery.etcd.internal.restore;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Hazard;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.KubernetesContents;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotEntry;
import io.clusterrecovery.etcd.internal.JsonText;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.hold.HeldDanger;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.shared.risks.ClusterState;
import io.clusterrecovery.etcd.internal.shared.risks.ObjectRef;
import io.clusterrecovery.etcd.internal.shared.risks.Resource;
import io.clusterrecovery.etcd.internal.shared.risks.Risk;
import io.clusterrecovery.etcd.internal.shared.risks.RiskRules;
import io.clusterrecovery.etcd.internal.shared.risks.StoredValue;
import io.clusterrecovery.etcd.internal.snapshot.SnapshotPatch;
import io.clusterrecovery.etcd.internal.snapshot.StandInSnapshot;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import io.clusterrecovery.internal.shared.plan.HazardEntry;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Acts on the risks of going back to a snapshot, whoever has called the restore.
 *
 * <p>Volumes get Retain in a private copy of the snapshot, which is then restored in its place. So
 * no controller ever sees their old policy, also where none can be held. Risks that only a person
 * can settle hold the controllers, or else need consent.
 *
 * <p>A rewind looks once more when it has stopped the API servers. If more is at risk by then, it
 * stops before it changes any data. Resume it at once with a new plan.
 */
final class OlderStateRisks {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String KEY = "risks-";

  private final RestoreSettings settings;
  private List<Risk> risks;
  private final Optional<NewerState> newer;
  private final boolean compared;
  private boolean answered;
  private @Nullable Snapshot copy;

  private OlderStateRisks(
      RestoreSettings settings, List<Risk> risks, Optional<NewerState> newer, boolean compared) {
    this.settings = settings;
    this.risks = risks;
    this.newer = newer;
    this.compared = compared;
  }

  static OlderStateRisks none(RestoreSettings settings) {
    return new OlderStateRisks(settings, List.of(), Optional.empty(), true);
  }

  /**
   * Compares the source with the survivor. Once an earlier attempt has moved the survivor's data
   * aside, what that attempt has found counts.
   *
   * @param answers whether the survivor's etcd answers
   */
  static OlderStateRisks find(
      RestoreSettings settings,
      RestoreSource source,
      boolean answers,
      SurvivorData own,
      RunContext run) {
    if (!(source instanceof RestoreSource.FromSnapshot from) || !mayBeKubernetes(from.snapshot())) {
      return none(settings);
    }
    ClusterState then = ClusterState.read(from.snapshot(), SnapshotEntry::value);
    NewerState newer = new NewerState(settings, from.snapshot(), then);
    Optional<ClusterState> live = answers ? newer.ask() : Optional.empty();
    Optional<ClusterState> now = live.or(() -> newer.download(own));
    Optional<List<Risk>> earlier = new JournalSeries(run, KEY).last().map(OlderStateRisks::parse);
    List<Risk> found = now.isEmpty() && earlier.isPresent() ? List.of() : RiskRules.find(then, now);
    // The survivor may have the restored data by now, beside which nothing is at risk.
    OlderStateRisks all =
        new OlderStateRisks(
            settings,
            union(earlier.orElse(List.of()), found),
            Optional.of(newer),
            now.isPresent() || earlier.isPresent());
    all.answered = live.isPresent();
    return all;
  }

  private static List<Risk> union(List<Risk> first, List<Risk> second) {
    Map<List<Object>, Risk> all = new LinkedHashMap<>();
    Stream.concat(first.stream(), second.stream())
        .forEach(risk -> all.putIfAbsent(List.of(risk.type(), risk.object()), risk));
    return List.copyOf(all.values());
  }

  /** Encrypted namespaces hide the identity. */
  private static boolean mayBeKubernetes(Snapshot snapshot) {
    KubernetesContents contents = snapshot.contents().kubernetes();
    return !StandInSnapshot.is(snapshot)
        && (contents.identity().isPresent() || !contents.encryption().isEmpty());
  }

  private static List<Risk> parse(String stored) {
    try {
      return List.of(JSON.readValue(stored, Risk[].class));
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("not the risks of a restore: " + stored, e);
    }
  }

  boolean hasAny() {
    return !risks.isEmpty();
  }

  /** {@return whether the cure of a risk takes objects from the newer state} */
  boolean needsExtraction() {
    return Stream.of(
            Risk.Type.DELETED, Risk.Type.ATTACHED, Risk.Type.MOUNTED_TWICE, Risk.Type.MACHINE)
        .anyMatch(type -> !ofType(type).isEmpty());
  }

  /** {@return whether the controllers must wait, if they can} */
  boolean needsHold() {
    return !settings.forces(Setting.RISKS_OF_OLDER_STATE)
        && risks.stream().anyMatch(risk -> risk.type().needsPerson());
  }

  /** {@return the snapshot to restore: the given one, or a copy in which volumes have Retain} */
  Snapshot protect(Snapshot given, RunContext run, Plan.Builder plan) {
    Map<String, Resource> keys =
        ofType(Risk.Type.ERASED).stream()
            .collect(
                Collectors.toMap(risk -> risk.object().key(), risk -> risk.object().resource()));
    if (copy == null && !keys.isEmpty()) {
      try {
        PrivateFolder folder = PrivateFolder.create();
        run.atEnd(folder::closeOrWarn);
        Path file = folder.file("snapshot.db");
        PrivateFolder.setOriginal(file, given.file());
        copy =
            SnapshotPatch.write(
                given,
                keys.keySet(),
                (key, value) -> StoredValue.withRetain(requireNonNull(keys.get(key)), value),
                file);
      } catch (IOException e) {
        plan.refuse(
            Code.FILE_UNWRITABLE,
            "The SDK could not protect the volumes in a copy of the snapshot in %s: %s."
                .formatted(System.getProperty("java.io.tmpdir"), FailureText.of(e)),
            "Make room there for %s MiB, or name another folder with the variable JDK_JAVA_OPTIONS=-Djava.io.tmpdir=FOLDER."
                .formatted((given.size() >> 20) + 1));
      }
    }
    return restored(given);
  }

  /** {@return the result of {@link #protect}} */
  Snapshot restored(Snapshot given) {
    return copy == null ? given : copy;
  }

  /** Adds a hazard for each risk, and one warning for each type. */
  void describe(boolean holding, Plan.Builder plan) {
    for (List<Risk> group : groups()) {
      Risk.Type type = group.getFirst().type();
      boolean averted = type.needsPerson() ? holding && needsHold() : type != Risk.Type.ACCESS;
      // Pods and machines of a living cluster come and go, and the fingerprint covers warnings.
      boolean steady = !settings.rewind() || type.kind() == Hazard.Kind.DISK_ERASED;
      String danger =
          (steady
                  ? RiskWords.danger(group)
                  : RiskWords.danger(type) + "; %s names them.".formatted(Setting.DETAILS))
              + reaction(type, averted);
      boolean named =
          settings.forces(Setting.RISKS_OF_OLDER_STATE)
              || (type == Risk.Type.ACCESS && settings.forces(Setting.AVOIDABLE_LOSS));
      plan.warn(danger);
      for (Risk risk : group) {
        plan.add(
            new HazardEntry(
                type.kind(),
                risk.object().toString(),
                danger,
                "use " + Setting.RISKS_OF_OLDER_STATE,
                named,
                averted));
      }
      if (!steady || group.size() > RiskWords.NAMED) {
        plan.note(RiskWords.all(group));
      }
    }
    if (!compared) {
      plan.note(
          "The SDK has no newer state to compare with the snapshot. Volumes that got Retain since lose it, and access that was revoked since works again.");
    }
  }

  private static String reaction(Risk.Type type, boolean averted) {
    return switch (type) {
      case ERASED -> " So the restore gives them the policy Retain.";
      case DELETED -> " Their disks are kept.";
      case ACCESS -> "";
      default -> averted ? " So the controllers wait until you release them." : "";
    };
  }

  /** {@return what the release of the controllers needs consent for} */
  List<HeldDanger> findHeld() {
    return groups().stream()
        .filter(group -> needsHold() && group.getFirst().type().needsPerson())
        .map(group ->
            new HeldDanger(
                group.getFirst().type().kind(),
                group.getFirst().object().toString(),
                RiskWords.danger(group) + " " + RiskWords.cure(group.getFirst().type())))
        .toList();
  }

  /**
   * {@return the refusal for a later risk that this restore would not cover} A living cluster goes
   * on while its snapshot is uploaded. Other later risks are added, so that the tasks name them.
   */
  List<Refusal> lookAgain() {
    if (newer.isEmpty()) {
      return List.of();
    }
    ClusterState then = newer.get().then();
    List<Risk> later;
    try {
      later =
          newer
              .get()
              .askOrThrow()
              .map(now -> RiskRules.find(then, Optional.of(now)))
              .orElse(List.of());
    } catch (EtcdCallException e) {
      // Without an answer for the plan, that has said what it could not compare.
      return answered && RiskRules.hasAnythingToDestroy(then)
          ? List.of(
              new Refusal(
                  Code.ETCD_UNREACHABLE,
                  "The SDK cannot ask etcd whether further disks or machines are at risk since the plan: %s."
                      .formatted(FailureText.of(e)),
                  "Run the rewind again. If the survivor's etcd stays silent, the new plan reads its database."))
          : List.of();
    }
    List<Risk> uncovered = later.stream().filter(this::isUncovered).toList();
    if (uncovered.isEmpty()) {
      risks = union(risks, later);
    }
    return uncovered.stream()
        .limit(1)
        .map(risk ->
            new Refusal(
                Code.PLAN_DRIFTED,
                "The cluster has changed since the plan. " + RiskWords.danger(List.of(risk)),
                "A new plan protects that too."))
        .toList();
  }

  private boolean isUncovered(Risk later) {
    return later.type() == Risk.Type.ERASED
        ? ofType(Risk.Type.ERASED).stream().noneMatch(one -> one.object().equals(later.object()))
        : later.type().needsPerson()
            && !settings.forces(Setting.RISKS_OF_OLDER_STATE)
            && !needsHold();
  }

  /** Keeps them for a later attempt. */
  void keep(RunContext run) {
    JournalSeries kept = new JournalSeries(run, KEY);
    String text = JsonText.of(JSON, risks);
    if (newer.isPresent() && !kept.last().equals(Optional.of(text))) {
      kept.add(text);
    }
  }

  /** Reads the policies back from the restored etcd. */
  void verify(RunContext run) {
    List<ObjectRef> retained = ofType(Risk.Type.ERASED).stream().map(Risk::object).toList();
    if (retained.isEmpty()) {
      return;
    }
    List<String> erasing =
        run.await(
            Wait.named("the policies of the protected volumes", settings.tuning().healthyLimit()),
            () -> findErasing(retained));
    if (!erasing.isEmpty()) {
      throw run.failure(
          Code.VERIFICATION_FAILED,
          "The restored etcd does not have the policy Retain on: %s."
              .formatted(String.join(", ", erasing)),
          "Set it at once with 'kubectl edit', before controllers erase those disks. Then run the restore again.",
          null);
    }
  }

  private Poll<List<String>> findErasing(List<ObjectRef> retained) {
    EtcdEndpoints etcd = EtcdEndpoints.of(settings.etcd());
    try (EtcdClient client = etcd.connect(etcd.first())) {
      return Poll.done(
          retained.stream()
              .map(one -> new ObjectRef(one.prefix(), one.resource(), ""))
              .distinct()
              .flatMap(folder -> NewerState.list(client, folder).stream())
              .filter(item -> item.erases() && retained.contains(item.ref()))
              .map(item -> item.ref().toString())
              .toList());
    } catch (EtcdCallException e) {
      return Poll.notYet(FailureText.of(e));
    }
  }

  /**
   * Leaves the tasks.
   *
   * @param extractAdvice tells how to get the lost objects back, if that can be done
   * @param releaseFollows whether the next step is the release, which tells the dangers itself
   */
  void leaveTasks(
      boolean holding, Optional<String> extractAdvice, boolean releaseFollows, RunContext run) {
    List<HeldDanger> held = holding ? findHeld() : List.of();
    if (!held.isEmpty() && releaseFollows) {
      run.remainsFor(TaskSubject.HELD_CONTROLLERS.name(), extractAdvice.stream().toList());
    } else if (!held.isEmpty()) {
      run.remainsFor(
          TaskSubject.HELD_CONTROLLERS.name(),
          Stream.of(
                  held.stream().map(HeldDanger::words),
                  extractAdvice.stream(),
                  Stream.of(
                      "The controllers wait, and other hosts do not reach the API. When you have settled the above, end that with %s."
                          .formatted(Setting.RELEASE_CONTROLLERS)))
              .flatMap(some -> some)
              .toList());
    }
    groups().stream()
        .filter(group -> held.isEmpty() || !group.getFirst().type().needsPerson())
        .forEach(group -> run.remains(RiskWords.task(group)));
  }

  private List<Risk> ofType(Risk.Type type) {
    return risks.stream().filter(risk -> risk.type() == type).toList();
  }

  private List<List<Risk>> groups() {
    return Stream.of(Risk.Type.values()).map(this::ofType).filter(some -> !some.isEmpty()).toList();
  }
}
