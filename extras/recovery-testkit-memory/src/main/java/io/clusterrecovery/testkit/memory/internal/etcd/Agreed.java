package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdMember.Role;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The state that the members of a cluster have agreed on.
 *
 * @param revision the newest revision
 * @param keys each key with the revision that wrote it last
 * @param members the members, as etcd lists them
 * @param removed the ids of those that were removed, and may never come back
 */
record Agreed(
    long revision, SortedMap<String, Long> keys, List<EtcdMember> members, Set<String> removed) {

  /** {@return a key's value} The namespace kube-system makes the data a Kubernetes cluster's. */
  static String valueOf(String key) {
    return key.endsWith("/namespaces/kube-system")
        ? "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{\"uid\":\"00000000-0000-4000-8000-000000000001\"}}"
        : "written";
  }

  List<EtcdMember> voters() {
    return members.stream().filter(EtcdMember::votes).toList();
  }

  Optional<EtcdMember> member(String id) {
    return members.stream().filter(m -> m.id().equals(id)).findFirst();
  }

  Agreed put(String key) {
    SortedMap<String, Long> more = new TreeMap<>(keys);
    more.put(key, revision + 1);
    return new Agreed(revision + 1, more, members, removed);
  }

  Agreed delete(String key) {
    SortedMap<String, Long> fewer = new TreeMap<>(keys);
    fewer.remove(key);
    return new Agreed(revision + 1, fewer, members, removed);
  }

  Agreed add(String id, URI peerUrl, Role role) {
    List<EtcdMember> more = new ArrayList<>(members);
    more.add(new EtcdMember(id, "", List.of(peerUrl), List.of(), role));
    return new Agreed(revision, keys, List.copyOf(more), removed);
  }

  Agreed remove(String id) {
    Set<String> gone = new HashSet<>(removed);
    gone.add(id);
    return new Agreed(
        revision, keys, members.stream().filter(m -> !m.id().equals(id)).toList(), gone);
  }

  Agreed promote(String id) {
    return with(id, m -> new EtcdMember(id, m.name(), m.peerUrls(), m.clientUrls(), Role.VOTER));
  }

  Agreed update(String id, List<URI> peerUrls) {
    return with(id, m -> new EtcdMember(id, m.name(), peerUrls, m.clientUrls(), m.role()));
  }

  /** A member publishes its name and client URL after its first start. */
  Agreed publish(String id, String name, URI clientUrl) {
    return with(id, m -> new EtcdMember(id, name, m.peerUrls(), List.of(clientUrl), m.role()));
  }

  private Agreed with(String id, UnaryOperator<EtcdMember> change) {
    return new Agreed(
        revision,
        keys,
        members.stream().map(m -> m.id().equals(id) ? change.apply(m) : m).toList(),
        removed);
  }
}
