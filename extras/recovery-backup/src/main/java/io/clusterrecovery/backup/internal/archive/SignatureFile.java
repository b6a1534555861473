package io.clusterrecovery.backup.internal.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.etcd.EtcdMember;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The small file beside a backup, which says who made the backup and what its bytes are.
 *
 * @param stale whether the member could not prove that its data was current
 * @param gaps how many things a recovery needs that the backup does not hold
 * @param length of the encrypted file
 * @param sha256 of the encrypted file
 * @param signature of all lines before it, in base64
 * @param members etcd's members as {@code ID=NAME}, with URL-encoded names; empty if they were not
 *     recorded
 * @param membersSignature of all lines before it. Earlier releases skip both lines, and check only
 *     the first signature
 * @param urls the members' URLs as {@code ID=PEERS=CLIENTS}, URL-encoded and with commas; empty if
 *     they were not recorded
 * @param urlsSignature of all lines before it
 * @param keys fingerprints of the keys that it holds, as {@code OWNER=FINGERPRINT}; empty if they
 *     were not recorded
 * @param keysSignature of all lines before it
 */
public record SignatureFile(
    String cluster,
    Instant time,
    long revision,
    boolean stale,
    int gaps,
    long length,
    String sha256,
    String signer,
    String signature,
    String members,
    String membersSignature,
    String urls,
    String urlsSignature,
    String keys,
    String keysSignature) {
  private static final String FORMAT = "cluster-recovery-backup";

  /** {@return the file for a backup, signed} */
  public static SignatureFile of(Manifest backup, long length, String sha256, SigningKey key) {
    Function<String, SignatureFile> with =
        signature ->
            new SignatureFile(
                backup.cluster(),
                Instant.parse(backup.time()),
                backup.revision(),
                backup.stale(),
                backup.gaps().size(),
                length,
                sha256,
                key.signer(),
                signature,
                "",
                "",
                "",
                "",
                "",
                "");
    return with.apply(key.sign(with.apply("").signedText().getBytes(UTF_8)));
  }

  /** {@return this file with the backup's members, signed} */
  public SignatureFile withMembers(List<EtcdMember> listed, SigningKey key) {
    String line =
        listed.stream()
            .map(member -> member.id() + "=" + URLEncoder.encode(member.name(), UTF_8))
            .collect(Collectors.joining(" "));
    String places =
        listed.stream()
            .map(member ->
                String.join(
                    "=", member.id(), encode(member.peerUrls()), encode(member.clientUrls())))
            .collect(Collectors.joining(" "));
    BiFunction<String, String, SignatureFile> with =
        (second, third) ->
            new SignatureFile(
                cluster, time, revision, stale, gaps, length, sha256, signer, signature, line,
                second, places, third, "", "");
    String ofMembers = key.sign(with.apply("", "").textWithMembers().getBytes(UTF_8));
    return listed.isEmpty()
        ? this
        : with.apply(ofMembers, key.sign(with.apply(ofMembers, "").textWithUrls().getBytes(UTF_8)));
  }

  /** {@return this file with the fingerprints of the backup's keys by their owners, signed} */
  public SignatureFile withKeys(Map<String, String> fingerprints, SigningKey key) {
    String line =
        new TreeMap<>(fingerprints)
            .entrySet().stream()
                .map(each -> URLEncoder.encode(each.getKey(), UTF_8) + "=" + each.getValue())
                .collect(Collectors.joining(" "));
    Function<String, SignatureFile> with =
        last ->
            new SignatureFile(
                cluster,
                time,
                revision,
                stale,
                gaps,
                length,
                sha256,
                signer,
                signature,
                members,
                membersSignature,
                urls,
                urlsSignature,
                line,
                last);
    return with.apply(key.sign(with.apply("").textWithKeys().getBytes(UTF_8)));
  }

  /** {@return those fingerprints; none unless the backup's signer has signed them} */
  public Map<String, String> signedKeys() {
    return keys.isEmpty()
            || !SigningKey.verifies(signer, textWithKeys().getBytes(UTF_8), keysSignature)
        ? Map.of()
        : Stream.of(keys.split(" ", -1))
            .map(owner -> owner.split("=", 2))
            .collect(
                Collectors.toMap(parts -> URLDecoder.decode(parts[0], UTF_8), parts -> parts[1]));
  }

  private static String encode(List<URI> all) {
    return all.stream()
        .map(url -> URLEncoder.encode(url.toString(), UTF_8))
        .collect(Collectors.joining(","));
  }

  private static List<URI> decode(String all) {
    return Stream.of(all.split(",", -1))
        .filter(url -> !url.isEmpty())
        .map(url -> URI.create(URLDecoder.decode(url, UTF_8)))
        .toList();
  }

  /**
   * {@return the signed members, with their URLs if those are signed too} Their roles are not
   * recorded.
   */
  public List<EtcdMember> locatedMembers() {
    Map<String, String> names = signedMembers();
    return (hasSignedUrls()
            ? Stream.of(urls.split(" ", -1))
            : names.keySet().stream().sorted().map(id -> id + "=="))
        .map(member -> member.split("=", 3))
        .map(parts ->
            new EtcdMember(
                parts[0],
                names.getOrDefault(parts[0], ""),
                decode(parts[1]),
                decode(parts[2]),
                EtcdMember.Role.VOTER))
        .toList();
  }

  /** {@return the members' names by their ids; none unless the backup's signer has signed them} */
  public Map<String, String> signedMembers() {
    if (members.isEmpty()
        || !SigningKey.verifies(signer, textWithMembers().getBytes(UTF_8), membersSignature)) {
      return Map.of();
    }
    return Stream.of(members.split(" ", -1))
        .map(member -> member.split("=", 2))
        .collect(Collectors.toMap(parts -> parts[0], parts -> URLDecoder.decode(parts[1], UTF_8)));
  }

  /**
   * {@return the content of a file} The signature is not checked.
   *
   * @throws IllegalArgumentException with the reason, if it is no such file of this version
   */
  public static SignatureFile parse(byte[] bytes) {
    Map<String, String> values = new HashMap<>();
    AsciiText.lines(bytes).stream()
        .map(line -> line.split(":", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> values.put(parts[0].strip(), parts[1].strip()));
    Function<String, String> value =
        key ->
            Optional.ofNullable(values.get(key))
                .orElseThrow(
                    () -> new IllegalArgumentException("it has no line '%s'".formatted(key)));
    if (!value.apply(FORMAT).equals("" + Manifest.FORMAT)) {
      throw new IllegalArgumentException(
          "it has another format than %s, so it may be from a newer release"
              .formatted(Manifest.FORMAT));
    }
    try {
      return new SignatureFile(
          value.apply("cluster"),
          Instant.parse(value.apply("time")),
          Long.parseLong(value.apply("revision")),
          !value.apply("stale").equals("false"),
          Integer.parseInt(value.apply("gaps")),
          Long.parseLong(value.apply("length")),
          value.apply("sha256"),
          value.apply("signer"),
          value.apply("signature"),
          values.getOrDefault("members", ""),
          values.getOrDefault("members-signature", ""),
          values.getOrDefault("urls", ""),
          values.getOrDefault("urls-signature", ""),
          values.getOrDefault("keys", ""),
          values.getOrDefault("keys-signature", ""));
    } catch (DateTimeParseException | NumberFormatException e) {
      throw new IllegalArgumentException("its time or one of its numbers is not valid", e);
    }
  }

  /**
   * {@return whether the signer that it names has signed these values} Without its members, a
   * copy's backup would count as the cluster's own.
   */
  public boolean isIntact() {
    return SigningKey.verifies(signer, signedText().getBytes(UTF_8), signature)
        && ((members + membersSignature).isEmpty() || !signedMembers().isEmpty())
        && ((urls + urlsSignature).isEmpty() || hasSignedUrls());
  }

  private boolean hasSignedUrls() {
    return !urls.isEmpty()
        && SigningKey.verifies(signer, textWithUrls().getBytes(UTF_8), urlsSignature);
  }

  /** {@return whether a backup's manifest says the same} */
  public boolean describes(Manifest manifest) {
    return cluster.equals(manifest.cluster())
        && time.toString().equals(manifest.time())
        && revision == manifest.revision()
        && stale == manifest.stale()
        && gaps == manifest.gaps().size();
  }

  /** {@return the name that the backup was given} */
  public BackupName name() {
    return BackupName.of(cluster, time, revision);
  }

  /** {@return the file's content} */
  public String text() {
    return keys.isEmpty()
        ? textBeforeKeys()
        : textWithKeys() + "keys-signature: " + keysSignature + "\n";
  }

  private String textWithKeys() {
    return textBeforeKeys() + "keys: " + keys + "\n";
  }

  private String textBeforeKeys() {
    return urls.isEmpty()
        ? textBeforeUrls()
        : textWithUrls() + "urls-signature: " + urlsSignature + "\n";
  }

  private String textWithUrls() {
    return textBeforeUrls() + "urls: " + urls + "\n";
  }

  private String textBeforeUrls() {
    return members.isEmpty()
        ? textWithSignature()
        : textWithMembers() + "members-signature: " + membersSignature + "\n";
  }

  private String textWithMembers() {
    return textWithSignature() + "members: " + members + "\n";
  }

  private String textWithSignature() {
    return signedText() + "signature: " + signature + "\n";
  }

  private String signedText() {
    return String.join(
        "\n",
        FORMAT + ": " + Manifest.FORMAT,
        "cluster: " + cluster,
        "time: " + time,
        "revision: " + revision,
        "stale: " + stale,
        "gaps: " + gaps,
        "length: " + length,
        "sha256: " + sha256,
        "signer: " + signer,
        "");
  }
}
