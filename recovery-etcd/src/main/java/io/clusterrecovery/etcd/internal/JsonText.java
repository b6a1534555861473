package io.clusterrecovery.etcd.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;

/** Writes records and parsed documents as text, which cannot fail for them. */
public final class JsonText {
  private JsonText() {}

  public static String of(ObjectMapper mapper, Object value) {
    try {
      return mapper.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a " + value.getClass() + " could not be written", e);
    }
  }
}
