package io.clusterrecovery.drill.outages;

import io.clusterrecovery.drill.DrillObjects;
import io.clusterrecovery.drill.LabApi;
import io.clusterrecovery.internal.shared.text.Quoting;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A rewind loses objects, and the command that it prints brings them back while the controllers
 * wait.
 */
final class LostObjects {

  private static final int COUNT = 50;
  private static final String MASTER = "master-0";

  private LostObjects() {}

  static void write(OutageLab lab) {
    DrillObjects objects =
        new DrillObjects(LabApi.client(lab.lab().kubeconfig(lab.lab().host(MASTER))));
    objects.makeNamespace();
    objects.write("late", COUNT);
  }

  static void rewindAndExtract(OutageLab lab) {
    List<String> written = read(lab);
    // This "yes" accepts the plan. The question for the release gets no answer.
    String held =
        lab.type(
                "echo yes | recover rewind %s --snapshot %s --ssh-config %s"
                    .formatted(MASTER, OutageLab.SNAPSHOT, lab.lab().sshConfig()))
            .screen();
    find(held, "less with ('recover extract')");
    lab.on("! pgrep -x kube-controller", 0);
    if (written.size() != COUNT || !read(lab).isEmpty()) {
      throw new IllegalStateException("the rewind has not lost the %s objects".formatted(COUNT));
    }

    OutageLab.Typed extracted = lab.type(find(held, "(?m)^ +(recover extract .*)"));
    follow(lab, extracted);
    lab.recover(find(held, "recover (resume [-\\w]+)"));
    // The check of tasks knows a rewind only by its first command.
    lab.takeTasks();
    if (!read(lab).equals(written)) {
      throw new IllegalStateException("the %s objects are not back as they were".formatted(COUNT));
    }
  }

  /**
   * Types the commands that {@code recover extract} has printed. It and each of them must end with
   * 0.
   */
  static void follow(OutageLab lab, OutageLab.Typed extracted) {
    OutageLab.require(extracted);
    find(extracted.screen(), "(?m)((?:^  kubectl .*\\n?)+)")
        .lines()
        .forEach(command ->
            OutageLab.require(
                lab.type(
                    "KUBECONFIG=%s PATH=%s:$PATH sh -c %s"
                        .formatted(
                            lab.lab().kubeconfig(lab.lab().host(MASTER)),
                            lab.lab().bin(),
                            Quoting.quoted(command.strip())))));
  }

  private static List<String> read(OutageLab lab) {
    return lab.kubectl(
            MASTER, "get", "configmaps", "-A", "-o=custom-columns=:.metadata.name,:.data.content")
        .lines()
        .filter(line -> line.startsWith("late-"))
        .map(line -> line.replaceAll(" +", " "))
        .toList();
  }

  static String find(String screen, String pattern) {
    return Pattern.compile(pattern)
        .matcher(screen)
        .results()
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("the screen lacks " + pattern))
        .group(1);
  }
}
