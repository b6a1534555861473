package io.clusterrecovery.site.internal.diagnosis;

import io.clusterrecovery.Link;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.site.Diagnosis;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A diagnosis as JSON. The names of the fields are released. */
public record DiagnosisJson(
    Situation situation,
    String summary,
    List<Member> members,
    List<Cause> causes,
    List<Way> advice,
    List<String> notes,
    String headline,
    List<ChainLink> links,
    List<String> unproven) {
  public static DiagnosisJson of(Diagnosis found, UnaryOperator<String> words) {
    return new DiagnosisJson(
        found.situation(),
        found.summary(),
        found.members().stream()
            .map(one ->
                new Member(
                    one.name(),
                    one.host(),
                    one.etcd(),
                    one.data(),
                    one.revision().isPresent() ? one.revision().getAsLong() : null,
                    one.evidence().stream().map(words).toList()))
            .toList(),
        found.causes().stream()
            .map(one ->
                new Cause(
                    one.kind(),
                    one.host(),
                    one.evidence(),
                    words.apply(one.cure()),
                    one.commands()))
            .toList(),
        found.advice().stream()
            .map(one ->
                new Way(
                    one.action(),
                    one.needs(),
                    words.apply(one.text()),
                    one.hosts(),
                    one.lost(),
                    found.commands(one)))
            .toList(),
        found.notes(),
        found.headline(),
        found.links().stream()
            .map(one -> new ChainLink(one.host(), one.part(), one.state(), one.evidence()))
            .toList(),
        found.unproven());
  }

  record ChainLink(String host, Link.Part part, Link.State state, List<String> evidence) {}

  record Member(
      String name,
      MemberHealth.Host host,
      MemberHealth.Etcd etcd,
      MemberHealth.Data data,
      @Nullable Long revision,
      List<String> evidence) {}

  record Way(
      Advice.Action action,
      Advice.Need needs,
      String text,
      List<String> hosts,
      List<String> lost,
      List<String> commands) {}
}
