package io.clusterrecovery.k8s.internal.api;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.kubernetes.client.openapi.JSON;
import io.kubernetes.client.util.Yaml;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A role of the documentation, as it is or with something taken out of it.
 *
 * @param without what was taken out; "" for nothing
 * @param lacking the first kind of object that it says less about; "" for none
 * @param required how many of its rules come before the first whose comment begins with "Optional"
 */
public record DocumentedRole(JsonObject role, String without, String lacking, int required) {
  private static final List<String> PARTS = List.of("verbs", "resources", "resourceNames");

  public static DocumentedRole of(String file) {
    try {
      Path path = Path.of("..", "docs", "permissions", file);
      Object role = Yaml.load(path.toFile());
      long required =
          Files.readAllLines(path).stream()
              .takeWhile(line -> !line.startsWith("# Optional"))
              .filter(line -> line.startsWith("- apiGroups"))
              .count();
      return new DocumentedRole(
          JsonParser.parseString(JSON.serialize(role)).getAsJsonObject(), "", "", (int) required);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * {@return for each word in each of its required rules, the role without that word}
   *
   * @param optional verbs; rules with nothing but these stay as they are
   */
  public List<DocumentedRole> lesser(String... optional) {
    List<DocumentedRole> lesser = new ArrayList<>();
    JsonArray rules = role.getAsJsonArray("rules");
    for (int rule = 0; rule < required; rule++) {
      if (List.of(optional).containsAll(JsonDocument.texts(rules.get(rule), "verbs"))) {
        continue;
      }
      for (String part : PARTS) {
        for (String word : JsonDocument.texts(rules.get(rule), part)) {
          lesser.add(without(rule, part, word));
        }
      }
    }
    return lesser;
  }

  /** {@return this role with all rules of another one} */
  public DocumentedRole and(DocumentedRole other) {
    JsonObject both = role.deepCopy();
    both.getAsJsonArray("rules").addAll(other.role().getAsJsonArray("rules").deepCopy());
    return new DocumentedRole(both, without, lacking, required);
  }

  String name() {
    return JsonDocument.text(role, "metadata", "name");
  }

  private DocumentedRole without(int index, String part, String word) {
    JsonObject copy = role.deepCopy();
    JsonArray rules = copy.getAsJsonArray("rules");
    JsonObject rule = rules.get(index).getAsJsonObject();
    List<String> resources = JsonDocument.texts(rule, "resources");
    JsonArray left = new JsonArray();
    for (JsonElement each : rule.getAsJsonArray(part)) {
      if (!each.getAsString().equals(word)) {
        left.add(each);
      }
    }
    // An empty list of names would mean all of them.
    if (left.isEmpty()) {
      rules.remove(index);
    } else {
      rule.add(part, left);
    }
    String kind = part.equals("resources") ? word : resources.get(0);
    return new DocumentedRole(copy, word + " of " + String.join(",", resources), kind, required);
  }

  @Override
  public String toString() {
    return name() + (without.isEmpty() ? "" : " without " + without);
  }
}
