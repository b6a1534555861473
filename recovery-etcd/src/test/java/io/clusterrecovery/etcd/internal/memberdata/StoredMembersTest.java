package io.clusterrecovery.etcd.internal.memberdata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteFile;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdMember.Role;
import io.clusterrecovery.etcd.RunHere;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.voters.StoredMembers;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The voters in data that real etcd has written; {@code members/make.sh} tells how it was made. */
class StoredMembersTest {
  @TempDir Path folder;
  private final RemoteHost host = mock(RemoteHost.class);
  private final List<String> downloads = new ArrayList<>();

  @BeforeEach
  void runCommandsHere() {
    when(host.run(any())).thenAnswer(call -> RunHere.run(call.getArgument(0)));
    when(host.download(any(), any(Path.class), any()))
        .thenAnswer(call -> {
          downloads.add(call.getArgument(0));
          Files.copy(Path.of(call.<String>getArgument(0)), call.<Path>getArgument(1));
          return mock(RemoteFile.class);
        });
  }

  @ParameterizedTest
  @CsvSource({
    "restored-by-3.4, a b c, m1 m2 m3",
    "restored-by-3.4-not-started, a b c, m1 m2 m3",
    "restored-by-3.4-changed, a b, 540d89d8bfe6b10a m1 m2 m3",
    "restored-by-3.4-upgraded, a b c, m1 m2 m3",
    "restored-by-3.5, a b c, ''",
    "joined-by-3.5.16, master-1 master-2 master-3, ''"
  })
  void read_dataOfRealEtcd_tellsWhoVotes(String directory, String voters, String others)
      throws Exception {
    HostDatabase data = HostDatabase.read(host, resource(directory).toString());

    assertThat(data.stored().why()).isEmpty();
    assertThat(names(data.members(), Role.VOTER)).isEqualTo(voters);
    assertThat(names(data.members(), Role.LEARNER)).isEqualTo(others);
  }

  /** An etcd without quorum writes to its log at each election. */
  @Test
  void read_logChangesDuringEachDownload_tellsWhoVotes() throws Exception {
    doThrow(new RefusedException(List.of(new Refusal(Code.DIGEST_MISMATCH, "It has changed.", ""))))
        .when(host)
        .download(any(), any(Path.class), any());

    HostDatabase data = HostDatabase.read(host, resource("restored-by-3.4-changed").toString());

    assertThat(data.stored().why()).isEmpty();
    assertThat(names(data.members(), Role.VOTER)).isEqualTo("a b");
  }

  /** An etcd that crashes writes to its database at each start. */
  @Test
  void checkPages_databaseIsWrittenToOnce_readsItAgain() throws Exception {
    copy(resource("restored-by-3.5"), folder);
    Path database = folder.resolve("member/snap/db");
    byte[] written = Files.readAllBytes(database);
    written[1000] ^= 1; // in the first meta page, behind its fields
    doAnswer(
            call -> {
              Command command = call.getArgument(0);
              CommandResult result = RunHere.run(command);
              if (!command.arguments().contains("stat")) {
                Files.write(database, written);
              }
              return result;
            })
        .when(host)
        .run(any());

    assertThatNoException().isThrownBy(() -> HostDatabase.checkPages(host, folder.toString()));
    assertThat(database).hasBinaryContent(written);
  }

  /** The needed part of a log can be some hundred megabytes. */
  @Test
  void read_databaseThatTellsItself_leavesTheLogAlone() throws Exception {
    HostDatabase.read(host, resource("restored-by-3.5").toString());
    HostDatabase.read(host, resource("joined-by-3.5.16").toString());
    assertThat(downloads).isEmpty();

    HostDatabase.read(host, resource("restored-by-3.4-upgraded").toString());
    assertThat(downloads).singleElement().asString().endsWith(".snap");
  }

  @ParameterizedTest
  @CsvSource({"wal, the host has no etcd log", "snap, etcd's log could not be read"})
  void read_logGoneOrDamaged_tellsThatItIsNotKnown(String damaged, String why) throws Exception {
    copy(resource("restored-by-3.4"), folder);
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(f -> f.toString().endsWith("." + damaged)).toList()) {
        if (damaged.equals("wal")) {
          Files.delete(file);
        } else {
          byte[] content = Files.readAllBytes(file);
          content[content.length / 2] ^= 1;
          Files.write(file, content);
        }
      }
    }

    HostDatabase data = HostDatabase.read(host, folder.toString());

    assertThat(data.stored().membership()).isEmpty();
    assertThat(data.stored().why()).contains(why);
  }

  @ParameterizedTest
  @CsvSource({
    "restored-by-3.4/member/snap/db, false",
    "restored-by-3.4.db, false",
    "restored-by-3.4-upgraded/member/snap/db, false",
    "restored-by-3.5/member/snap/db, true",
    "joined-by-3.5.16/member/snap/db, true"
  })
  void in_databaseWithoutItsLog_tellsOnlyWhatIsCertain(String file, boolean told) throws Exception {
    assertThat(StoredMembers.in(resource(file)).membership().isPresent()).isEqualTo(told);
  }

  /** etcd 3.6 lists what its database has, former members as voters too. */
  @Test
  void corrected_listOfALivingEtcd_hasTheVotesOfTheData() throws Exception {
    StoredMembers stored =
        HostDatabase.read(host, resource("restored-by-3.4-upgraded").toString()).stored();
    EtcdMember joined =
        new EtcdMember("f00", "new", List.of(URI.create("http://n:2380")), List.of(), Role.VOTER);
    List<EtcdMember> listed = new ArrayList<>(stored.named());
    listed.add(joined);

    assertThat(names(stored.corrected(listed), Role.VOTER)).isEqualTo("a b c new");
    assertThat(names(stored.corrected(listed), Role.LEARNER)).isEqualTo("m1 m2 m3");
  }

  private static String names(List<EtcdMember> members, Role role) {
    return members.stream()
        .filter(m -> m.role() == role)
        .map(MemberName::given)
        .sorted()
        .collect(Collectors.joining(" "));
  }

  private static Path resource(String name) throws URISyntaxException {
    return Path.of(
        java.util.Objects.requireNonNull(
                StoredMembersTest.class.getResource("members/" + name), name)
            .toURI());
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path target = to.resolve(from.relativize(file).toString());
        Files.createDirectories(target.getParent());
        Files.copy(file, target);
      }
    }
  }
}
