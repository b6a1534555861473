package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Refusal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The calls that refusals may advise, and the way to follow each; no other advice is understood.
 *
 * @param <C> who does it
 */
public final class AdviceCalls<C> {
  private final Map<Pattern, BiConsumer<C, Matcher>> known = new LinkedHashMap<>();

  /** Teaches what to do about words that a refusal finds or advises. */
  public AdviceCalls<C> on(String words, BiConsumer<C, Matcher> followed) {
    known.put(Pattern.compile(words), followed);
    return this;
  }

  /** Does all that a refusal advises. */
  public void follow(Refusal refusal, C caller) {
    String said = refusal.found() + " " + refusal.next();
    boolean understood = false;
    for (Map.Entry<Pattern, BiConsumer<C, Matcher>> advice : known.entrySet()) {
      Matcher words = advice.getKey().matcher(said);
      if (words.find()) {
        advice.getValue().accept(caller, words);
        understood = true;
      }
    }
    assertThat(understood).as(said).isTrue();
  }
}
