package io.clusterrecovery.etcd.internal.shared.risks;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.etcd.internal.storage.ProtobufFields;
import io.clusterrecovery.etcd.internal.storage.ProtobufFormatException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * The bytes that an API server has stored: JSON, or {@code k8s\\0} and a {@code runtime.Unknown}
 * with the object as its second field (apimachinery, {@code pkg/runtime/generated.proto}).
 */
public final class StoredValue {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final byte[] MAGIC = "k8s\0".getBytes(US_ASCII);
  private static final String RETAIN = "Retain";
  private static final int RAW = 2;
  private static final int SPEC = 2;
  private static final int RECLAIM_POLICY = 5;

  private StoredValue() {}

  /** {@return the fields that the rules read; empty for an encrypted or damaged value} */
  static Optional<JsonNode> read(Resource resource, byte[] value) {
    try {
      if (isProtobuf(value)) {
        return Optional.of(Field.read(resource.fields(), find(envelope(value), RAW).message()));
      }
      return value.length > 0 && value[0] == '{'
          ? Optional.of(Field.read(resource.fields(), JSON.readTree(value)))
          : Optional.empty();
    } catch (IOException | ProtobufFormatException e) {
      return Optional.empty();
    }
  }

  /**
   * {@return the value with the policy Retain, in as many bytes} So it fits where the old one is.
   * "Recycle" is one letter longer: JSON then gets a blank, and protobuf a length of two bytes,
   * which Go's generated {@code Unmarshal} reads like one.
   */
  public static byte[] withRetain(Resource resource, byte[] value) throws IOException {
    ByteBuffer changed = ByteBuffer.wrap(value.clone());
    if (isProtobuf(value)) {
      ProtobufFields spec = find(find(envelope(value), RAW).message(), SPEC);
      ProtobufFields policy = find(spec.message(), RECLAIM_POLICY);
      changed.position(policy.start() - 1);
      if (policy.length() > RETAIN.length()) {
        changed.put((byte) (0x80 | RETAIN.length())).put((byte) 0);
      } else {
        changed.put((byte) RETAIN.length());
      }
      return changed.put(RETAIN.getBytes(US_ASCII)).array();
    }
    String pointer = "/spec/" + resource.policyField().orElseThrow();
    try (JsonParser parser = JSON.createParser(value)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token == JsonToken.VALUE_STRING
            && parser.getParsingContext().pathAsPointer().toString().equals(pointer)) {
          String text = RETAIN + '"' + " ".repeat(parser.getTextLength() - RETAIN.length());
          int quote = (int) parser.currentTokenLocation().getByteOffset();
          return changed.put(quote + 1, text.getBytes(US_ASCII)).array();
        }
      }
    }
    throw new IOException("a stored object has no policy");
  }

  private static boolean isProtobuf(byte[] value) {
    return Arrays.equals(value, 0, Math.min(value.length, MAGIC.length), MAGIC, 0, MAGIC.length);
  }

  private static ProtobufFields envelope(byte[] value) {
    return new ProtobufFields(ByteBuffer.wrap(value), MAGIC.length, value.length);
  }

  private static ProtobufFields find(ProtobufFields message, int number) throws IOException {
    while (message.next()) {
      if (message.isBytes(number)) {
        return message;
      }
    }
    throw new IOException("a stored object lacks its field " + number);
  }
}
