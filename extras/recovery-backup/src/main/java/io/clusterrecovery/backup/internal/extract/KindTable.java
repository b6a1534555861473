package io.clusterrecovery.backup.internal.extract;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.clusterrecovery.internal.shared.files.Resources;
import io.kubernetes.client.proto.V1;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns {@code kinds.txt} into protobuf descriptors. That file explains its notation. */
final class KindTable {

  private static final List<FileDescriptor> CLIENT_TYPES =
      Stream.concat(Stream.of(V1.getDescriptor()), V1.getDescriptor().getDependencies().stream())
          .toList();

  private static final Map<String, FileDescriptor> BY_VERSION = read();

  private KindTable() {}

  static Optional<FileDescriptor> typesOf(String apiVersion) {
    return Optional.ofNullable(BY_VERSION.get(apiVersion));
  }

  private static Map<String, FileDescriptor> read() {
    String table = Resources.text(KindTable.class, "kinds.txt").replaceAll(",\\s+", ",");
    return Stream.of(table.split("(?m)^\\[", -1))
        .skip(1)
        .map(section -> section.split("]", 2))
        .collect(
            Collectors.toUnmodifiableMap(section -> section[0], section -> parseGroup(section[1])));
  }

  private static FileDescriptor parseGroup(String messages) {
    FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder().setName("kinds.txt");
    CLIENT_TYPES.forEach(types -> file.addDependency(types.getName()));
    messages.strip().lines().forEach(line -> file.addMessageType(parseMessage(line)));
    DescriptorProto.Builder entry = parseMessage("MapEntry: 1 key,2 value");
    entry.getOptionsBuilder().setMapEntry(true);
    try {
      return FileDescriptor.buildFrom(
          file.addMessageType(entry).build(), CLIENT_TYPES.toArray(FileDescriptor[]::new));
    } catch (DescriptorValidationException e) {
      throw new IllegalStateException("kinds.txt is invalid", e);
    }
  }

  private static DescriptorProto.Builder parseMessage(String line) {
    String[] parts = line.split(": ", 2);
    DescriptorProto.Builder message = DescriptorProto.newBuilder().setName(parts[0]);
    Stream.of(parts[1].split(",", -1)).map(KindTable::parseField).forEach(message::addField);
    return message;
  }

  private static FieldDescriptorProto.Builder parseField(String text) {
    String[] words = text.split(" ", 3);
    String type = words.length == 3 ? words[2].replace("{}string", "[]MapEntry") : "string";
    FieldDescriptorProto.Builder field =
        FieldDescriptorProto.newBuilder().setNumber(Integer.parseInt(words[0])).setName(words[1]);
    if (type.startsWith("[]")) {
      field.setLabel(FieldDescriptorProto.Label.LABEL_REPEATED);
      type = type.substring("[]".length());
    }
    if (type.matches("[a-z0-9]+")) {
      return field.setType(
          FieldDescriptorProto.Type.valueOf("TYPE_" + type.toUpperCase(Locale.ROOT)));
    }
    return field
        .setType(FieldDescriptorProto.Type.TYPE_MESSAGE)
        .setTypeName(type.startsWith("k8s.") ? clientType(type.substring("k8s.".length())) : type);
  }

  private static String clientType(String name) {
    return CLIENT_TYPES.stream()
        .flatMap(types -> Stream.ofNullable(types.findMessageTypeByName(name)))
        .map(type -> "." + type.getFullName())
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("the Kubernetes client lacks " + name));
  }
}
