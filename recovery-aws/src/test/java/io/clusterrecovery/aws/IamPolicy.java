package io.clusterrecovery.aws;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** The policy that the documentation gives for an operation. */
record IamPolicy(JsonNode statements) {
  private static final Path DOCS = Path.of("../docs/permissions");

  static IamPolicy documentedFor(Class<?> operation) throws IOException {
    String name = operation.getSimpleName().replaceAll("(?<=[a-z])(?=[A-Z])", "-");
    return documentedFor(name.toLowerCase(Locale.ROOT));
  }

  static IamPolicy documentedFor(String name) throws IOException {
    Path file = DOCS.resolve(name + "-policy.json");
    return new IamPolicy(new ObjectMapper().readTree(file.toFile()).get("Statement"));
  }

  /** The actions that it allows, in one statement or in all. */
  Set<String> actions(String statement) {
    Set<String> actions = new TreeSet<>();
    for (JsonNode each : statements) {
      if (statement.isEmpty() || each.get("Sid").asText().equals(statement)) {
        each.get("Action").forEach(action -> actions.add(action.asText()));
      }
    }
    return actions;
  }
}
