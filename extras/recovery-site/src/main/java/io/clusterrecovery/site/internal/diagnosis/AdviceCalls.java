package io.clusterrecovery.site.internal.diagnosis;

import io.clusterrecovery.Master;
import io.clusterrecovery.Printable;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.internal.ranking.EtcdDiagnosis;
import io.clusterrecovery.etcd.internal.ranking.Prescription;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.site.internal.remedy.Abandonment;
import io.clusterrecovery.site.internal.shared.BackupFinder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes a diagnosis' remedies as the Java that a person types at the prompt. */
public record AdviceCalls(AdviceRemedies remedies, EtcdDiagnosis found) {

  private static final String CLUSTER = "cluster.description()";
  private static final String ANY_MASTER = "new Master(NAME, ADDRESS)";

  /** {@return the lines up to the plan; empty for advice that is carried out on a host} */
  public Optional<List<String>> linesOf(Prescription way) {
    Advice advice = way.advice();
    Optional<Abandonment.Ending> ending = Abandonment.Ending.of(advice);
    if (ending.isPresent()) {
      return Optional.of(
          List.of(
              "  var step = cluster.%s(new RunId(%s))"
                  .formatted(ending.get().method, quote(way.run().orElseThrow())),
              "  var plan = step.plan()",
              "Read the plan, then call step.run(plan)."));
    }
    List<String> calls =
        switch (advice.action()) {
          case RENEW ->
              List.of(
                  "Remedy.renewing(%s%s)"
                      .formatted(
                          CLUSTER, advice.hosts().isEmpty() ? "" : ", " + quote(advice.hosts())));
          case DISCARD -> List.of(discard(way));
          case ADD, REPLACE, REMOVE -> change(way);
          case RESTORE_OWN_DATA -> restore(advice, survivorsData("fromOwnData()", advice));
          case RESTORE_DATABASE_COPY ->
              restore(advice, survivorsData("fromDatabaseCopy()", advice));
          case RESTORE_SNAPSHOT -> restore(advice, snapshot(advice));
          case CURE, START, WAIT, SWITCH_ON, RESUME, ABANDON, ROLL_BACK, RELEASE_CONTROLLERS ->
              List.of();
        };
    // A dot at the end of a line makes JShell read on.
    return calls.isEmpty()
        ? Optional.empty()
        : Optional.of(
            List.of(
                "  var book = " + String.join(".\n    ", calls) + ".",
                "    runbook(Path.of(\"journal-\" + System.currentTimeMillis())).build()",
                "  var plan = book.plan()",
                "Read the plan, then call book.run(plan)."));
  }

  private String discard(Prescription way) {
    return "Remedy.discarding(%s, List.of(%s),\n    Optional.%s, Optional.%s)"
        .formatted(
            CLUSTER,
            quote(way.advice().hosts()),
            way.kept().map(name -> "of(%s)".formatted(quote(name))).orElse("empty()"),
            remedies
                .snapshot()
                .map(file -> "of(Path.of(%s))".formatted(quote(file.toString())))
                .orElse("empty()"));
  }

  private List<String> change(Prescription way) {
    Advice advice = way.advice();
    List<String> calls = new ArrayList<>(List.of("MasterChange.of(%s)".formatted(CLUSTER)));
    AdviceRemedies.kept(way, found)
        .ifPresent(name -> calls.add("keepClusterOf(%s)".formatted(quote(name))));
    advice.lost().forEach(name -> calls.add("remove(%s)".formatted(quote(name))));
    for (String name : advice.hosts()) {
      Optional<String> fresh =
          advice.needs() == Advice.Need.HOST
              ? Optional.of(ANY_MASTER)
              : Optional.of(name).filter(advice.reinstalled()::contains).map(this::master);
      calls.add(
          switch (advice.action()) {
            case ADD -> "add(%s)".formatted(fresh.orElse(quote(name)));
            case REPLACE ->
                "replace(%s%s)".formatted(quote(name), fresh.map(", "::concat).orElse(""));
            default -> "remove(%s)".formatted(quote(name));
          });
    }
    calls.add("build()");
    return calls;
  }

  private List<String> restore(Advice advice, List<String> source) {
    List<String> calls = new ArrayList<>(source);
    advice.hosts().stream()
        .limit(1)
        .forEach(name -> calls.add("survivor(%s)".formatted(quote(name))));
    if (!AdviceRemedies.gone(advice).isEmpty()) {
      calls.add("lost(%s)".formatted(quote(AdviceRemedies.gone(advice))));
    }
    if (!advice.former().isEmpty()) {
      calls.add(restoring("lost(%s)".formatted(quote(advice.former()))));
    }
    remedies.joining(advice).forEach(name -> calls.add("masters(%s)".formatted(master(name))));
    if (advice.hosts().isEmpty()) {
      advice.lost().forEach(any -> calls.add("masters(%s)".formatted(ANY_MASTER)));
    }
    calls.add("build()");
    return calls;
  }

  private List<String> survivorsData(String call, Advice advice) {
    List<String> calls = new ArrayList<>(source(call));
    if (remedies.accepted(advice, found).newName()) {
      calls.add(Setting.NEW_PEER_URL.toString());
    }
    return calls;
  }

  private List<String> snapshot(Advice advice) {
    List<String> calls =
        new ArrayList<>(
            remedies
                .fileFor(advice)
                .map(file -> snapshotAt(quote(file.toString())))
                .or(() -> remedies.backup().map(this::backup))
                .orElse(snapshotAt("FILE")));
    AdviceRemedies.Accepted accepted = remedies.accepted(advice, found);
    accepted
        .days()
        .ifPresent(days ->
            calls.add(restoring(Setting.SNAPSHOT_AGE.with("Duration.ofDays(%s)".formatted(days)))));
    if (accepted.memberList()) {
      calls.add(restoring(Setting.MEMBERS_OF_SNAPSHOT.toString()));
    }
    if (accepted.withoutChecksum()) {
      calls.add(restoring(Setting.WITHOUT_CHECKSUM.toString()));
    }
    if (accepted.newName()) {
      calls.add(Setting.NEW_PEER_URL.toString());
    }
    return calls;
  }

  private List<String> backup(BackupFinder.Found newest) {
    return List.of(
        "ClusterBackups.of(%s)".formatted(CLUSTER),
        "opener(%s)".formatted(quote(newest.name())),
        "key(AgeKey.read(Path.of(FILE))).open()",
        "restoring(ClusterRestore.of(%s))".formatted(CLUSTER));
  }

  private static List<String> snapshotAt(String path) {
    return List.of(
        "ClusterRestore.of(%s)".formatted(CLUSTER), "fromSnapshot(Path.of(%s))".formatted(path));
  }

  private List<String> source(String call) {
    return List.of("ClusterRestore.of(%s)".formatted(CLUSTER), restoring(call));
  }

  private static String restoring(String call) {
    return "restoring(etcd -> etcd.%s)".formatted(call);
  }

  private String master(String name) {
    Master master = remedies.master(name);
    return remedies.undescribed().contains(master)
            || remedies.cluster().outdatedWarning().isPresent()
        ? "new Master(%s, %s)".formatted(quote(name), quote(master.address()))
        : "%s.host(%s).master()".formatted(CLUSTER, quote(name));
  }

  private static String quote(List<String> texts) {
    return texts.stream().map(AdviceCalls::quote).collect(Collectors.joining(", "));
  }

  private static String quote(String text) {
    return '"' + Printable.line(text.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
  }
}
