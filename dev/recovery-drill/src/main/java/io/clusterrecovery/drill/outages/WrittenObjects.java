package io.clusterrecovery.drill.outages;

import io.clusterrecovery.drill.Check;
import io.clusterrecovery.drill.DrillObjects;
import io.clusterrecovery.drill.LabApi;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Objects that a drill has written before the loss, with their digests. */
record WrittenObjects(OutageLab lab, int objects, Map<String, String> digests) {
  static WrittenObjects write(OutageLab lab, int objects) throws IOException {
    DrillObjects writer = new DrillObjects(LabApi.client(lab.lab().kubeconfig()));
    writer.makeNamespace();
    writer.write("early", objects);
    return new WrittenObjects(lab, objects, DrillObjects.digests(lab.etcdctl("master-0"), "early"));
  }

  /** {@return whether these masters are Ready, are the voters, and each have the objects} */
  List<Check> check(List<String> names) {
    List<Check> checks = new ArrayList<>();
    for (String name : names) {
      checks.add(
          Check.of(
              "members",
              () ->
                  Check.equal(
                      "members: " + name, names, OutageDrill.voters(lab, lab.etcdctl(name)))));
      checks.add(
          Check.of(
              "objects",
              () ->
                  new Check(
                      "objects: " + name,
                      digests.size() == objects
                          && digests.equals(DrillObjects.digests(lab.etcdctl(name), "early")),
                      "the digests of %s objects were compared".formatted(objects))));
    }
    checks.add(
        Check.of(
            "nodes",
            () ->
                new Check(
                    "nodes",
                    true,
                    lab.kubectl(
                                names.get(0),
                                Stream.concat(
                                        Stream.of("wait", "--for=condition=Ready", "--timeout=2m"),
                                        names.stream().map(name -> "node/" + name))
                                    .toArray(String[]::new))
                            .lines()
                            .count()
                        + " masters are Ready")));
    return checks;
  }
}
