package io.clusterrecovery.etcd.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberViewsTest {
  /** A view has the members, the leader and the revision. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ab a 7, ab a 9  | ab a 9, ab a 12    | ''
          ab a 7, ab b 7  | ab b 7, ab b 7     | ''
          ab a 7, abc a 7 | abc a 7, abc a 7   | ''
          ab a 7, ab b 7  | ab a 7, ab b 7     | leaders. m0: a; m1: b.
          ab a 7, abc a 7 | ab a 7, abc a 7    | member lists. m0: ab; m1: abc.
          ab a 7, ab a 90 | ab a 8, ab a 91    | data. m0: revision 8; m1: revision 91.
          """)
  void judge_twoLooks_countsOnlyADifferenceThatTimeDoesNotExplain(
      String first, String second, String expected) {
    assertThat(
            MemberViews.judge(views(first), views(second))
                .map(cause -> cause.evidence().replaceFirst(".* different ", ""))
                .orElse(""))
        .isEqualTo(expected);
  }

  private static List<MemberViews.View> views(String text) {
    List<MemberViews.View> views = new ArrayList<>();
    for (String view : text.split(", ", -1)) {
      String[] words = view.split(" ", -1);
      views.add(
          new MemberViews.View("m" + views.size(), words[0], words[1], Long.parseLong(words[2])));
    }
    return views;
  }
}
