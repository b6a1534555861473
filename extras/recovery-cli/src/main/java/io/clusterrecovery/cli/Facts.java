package io.clusterrecovery.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.clusterrecovery.Printable;
import io.clusterrecovery.internal.shared.text.Wrapped;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A command's findings, for people as lines of 80 columns and for programs as JSON. */
final class Facts {
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

  private static final String INDENT = " ".repeat(17);

  private final Map<String, @Nullable Object> values = new LinkedHashMap<>();
  private final List<String> lines = new ArrayList<>();

  /**
   * Adds a fact.
   *
   * @param key its name in JSON
   * @param name what people read before it
   */
  Facts add(String key, String name, Object value) {
    return add(key, name, value, String.valueOf(value));
  }

  /** Adds a fact that people read in other words. */
  Facts add(String key, String name, Object value, String text) {
    values.put(key, value);
    tell(name, text, INDENT);
    return this;
  }

  /** Adds a fact that may be unknown. */
  Facts add(String key, String name, Optional<?> value) {
    return value.isPresent()
        ? add(key, name, String.valueOf(value.get()))
        : add(key, name, "", "unknown");
  }

  /** Adds a list; people read one line for each part. */
  Facts addAll(String key, String name, List<?> parts) {
    return addAll(key, name, parts, parts);
  }

  /** Adds a list that people read in other words. */
  Facts addAll(String key, String name, List<?> parts, List<?> texts) {
    values.put(key, parts.stream().map(String::valueOf).toList());
    if (texts.isEmpty()) {
      tell(name, "none", INDENT);
    }
    for (int i = 0; i < texts.size(); i++) {
      tell(i == 0 ? name : "", String.valueOf(texts.get(i)), INDENT + "  ");
    }
    return this;
  }

  /** Adds a fact for programs alone. */
  Facts field(String key, @Nullable Object value) {
    values.put(key, value);
    return this;
  }

  private void tell(String name, String text, String indent) {
    lines.add(wrapped("%-16s ".formatted(name), text, indent));
  }

  /**
   * Breaks a text that is too long for a line. A word that is longer than a line stays whole, so
   * that it can be copied.
   */
  static String wrapped(String label, String text, String indent) {
    return Wrapped.hanging(label, text, indent).replace("\n", System.lineSeparator());
  }

  static JsonNode parse(String json) {
    try {
      return JSON.readTree(json);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a stored report is damaged: " + e.getOriginalMessage(), e);
    }
  }

  String json() {
    return json(values);
  }

  static String json(Object value) {
    try {
      return Printable.lines(JSON.writeValueAsString(value));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("texts, numbers and lists can be written as JSON", e);
    }
  }

  @Override
  public String toString() {
    return String.join(System.lineSeparator(), lines);
  }
}
