package io.clusterrecovery.etcd.internal.memberdata;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RunHere;
import io.clusterrecovery.etcd.internal.voters.StoredMembers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real script, for a database of etcd 3.5.16 that lacks the name of master-2. */
class PublishedMembersTest {
  private static final String ID = "1d48c61f25497227";
  private static final String PATH = "/0/members/" + ID + "/attributes";

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(ints = {60, 122, '{', 124, '}', 127, 128, 300})
  void named_entryOfAnyLengthInTheLog_givesTheName(int length) throws Exception {
    String name = "n".repeat(length - json("").length());
    String varint =
        length < 128
            ? Character.toString(length)
            : Character.toString(length % 128 + 128) + Character.toString(length / 128);

    assertThat(named("wal/0.wal", PATH + '"' + varint + json(name) + "(\0"))
        .extracting(EtcdMember::name)
        .containsExactly(name);
  }

  /** The fields are those of {@code node} in etcd's {@code v2store/node.go}. */
  @Test
  void named_entryInARaftSnapshot_givesTheName() throws Exception {
    String node =
        """
        {"Path":"%s","CreatedIndex":4,"ModifiedIndex":4,"ExpireTime":"0001-01-01T00:00:00Z",\
        "Value":"%s","Children":null}\
        """
            .formatted(PATH, json("b").replace("\"", "\\\""));

    assertThat(named("snap/0.snap", node)).extracting(EtcdMember::name).containsExactly("b");
  }

  @Test
  void named_jsonFarFromThePath_isNotTaken() throws Exception {
    assertThat(named("wal/0.wal", PATH + "x".repeat(201) + json("other")))
        .singleElement()
        .matches(member -> !member.started());
  }

  private static String json(String name) {
    return "{\"name\":\"%s\",\"clientURLs\":[\"https://10.0.0.2:2379\"]}".formatted(name);
  }

  /** {@return master-2's member, after a look at a data directory that has only this file} */
  private List<EtcdMember> named(String file, String content) throws Exception {
    Path written = folder.resolve("member").resolve(file);
    Files.createDirectories(written.getParent());
    Files.writeString(written, content, ISO_8859_1);
    RemoteHost host = mock(RemoteHost.class);
    when(host.run(any())).thenAnswer(call -> RunHere.run(call.getArgument(0)));
    String database = "members/joined-by-3.5.16/member/snap/db";
    StoredMembers stored =
        StoredMembers.in(Path.of(requireNonNull(getClass().getResource(database)).toURI()));
    return PublishedMembers.named(host, folder.toString(), stored).members().stream()
        .filter(member -> member.id().equals(ID))
        .toList();
  }
}
