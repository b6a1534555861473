package io.clusterrecovery.backup.internal.setup;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parts that the site's own installer must provide on a first master under systemd: pure
 * functions of the backup and of what was seen.
 *
 * @param old the master whose place the host takes
 * @param files its files in the backup
 * @param lacking the files that it used, and that the backup does not hold
 * @param etcdUnit the unit that runs etcd
 * @param hasTool whether the site gives an etcdutl
 */
record SystemdHostRules(
    Manifest.Host old,
    List<MasterFile> files,
    List<String> lacking,
    String etcdUnit,
    String etcdVersion,
    boolean hasTool) {
  /** Something that a backup does not hold, with the kind of question that finds it. */
  record Need(String kind, String value) {}

  /** {@return programs, lacking files, the units of packages, users and groups} */
  List<Need> needs() {
    List<String> owners =
        Stream.of(
                files.stream().map(MasterFile::owner),
                old.layout().folders().stream().map(Manifest.Folder::owner),
                Stream.of(old.dataOwner()))
            .flatMap(some -> some)
            .filter(owner -> !owner.isEmpty())
            .toList();
    return Stream.of(
            old.units().stream()
                .filter(unit -> !holds(unit.program()))
                .map(unit -> new Need("program", unit.program())),
            lacking.stream().map(path -> new Need("file", path)),
            old.units().stream()
                .filter(unit -> !holds(unit.file()))
                .map(unit -> new Need("unit", unit.name())),
            Stream.concat(
                    old.units().stream().map(Manifest.Unit::user),
                    owners.stream().map(owner -> owner.substring(0, owner.indexOf(':'))))
                .map(user -> new Need("user", user)),
            owners.stream()
                .map(owner -> new Need("group", owner.substring(owner.indexOf(':') + 1))))
        .flatMap(some -> some)
        .filter(need -> !need.value().isEmpty() && !need.value().equals("root"))
        .distinct()
        .toList();
  }

  private boolean holds(String path) {
    return files.stream().anyMatch(file -> file.path().equals(path));
  }

  /** {@return needs in words, such as "the user etcd; the programs /a, /b"} */
  static String words(List<Need> needs) {
    return needs.stream()
        .collect(
            Collectors.groupingBy(
                Need::kind,
                LinkedHashMap::new,
                Collectors.mapping(Need::value, Collectors.toList())))
        .entrySet()
        .stream()
        .map(kind ->
            "the %s%s %s"
                .formatted(
                    kind.getKey(),
                    kind.getValue().size() > 1 ? "s" : "",
                    String.join(", ", kind.getValue())))
        .collect(Collectors.joining("; "));
  }

  /** {@return the questions for {@code look.sh}} */
  Stream<String> questions() {
    return Stream.concat(
        needs().stream().map(need -> need.kind() + ":" + need.value()),
        Stream.of(
            "program:etcdutl",
            "program:etcdctl",
            "active:" + etcdUnit,
            "version:" + etcdProgram()));
  }

  List<Refusal> refusals(Master master, EmptyHostFacts look) {
    List<Refusal> refusals = new ArrayList<>();
    if (look.hasData() || look.has("active", etcdUnit)) {
      refusals.add(
          EmptyHostFacts.notEmpty(
              master,
              look.hasData() ? look.all("data").get(0) : "a running unit " + etcdUnit,
              "stop and disable the unit %s, and move %s/member aside"
                  .formatted(etcdUnit, old.dataDirectory())));
    }
    List<Need> missing =
        new ArrayList<>(
            needs().stream().filter(need -> !look.has(need.kind(), need.value())).toList());

    // etcd 3.6 has moved the restore from etcdctl to etcdutl (etcd's CHANGELOG-3.6).
    boolean byEtcdctl =
        look.has("program", "etcdctl")
            && EmptyHostFacts.ahead(etcdVersion, "3.6.0").filter(by -> by < 0).isPresent();
    if (!hasTool && !look.has("program", "etcdutl") && !byEtcdctl) {
      missing.add(new Need("program", "etcdutl"));
    }
    if (!missing.isEmpty()) {
      refusals.add(
          new Refusal(
              Code.TOOL_MISSING,
              "%s lacks %s.".formatted(master.name(), words(missing)),
              "Let your installer provide that, with etcd %s, and without starting etcd. Then plan again."
                  .formatted(etcdVersion)));
    }
    if (EmptyHostFacts.ahead(look.version(etcdProgram()), etcdVersion)
        .filter(by -> by != 0)
        .isPresent()) {
      refusals.add(
          new Refusal(
              Code.BACKUP_UNFIT,
              "The backup is of etcd %s, but %s has another release: %s."
                  .formatted(etcdVersion, master.name(), look.version(etcdProgram())),
              "Install etcd %s on all new masters. Upgrade after the recovery."
                  .formatted(etcdVersion)));
    }
    return refusals;
  }

  /** A shell or a wrapper in the unit is not asked for its version. */
  private String etcdProgram() {
    return old.units().stream()
        .filter(unit -> unit.name().equals(etcdUnit))
        .map(Manifest.Unit::program)
        .filter(path -> path.endsWith("/etcd"))
        .findFirst()
        .orElse("etcd");
  }

  @Override
  public String toString() {
    return "needs of " + old.name();
  }
}
