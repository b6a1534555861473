package io.clusterrecovery.backup.internal.extract;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * An object as it goes into a file.
 *
 * @param problems the ends of sentences that begin with the object's name
 */
record ObjectDraft(ObjectNode tree, Set<String> removedFields, List<String> problems) {

  /** Leaves the stored object as it is. */
  static ObjectDraft of(
      ObjectId id, StoredObject stored, Definitions definitions, ExtractPurpose purpose) {
    ObjectNode tree = stored.tree().deepCopy();
    List<String> problems = new ArrayList<>();
    if (definitions.isUnserved(id, tree)) {
      problems.add(
          "is written as %.100s, which its definition does not serve. Convert it by hand, or serve that version again"
              .formatted(tree.path("apiVersion").asText()));
    }
    if (purpose == ExtractPurpose.READ) {
      return new ObjectDraft(tree, Set.of(), problems);
    }
    definitions
        .whyUnreadable(id)
        .map(
            "is written without its status and in its stored version, because its definition is unreadable: "
                ::concat)
        .ifPresent(problems::add);
    StatusLinks.keep(id, tree).ifPresent(problems::add);
    Set<String> removed = ServerFields.strip(id, tree, definitions, purpose);
    Set<String> faults = RefusedForms.convert(id, tree, definitions);
    definitions.fitToSchema(id, tree, removed, faults);
    if (!faults.isEmpty()) {
      problems.add(
          "is written in a form that an API server can refuse: %s. Correct it by hand"
              .formatted(String.join("; ", faults)));
    }
    return new ObjectDraft(tree, removed, problems);
  }

  /** Puts removed fields back, and returns this draft. */
  ObjectDraft keep(StoredObject stored, String parent, String... fields) {
    for (String field : fields) {
      if (tree.at(parent) instanceof ObjectNode into && stored.tree().at(parent).has(field)) {
        into.set(field, stored.tree().at(parent).get(field));
        removedFields.remove(field);
      }
    }
    return this;
  }

  @Override
  public String toString() {
    return "draft of " + tree.path("kind").asText();
  }
}
