package io.clusterrecovery.site.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Link;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.internal.ranking.EtcdDiagnosis;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import io.clusterrecovery.internal.screen.Presenter;
import io.clusterrecovery.site.Ranked;
import io.clusterrecovery.site.internal.nodes.KubernetesCauses;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DiagnosisTextTest {
  @Test
  void text_emptyCluster_hasTheCauseFirstAndOneLineForItsConsequences() {
    DiagnosisText screen = screen(Situation.EMPTY_CLUSTER, false);

    assertThat(screen.text())
        .startsWith(
            "Headline.\nSummary.\n\na, b: No disk.\nAlso affected: API server, scheduler.\n\n")
        .doesNotContain("crashes")
        .endsWith("For all errors, use details().");
    assertThat(screen.details()).contains("end-of-c-SCHEDULER").doesNotContain("For all errors");
  }

  @Test
  void text_manyFaults_fitsAndNamesEach() {
    String text = screen(Situation.HEALTHY, false).text();

    assertThat(text.lines()).hasSizeLessThanOrEqualTo(30);
    assertThat(text)
        .contains("end-of-a-API_SERVER", "c: SCHEDULER crashes. ...", "Mend it.", "A stranger.")
        .doesNotContain("A note.")
        .endsWith("For all errors and a note, use details().");
    assertThat(screen(Situation.HEALTHY, false).details()).contains("A note.");
  }

  @Test
  void asAlternative_secondRestore_saysOrAndRepeatsNothing() {
    assertThat(
            DiagnosisText.asAlternative(
                "Keep b off. Then restore the snapshot. This loses much.",
                "Keep b off. Then restore a copy. This loses little."))
        .isEqualTo("Or restore the snapshot. This loses much.");
  }

  @Test
  void text_partsFailByAKnownCause_haveOneLine() {
    DiagnosisText screen = screen(Situation.HEALTHY, true);

    assertThat(screen.text())
        .contains("No disk.\nAlso affected: API server, scheduler.\n")
        .doesNotContain("word");
    assertThat(screen.details()).contains("end-of-c-SCHEDULER").doesNotContain("Also affected");
  }

  @Test
  void text_oneFailureOnEachHost_isToldOnce() {
    List<Cause> causes =
        Stream.of("m0", "m1", "m2")
            .map(host ->
                new Cause(
                    Cause.Kind.NO_ACCESS,
                    host,
                    "No tunnel from %s to https://%<s.test:2379.".formatted(host),
                    "Allow it.",
                    List.of()))
            .toList();
    DiagnosisText screen =
        new DiagnosisText(
            "Headline.",
            Ranked.diagnosis(
                Ranked.findings(Situation.UNKNOWN)
                    .and(KubernetesCauses.find(Rank.FIRST_CURE, causes))),
            List.of(),
            new LinkSummary(List.of()),
            List.of(),
            _ -> false,
            List.of(),
            advice -> List.of(),
            Presenter.of(Presenter.JAVA));

    assertThat(screen.text())
        .containsOnlyOnce("No tunnel")
        .containsOnlyOnce("Allow it.")
        .contains("Likewise on m1, m2.");
    assertThat(screen.details()).contains("m2.test");
  }

  private static DiagnosisText screen(Situation etcd, boolean explained) {
    List<Link> links = new ArrayList<>();
    for (String host : List.of("a", "b", "c")) {
      for (Link.Part part : List.of(Link.Part.API_SERVER, Link.Part.SCHEDULER)) {
        links.add(
            Link.of(
                host,
                part,
                Link.State.CRASHING,
                part + " crashes.",
                "word ".repeat(80) + "end-of-" + host + "-" + part));
      }
    }
    List<Cause> consequences =
        links.stream()
            .filter(link -> explained)
            .map(link ->
                new Cause(
                    Cause.Kind.BROKEN_LINK,
                    link.host(),
                    String.join(" ", link.evidence()),
                    "",
                    List.of()))
            .toList();
    EtcdDiagnosis found =
        Ranked.diagnosis(
            Ranked.findings(etcd)
                .and(
                    KubernetesCauses.find(
                        Rank.CURE,
                        Stream.of("a", "b")
                            .map(host ->
                                new Cause(
                                    Cause.Kind.NOT_MOUNTED,
                                    host,
                                    "No disk.",
                                    "Mend it.",
                                    List.of()))
                            .toList())));
    return new DiagnosisText(
        "Headline.",
        found,
        consequences,
        new LinkSummary(links),
        List.of("A note.", "A stranger."),
        "A stranger."::equals,
        List.of(),
        advice -> List.of(),
        Presenter.of(Presenter.JAVA));
  }
}
