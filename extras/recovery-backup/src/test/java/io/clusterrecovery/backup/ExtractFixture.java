package io.clusterrecovery.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.clusterrecovery.testkit.internal.etcdfiles.EtcdBytes;
import io.clusterrecovery.testkit.internal.etcdfiles.ProtobufBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.io.TempDir;

/** Builds a snapshot, extracts it, and reads the result. JSON is written with single quotes. */
abstract class ExtractFixture {

  @TempDir Path folder;
  final EtcdBytes etcd = new EtcdBytes();
  int counter;

  void defineMice(String strategy, String subresources) {
    put(
        "apiextensions.k8s.io/customresourcedefinitions/mice.ex.io",
        "",
        """
        ,'spec':{'group':'ex.io','names':{'kind':'Mouse','shortNames':['ms']},
          'conversion':{'strategy':'%s'},'versions':[{'name':'v1'},{'name':'v2','served':true},
          {'name':'v3','served':true,'storage':true,'subresources':{%s}}]}
        """
            .formatted(strategy, subresources));
  }

  void put(String key, String metadata, String fields) {
    put(key, json(key.substring(key.lastIndexOf('/') + 1), metadata, fields));
  }

  void put(String key, byte[] value) {
    etcd.put(++counter, "/registry/" + key, value);
  }

  static byte[] json(String name, String metadata, String fields) {
    return "{'apiVersion':'v1','kind':'Thing','metadata':{'name':'%s'%s}%s}"
        .formatted(name, metadata, fields)
        .replace('\'', '"')
        .getBytes(UTF_8);
  }

  static byte[] protobuf(String apiVersion, String kind, byte[] raw) {
    byte[] envelope =
        new ProtobufBytes()
            .message(1, new ProtobufBytes().text(1, apiVersion).text(2, kind))
            .bytes(2, raw)
            .done();
    return ("k8s\0" + new String(envelope, ISO_8859_1)).getBytes(ISO_8859_1);
  }

  /** {@return the value as the provider aescbc stores it} */
  static byte[] encrypted(String keyName, byte[] key, byte[] value) throws Exception {
    Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
    cipher.init(
        Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"), new IvParameterSpec(key, 0, 16));
    String text =
        new String(cipher.getIV(), ISO_8859_1) + new String(cipher.doFinal(value), ISO_8859_1);
    return ("k8s:enc:aescbc:v1:" + keyName + ":" + text).getBytes(ISO_8859_1);
  }

  Path newFile() {
    return folder.resolve("file-" + ++counter);
  }

  Path snapshot() throws IOException {
    return Files.write(newFile(), etcd.done());
  }

  ObjectExtractor extractor() throws IOException {
    return ObjectExtractor.from(snapshot());
  }

  ExtractedObjects write(ObjectExtractor extractor) {
    return extractor.writeTo(newFile());
  }

  static String text(ExtractedObjects result) throws IOException {
    return Files.readString(result.file().orElseThrow());
  }

  static List<String> names(ExtractedObjects result) throws IOException {
    return new YAMLMapper()
        .readerFor(JsonNode.class).<JsonNode>readValues(text(result)).readAll().stream()
            .map(object -> object.at("/metadata/name").asText())
            .toList();
  }

  void putKind(String key, String apiVersion, String kind, String fields) {
    put(
        key,
        new String(json(key.substring(key.lastIndexOf('/') + 1), "", fields), UTF_8)
            .replaceFirst("v1", apiVersion)
            .replaceFirst("Thing", kind)
            .getBytes(UTF_8));
  }

  static ProtobufBytes named(String name) {
    return new ProtobufBytes().message(1, new ProtobufBytes().text(1, name));
  }

  static String ownedBy(String apiVersion, String kind) {
    return ",'ownerReferences':[{'apiVersion':'%s','kind':'%s','name':'owner','controller':true}]"
        .formatted(apiVersion, kind);
  }

  /** {@return the first written object as JSON} */
  static String first(ExtractedObjects result) throws IOException {
    return new YAMLMapper().readTree(text(result)).toString().replace('"', '\'');
  }
}
