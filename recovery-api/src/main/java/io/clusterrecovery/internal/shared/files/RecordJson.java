package io.clusterrecovery.internal.shared.files;

import io.clusterrecovery.internal.json.Json;

/** Writes JSON for other modules, which bring no JSON library to their callers. */
public final class RecordJson {
  private RecordJson() {}

  /** {@return a record of records, lists, texts, whole numbers, booleans and enums as JSON} */
  public static String of(Record document) {
    return Json.write(document);
  }
}
