package io.clusterrecovery.etcd.internal;

import io.clusterrecovery.etcd.EtcdMember;
import java.net.URI;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The names of members: by callers, and in messages. */
public final class MemberName {
  /** Commas and equals signs separate names in {@code initial-cluster}. */
  private static final Pattern FORM = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

  private MemberName() {}

  /** {@return names as a sentence has them: "a, b and c"} */
  public static String inWords(List<String> names) {
    return String.join(", ", names).replaceFirst(", ([^,]*)$", " and $1");
  }

  /** {@return a name that can stand in {@code initial-cluster}} */
  public static String require(String name) {
    if (!FORM.matcher(name).matches()) {
      throw new IllegalArgumentException("not a valid name for an etcd member: '" + name + "'");
    }
    return name;
  }

  /** {@return whether a caller means that member by that name or id} */
  public static boolean means(String nameOrId, EtcdMember member) {
    return member.name().equals(nameOrId) || member.id().equals(nameOrId);
  }

  /** {@return what a caller calls the member: its name, or its id as long as it has none} */
  public static String given(EtcdMember member) {
    return member.started() ? member.name() : member.id();
  }

  /**
   * {@return the member's name, or its id and URLs if it has none} It has none until it starts; the
   * data of etcd 3.5.1 to 3.5.19 does not have it later either.
   */
  public static String label(EtcdMember member) {
    String peers = member.peerUrls().stream().map(URI::toString).collect(Collectors.joining(", "));
    return member.started()
        ? member.name()
        : "%s (without a name, at %s)".formatted(member.id(), peers);
  }

  /** {@return the labels of the members, as a list in a sentence} */
  public static String labels(List<EtcdMember> members) {
    return String.join(", ", members.stream().map(MemberName::label).toList());
  }
}
