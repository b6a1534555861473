package io.clusterrecovery.site.internal.scope;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.Insides;
import io.clusterrecovery.site.internal.cluster.Hint;
import io.clusterrecovery.site.internal.cluster.Visit;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The file has a, b and c at 192.0.2.1 to 3, and pins the UID "ours". A member is its name and the
 * end of its address. That is its id too, as with founders that have the default token. A host is
 * its member, its cluster's id, and its list; then {@code -ID} for a removed member, {@code <ID}
 * for a superseded one, and {@code =UID}. A hint that refuses a restore ends with "!".
 */
class ScopeRulesTest {
  @TempDir Path folder;

  private final Map<EtcdMember, String> addresses = new HashMap<>();

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "two were replaced, a1 P a1 x4 y5 -b2 -c3; x4 P a1 x4 y5, '', a1 x4, ''",
    "the backup confirms that, a1 P a1 x4 y5 -b2 -c3, a1 b2 c3, a1, ''",
    "restored and grown, a1 Q a1 x4 y5 <b2; x4 Q a1 x4 y5, a1 b2 c3, a1 x4, ''",
    "a lost master is back, a1 Q a1 x4 y5 <b2; b2 P a1 b2 c3, '', a1 b2, ''",
    "a mistyped address, a1 P a1 b2 c7; c7 P a1 b2 c7, '', a1 c7, ''",
    "other names for all, u1 P u1 v2 w3, '', u1, ''",
    "a listed successor, a1 P a1 b2 x3; x3 P a1 b2 x3, '', a1 x3, ''",
    "the last right master is off, x1 P x1 b2 y5 -a1; y5 P x1 b2 y5, x1 b2 y5, x1 y5, ''",
    "no master is right, x1 P x1 y5 z6 -a1, a1 b2 c3, '', x1!",
    "a master has founded anew, a1 P a1 x4 y5 -b2; c3 Q c3 =new, '', a1 c3, ''",
    "a reused address, a1 P a1 b2 c3; u3 Q u3 v4; v4 Q u3 v4, '', a1, u3",
    "a reused address alone, a1 P a1 b2 c3; u3 Q u3, '', a1, u3",
    "a reused name and id, a1 P a1 b2 c3; c3 Q a4 b5 c3, '', a1, c3",
    "a namesake with a past, a1 P a1 b2 c3; c3 Q c3 v4 w5 -z9, '', a1, c3!",
    "both were restored, a1 P a1 b2 c3 <z9; c3 Q c3 v4 w5 <y8, '', a1, c3!",
    "two reused names, a1 P a1 b2 c3; c3 Q b2 c3 w5, '', a1, c3!",
    "all names are reused, c3 Q a4 b5 c3, '', '', c3!",
    "a namesake alone, c3 Q c3 v4 w5, '', '', c3!",
    "the backup speaks against it, c3 Q c3 v4 w5 -z9, a1 b2 c3, '', c3!",
    "another UID, c3 Q c3 v4 w5 -z9 =theirs, '', '', c3",
    "a copy with our UID, u3 Q u3 v4 <a1 =ours, a1 b2 c3, '', u3!",
    "a damaged successor, x1 P, a1 b2 c3, '', x1",
    "only the backup lists it, x4 P a1 x4 y5, a1 x4 y5, '', x4!",
    "the named host has left, a1 P a1 x4 y5 -b2; x4 P x4 y5 z6 -a1, '', a1, x4!",
    "a listed address is reused, a1 P a1 b2 x4; x4 Q x4 v6, '', a1, x4",
    "a copied disk, a1 P a4 b5 c6; b5 P a4 b5 c6, '', a1, b5!"
  })
  void findOwn_table(String title, String hosts, String backup, String inScope, String hints)
      throws IOException {
    assertScope(hosts, backup, SnapshotHosts.Content.NONE, inScope, hints);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "its hosts are on, a1 P; x4 P x4 y5; y5 P x4 y5, x4 y5, '', x4! y5!",
    "the old master of that name, a1 P; a4 P a4, a4, '', a4!",
    "restored there since, a1 P; u4 Q u4 <x4, x4, '', u4!",
    "restored there by hand, a1 P; u4 Q u4 =ours, x4, ours, u4!",
    "a stranger, a1 P; u4 Q u4, x4, '', u4",
    "a stranger with the same id, a1 P; x4 P x4 =theirs, x4, ours, x4",
    "a wiped host, a1 P; x4 P, x4, '', x4"
  })
  void findHints_membersOfTheSnapshot(
      String title, String hosts, String members, String uid, String hints) throws IOException {
    SnapshotHosts.Content snapshot =
        new SnapshotHosts.Content(
            members(List.of(members.split(" ", -1))),
            Optional.of(uid).filter(any -> !uid.isEmpty()));

    assertScope(hosts, "", snapshot, "a1", hints);
  }

  private void assertScope(
      String hosts, String backup, SnapshotHosts.Content snapshot, String inScope, String hints)
      throws IOException {
    String site =
        "platform: kubeadm\nmasters: {a: 192.0.2.1, b: 192.0.2.2, c: 192.0.2.3}\nbackup: {clusterUid: OURS}";
    try (ClusterDescription cluster =
        ClusterDescription.read(Files.writeString(folder.resolve("site.yaml"), site))) {
      List<EtcdMember> saved = members(List.of(backup.split(" ", -1)));
      ScopeRules rules =
          new ScopeRules(
              new NamedHosts(Insides.of(cluster), List.of(), addresses),
              Stream.of(hosts.split("; ", -1)).map(this::visit).toList(),
              saved);

      List<Visit> own = rules.findOwn();

      assertThat(
              own.stream()
                  .map(one -> one.master().name() + one.address().substring(8))
                  .collect(Collectors.joining(" ")))
          .isEqualTo(inScope);
      assertThat(
              new HintRules(rules, own, saved, snapshot, Set.of(), Set.of(), false)
                  .findHints().stream()
                      .map(one ->
                          one.name()
                              + one.address().substring(8)
                              + (one.doubt() == Hint.Doubt.OPEN ? "!" : ""))
                      .collect(Collectors.joining(" ")))
          .isEqualTo(hints);
    }
  }

  private Visit visit(String text) {
    List<String> words = List.of(text.split(" ", -1));
    Master master = master(words.get(0));
    Visit.Past past =
        new Visit.Past(
            Optional.of(words.get(1)),
            marked("=", words).stream().findFirst(),
            marked("-", words),
            marked("<", words),
            text.contains("<"),
            false);
    return new Visit(
        master,
        Visit.Reach.SEEN,
        Optional.of(master.name()),
        members(words.subList(2, words.size())),
        false,
        // The search does not locate the members in etcd's settings.
        members(words.subList(2, words.size())).stream()
            .map(one -> new EtcdMember("", one.name(), one.peerUrls(), List.of(), one.role()))
            .toList(),
        new Visit.Details(List.of(), false, false, past));
  }

  private static Set<String> marked(String mark, List<String> words) {
    return words.stream()
        .filter(word -> word.startsWith(mark))
        .map(word -> word.substring(1))
        .collect(Collectors.toSet());
  }

  private List<EtcdMember> members(List<String> words) {
    return words.stream().filter(word -> word.matches("[a-z]\\d")).map(this::member).toList();
  }

  private EtcdMember member(String word) {
    Master at = master(word);
    EtcdMember member =
        new EtcdMember(
            word,
            at.name(),
            List.of(URI.create("https://%s:2380".formatted(at.address()))),
            List.of(),
            EtcdMember.Role.VOTER);
    addresses.put(member, at.address());
    return member;
  }

  private static Master master(String word) {
    return new Master(word.substring(0, 1), "192.0.2." + word.substring(1));
  }
}
