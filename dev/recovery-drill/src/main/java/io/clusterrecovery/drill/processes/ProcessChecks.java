package io.clusterrecovery.drill.processes;

import io.clusterrecovery.drill.Check;
import io.clusterrecovery.drill.TargetHealth;
import io.clusterrecovery.testkit.AwsSimulator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Looks at what the recovery has left, by {@code etcdctl} and by plain requests to AWS. */
final class ProcessChecks {
  private static final int[] MEMBERS = {0, 3, 4};

  private final ProcessMasters masters;
  private final AwsSimulator aws;

  ProcessChecks(ProcessMasters masters, AwsSimulator aws) {
    this.masters = masters;
    this.aws = aws;
  }

  List<Check> all() {
    return List.of(
        Check.of("members-3-started", this::members),
        Check.of("objects-there", () -> count("objects-there", "order-", ProcessObjects.EARLY)),
        Check.of("after-snapshot-absent", () -> count("after-snapshot-absent", "late-", 0)),
        Check.of("targets", this::targets));
  }

  private Check members() {
    Set<String> voters = new TreeSet<>();
    for (String line : masters.etcdctl(0).run("member", "list").lines().toList()) {
      String[] fields = line.split(", ", -1);
      boolean votes = fields[1].equals("started") && fields[fields.length - 1].equals("false");
      voters.add(fields[2] + (votes ? "" : ", no voter"));
    }
    return Check.equal("members-3-started", Set.of("master-0", "master-3", "master-4"), voters);
  }

  /** Each member is asked by itself. */
  private Check count(String id, String name, int wanted) {
    for (int member : MEMBERS) {
      String keys =
          masters
              .etcdctl(member)
              .run("get", ProcessObjects.FOLDER + name, "--prefix", "--keys-only");
      long found = keys.lines().filter(line -> !line.isBlank()).count();
      if (found != wanted) {
        return new Check(
            id,
            false,
            "%s has %d, wanted %d".formatted(masters.host(member).name(), found, wanted));
      }
    }
    return new Check(id, true, wanted + " on each of 3 members");
  }

  private Check targets() {
    Set<String> wanted = new TreeSet<>();
    for (int member : MEMBERS) {
      wanted.add(masters.address(member));
    }
    return Check.equal(
        "targets", wanted, TargetHealth.healthy(aws.uri(), aws.internalTargetGroup()));
  }
}
