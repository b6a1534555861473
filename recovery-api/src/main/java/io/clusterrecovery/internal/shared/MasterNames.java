package io.clusterrecovery.internal.shared;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Calls hosts by the names of their masters. A host's own name is most often its address, and is
 * part of fingerprints and journals, so only the screens change.
 *
 * @param byHost the masters' names
 */
public record MasterNames(Map<String, String> byHost) {
  /** After these words, an address stands for its host. Elsewhere it is an address, and stays. */
  private static final String BEFORE =
      "\\b(?:(?<!listen |listens |listening |only )[Oo]n|(?<!place |instead )of) ";

  /** So it does at the start of a sentence, before these. */
  private static final String AFTER =
      ": | (?:has|lacks|does|cannot|runs|answers|is locked|is not locked)\\b";

  /** {@return these pairs of host and master, without those in which either has two partners} */
  public static MasterNames of(Stream<Map.Entry<String, String>> pairs) {
    List<Map.Entry<String, String>> all = pairs.distinct().toList();
    Map<String, String> names = new TreeMap<>();
    for (Map.Entry<String, String> pair : all) {
      if (all.stream()
              .filter(
                  other ->
                      other.getKey().equals(pair.getKey())
                          || other.getValue().equals(pair.getValue()))
              .count()
          == 1) {
        names.put(pair.getKey(), pair.getValue());
      }
    }
    return new MasterNames(names);
  }

  public void addTo(Plan.Builder plan) {
    byHost.forEach((host, master) -> plan.note(PlanNotes.MASTER.of(host, master)));
  }

  /** {@return the step with these names in its plan} */
  public <R> RecoveryStep<R> addTo(RecoveryStep<R> step) {
    return new ForwardingStep<>(
        step,
        run -> {
          Prepared<R> own = step.prepare(run);
          Plan.Builder plan =
              Plan.of(own.plan().operation(), own.plan().target()).addAll(own.plan());
          addTo(plan);
          return new Prepared<>(plan.build(), own.act());
        });
  }

  /** {@return the sentence with the masters' names; or the name, if the text is just a host} */
  public String applyTo(String text) {
    if (byHost.containsKey(text)) {
      return byHost.get(text);
    }
    String hosts =
        byHost.keySet().stream()
            .filter(text::contains)
            .map(Pattern::quote)
            .collect(Collectors.joining("|"));
    if (hosts.isEmpty()) {
      return text;
    }
    Pattern host = Pattern.compile("(?<![\\w.-])(?:" + hosts + ")(?![\\w/-]|[.:]\\w| in )");
    String named =
        Pattern.compile(
                "\"[^\"]*\"|(%1$s%2$s(?:(?:,| and) %2$s)*|(?:^|(?<=[.:] ))%2$s(?=%3$s))"
                    .formatted(BEFORE, host, AFTER))
            .matcher(text)
            .replaceAll(
                place ->
                    Matcher.quoteReplacement(
                        place.group(1) == null ? place.group() : replace(host, place.group())));
    // "m0: m0: …" and "m0 on m0" have named the member and its host.
    for (String master : byHost.values()) {
      named =
          named.replaceAll(
              "(?<!\\S)(%s)(?:: \\1(?=: )| on \\1(?![\\w-]|\\.\\w))"
                  .formatted(Pattern.quote(master)),
              "$1");
    }
    return named;
  }

  private String replace(Pattern host, String place) {
    return host.matcher(place)
        .replaceAll(
            found -> Matcher.quoteReplacement(byHost.getOrDefault(found.group(), found.group())));
  }
}
