package io.clusterrecovery.etcd.internal.memberdata;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.Command;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.setup.EtcdInstance;
import io.clusterrecovery.etcd.internal.voters.StoredMembers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.Reading;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names and client URLs that members have published when they started. etcd 3.5.1 to 3.5.19 does
 * not write them into the database for a member that was added while the cluster ran (etcd issue
 * 13659); its log and its raft snapshots have them, as JSON at the path {@code
 * /0/members/ID/attributes}.
 */
final class PublishedMembers {
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Arguments: data directory, the log's folder. Prints what was published, the newest last. In the
   * log the JSON comes after its length, in a raft snapshot after other fields, and with escaped
   * quotes there.
   */
  private static final String SCRIPT =
      HostScripts.load(PublishedMembers.class, "published-members.sh");

  /** A length of 123 or 125 is itself a brace. JSON far from the path belongs to something else. */
  private static final Pattern PUBLISHED =
      Pattern.compile("/0/members/([0-9a-f]+)/attributes[^{}]{1,200}[{}]?(\\{[^{}]+})");

  private PublishedMembers() {}

  /** Gives members without a name the one that they have published, if the host still has it. */
  static StoredMembers named(RemoteHost host, String dataDirectory, StoredMembers stored) {
    if (stored.members().stream().allMatch(EtcdMember::started)) {
      return stored;
    }
    return Reading.of(
            () -> {
              Command looking =
                  HostScripts.sh(
                          SCRIPT,
                          dataDirectory,
                          EtcdInstance.logDirectoryOrUsual(host, dataDirectory))
                      .asRoot();
              Map<String, JsonNode> published = new HashMap<>();
              for (String line :
                  runChecked(host, "reading the members from etcd's data", looking)
                      .out()
                      .split("(?=/0/members/)", -1)) {
                read(line, published);
              }
              return stored.renamed(m -> published(m, published));
            })
        .orNote("the names of the members in the data on " + labelOf(host))
        .orElse(stored);
  }

  private static void read(String line, Map<String, JsonNode> published) {
    Matcher matcher = PUBLISHED.matcher(line);
    if (matcher.find()) {
      try {
        JsonNode json = JSON.readTree(matcher.group(2).replace("\\\"", "\""));
        published.put(matcher.group(1), json);
      } catch (IOException e) {
        // Half of an entry at the end of a log was never acknowledged.
      }
    }
  }

  private static EtcdMember published(EtcdMember member, Map<String, JsonNode> published) {
    JsonNode attributes = published.get(member.id());
    if (member.started() || attributes == null || !attributes.path("name").isTextual()) {
      return member;
    }
    List<URI> clientUrls = new ArrayList<>();
    attributes.path("clientURLs").forEach(url -> clientUrls.add(URI.create(url.asText())));
    return new EtcdMember(
        member.id(),
        attributes.path("name").asText(),
        member.peerUrls(),
        clientUrls,
        member.role());
  }
}
