package io.clusterrecovery.site.internal.diagnosis;

import io.clusterrecovery.Master;
import io.clusterrecovery.Printable;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.internal.ranking.EtcdDiagnosis;
import io.clusterrecovery.etcd.internal.ranking.Prescription;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.site.internal.remedy.Abandonment;
import io.clusterrecovery.site.internal.shared.BackupFinder;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes a diagnosis' remedies as the Java that a person types at the prompt.
 *
 * @param fresh the new masters that the person has named
 */
public record AdviceCalls(AdviceRemedies remedies, EtcdDiagnosis found, List<Master> fresh) {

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
          case FREE_SPACE -> List.of("Remedy.freeingSpace(%s)".formatted(CLUSTER));
          case DISCARD -> List.of(discard(way));
          case ADD, REPLACE, REMOVE -> change(way);
          case RESTORE_OWN_DATA -> restore(advice, survivorsData("fromOwnData()", advice));
          case RESTORE_DATABASE_COPY ->
              restore(advice, survivorsData("fromDatabaseCopy()", advice));
          case RESTORE_SNAPSHOT ->
              restore(
                  advice,
                  takesFreshSnapshot(advice)
                      ? List.of("ClusterRestore.of(%s)".formatted(CLUSTER))
                      : snapshot(advice));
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
    Iterator<String> next = newMasters();
    for (String name : advice.hosts()) {
      Optional<String> successor =
          advice.needs() == Advice.Need.HOST
              ? Optional.of(next.next())
              : Optional.of(name).filter(advice.reinstalled()::contains).map(this::master);
      calls.add(
          switch (advice.action()) {
            case ADD -> "add(%s)".formatted(successor.orElse(quote(name)));
            case REPLACE ->
                "replace(%s%s)".formatted(quote(name), successor.map(", "::concat).orElse(""));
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
      Iterator<String> next = newMasters();
      advice.lost().forEach(any -> calls.add("masters(%s)".formatted(next.next())));
    }
    calls.add("build()");
    return calls;
  }

  /** {@return the named masters that etcd does not have yet, and then placeholders} */
  private Iterator<String> newMasters() {
    List<String> serving =
        found.members().stream()
            .filter(one -> one.etcd() == MemberHealth.Etcd.SERVING)
            .map(MemberHealth::name)
            .toList();
    return Stream.concat(
            fresh.stream()
                .filter(master -> !serving.contains(master.name()))
                .map(AdviceCalls::literal),
            Stream.generate(() -> ANY_MASTER))
        .iterator();
  }

  private static String literal(Master master) {
    return "new Master(%s, %s)".formatted(quote(master.name()), quote(master.address()));
  }

  /** A restore without a source takes a fresh snapshot there, and loses nothing. */
  private boolean takesFreshSnapshot(Advice advice) {
    return !remedies.cluster().method().restoresOwnData()
        && remedies.fileFor(advice).isEmpty()
        && remedies.backup().isEmpty()
        && found.members().stream()
            .anyMatch(one ->
                advice.hosts().contains(one.name()) && one.etcd() == MemberHealth.Etcd.RUNNING);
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
        ? literal(master)
        : "%s.host(%s).master()".formatted(CLUSTER, quote(name));
  }

  private static String quote(List<String> texts) {
    return texts.stream().map(AdviceCalls::quote).collect(Collectors.joining(", "));
  }

  private static String quote(String text) {
    return '"' + Printable.line(text.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
  }
}
