package io.clusterrecovery.drill.outages;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterrecovery.testkit.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Describes a lab in {@code site.yaml}, and makes the keys for its backups as the manual does. */
final class BackupSite {
  private static final String SECTION =
      "\nbackup:\n  store: backups\n  recipients: [%s]\n  signingKey: signing.pem\n  signers: [%s]\n  clusterUid: %s\n";

  private static final String AWS =
      "aws:\n  endpoint: %s\n  region: us-east-1\n  targetGroups: ['%s', '%s']\n";

  private BackupSite() {}

  /** {@return the section for a lab's target groups} */
  static String aws(Lab lab) {
    return AWS.formatted(lab.awsEndpoint(), lab.internalTargetGroup(), lab.externalTargetGroup());
  }

  /**
   * Writes the site file, {@code key.txt} and {@code signing.pem}. The store is the folder {@code
   * backups}.
   */
  static void write(OutageLab lab, String clusterUid, String moreLines) throws IOException {
    lab.recover("init master-0 -o site.yaml");
    append(lab, clusterUid, moreLines);
  }

  /** Likewise, for a site file that exists. */
  static void append(OutageLab lab, String clusterUid, String moreLines) throws IOException {
    String recipient = typed(lab, "age-keygen -o key.txt 2> /dev/null && age-keygen -y key.txt");
    String signer =
        typed(
            lab,
            "openssl genpkey -algorithm ed25519 -out signing.pem && openssl pkey -in signing.pem -pubout | sed -n 2p");
    Files.writeString(
        lab.folder().resolve("site.yaml"),
        SECTION.formatted(recipient, signer, clusterUid) + moreLines,
        StandardOpenOption.APPEND);
  }

  /** {@return the UID of a lab's Kubernetes cluster} */
  static String uid(OutageLab lab) {
    return lab.kubectl(
        "master-0", "get", "namespace", "kube-system", "-o=jsonpath={.metadata.uid}");
  }

  /** {@return what a line has printed} It must succeed. */
  static String typed(OutageLab lab, String line) {
    OutageLab.Typed typed = lab.type(line);
    OutageLab.require(typed);
    return typed.screen().strip();
  }

  /**
   * {@return the files on the operator's machine that have a private key, or this text, in the
   * clear}
   */
  static List<String> unencrypted(OutageLab lab, String stored) throws IOException {
    List<String> found = new ArrayList<>();
    String key =
        Files.readAllLines(lab.folder().resolve("key.txt")).stream()
            .filter(line -> !line.startsWith("#"))
            .findFirst()
            .orElseThrow();
    for (Path folder :
        List.of(lab.folder().resolve("state"), lab.folder().resolve("backups"), lab.temporary())) {
      try (Stream<Path> files = Files.exists(folder) ? Files.walk(folder) : Stream.empty()) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          String text = new String(Files.readAllBytes(file), ISO_8859_1);
          if (Stream.of(stored, "PRIVATE KEY-----", key).anyMatch(text::contains)) {
            found.add(file.toString());
          }
        }
      }
    }
    return found;
  }
}
