package io.clusterrecovery.testkit.queue;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A test class that waits for its turn.
 *
 * @param source its text
 * @param tags those of the class as a whole
 * @param testTags those that any of its tests has
 */
record LabClass(
    BuiltModule module, String name, String source, Set<String> tags, Set<String> testTags) {
  static final String LONG = "long";
  static final String RELEASED = "released";
  static final String REST = "rest";
  static final String SIMULATION = "simulation";

  private static final Pattern EXTENSION = Pattern.compile("(?m)^@ExtendWith\\((\\w+)\\.class\\)$");

  private static final Pattern LAB =
      Pattern.compile("OneHost|EtcdLab|SystemdSurvivor|Lab\\.builder");
  private static final Pattern OTHER_HOSTS =
      Pattern.compile("KubeadmSurvivor|byKubeadm|[oO]penShift4\\w*(Survivor|\\()|\\.hostSystem\\(");

  String simpleName() {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  /** Whether the class as a whole has that tag. */
  boolean isTagged(String tag) {
    return tags.contains(tag);
  }

  boolean hasTestTagged(String tag) {
    return testTags.contains(tag);
  }

  boolean needsLab() {
    return name.endsWith("IT") && !isTagged(SIMULATION) && !isTagged(REST);
  }

  /** Whether {@code bin/test} runs it with few rounds, in a JVM with others of its module. */
  boolean isUnitTest() {
    return !needsLab() && !isTagged(RELEASED) && !isTagged(LONG);
  }

  boolean isQuick() {
    return isUnitTest()
        && !module.isTool()
        && !isTagged(REST)
        && !isTagged(SIMULATION)
        && !hasTestTagged(RELEASED);
  }

  /** Whether it tests SSH, or etcd under systemd, on hosts of the lab's default system. */
  boolean testsHosts() {
    return needsLab()
        && Set.of("recovery-ssh", "recovery-etcd").contains(module.name())
        && LAB.matcher(source).find()
        && !OTHER_HOSTS.matcher(source).find();
  }

  /** The extension that gives it a lab. Classes with the same one run in one JVM, and share it. */
  Optional<String> sharedLab() {
    Matcher extension = EXTENSION.matcher(source);
    return needsLab() && extension.find() ? Optional.of(extension.group(1)) : Optional.empty();
  }
}
