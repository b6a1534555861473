package io.clusterrecovery.backup;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.internal.archive.AsciiText;
import io.clusterrecovery.backup.internal.archive.BackupName;
import io.clusterrecovery.backup.internal.archive.SignatureFile;
import io.clusterrecovery.internal.shared.files.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;

/**
 * A backup's file with what its signature file says. Decrypts nothing.
 *
 * @param signed empty if the signature file is missing or unreadable
 */
record StoredBackup(BackupStore store, Backup backup, Optional<SignatureFile> signed) {
  private static final int BUFFER = 256 << 10;

  /**
   * {@return a backup in a store, judged by its signature file} Reads that file, if it is among
   * these.
   */
  static StoredBackup of(
      BackupStore store, BackupStore.Entry file, boolean hasSignature, OriginProofRules trust) {
    String name = file.name();
    OriginProofRules.Judged judged = judge(store, file, hasSignature, trust);
    Optional<BackupName> parts = judged.signed().map(SignatureFile::name);
    Optional<BackupName> named = BackupName.parse(name);
    // An old backup under a new name must not pass for a young one.
    Optional<Refusal> problem =
        judged
            .problem()
            .or(() ->
                named.isPresent() && !named.equals(parts)
                    ? judged.signed().map(signed -> OriginProofRules.misnamed(name, signed))
                    : Optional.empty());
    BackupName shown = named.or(() -> parts).orElse(new BackupName("", Instant.EPOCH, 0));
    return new StoredBackup(
        store,
        new Backup(
            name,
            shown.time(),
            shown.revision(),
            file.length(),
            judged.signed().filter(SignatureFile::stale).isPresent(),
            judged.signed().map(SignatureFile::gaps).orElse(0),
            problem),
        judged.signed());
  }

  private static OriginProofRules.Judged judge(
      BackupStore store, BackupStore.Entry file, boolean hasSignature, OriginProofRules trust) {
    try {
      return trust.judge(
          file.name(),
          file.length(),
          hasSignature ? Optional.of(signatureFile(store, file.name())) : Optional.empty());
    } catch (RefusedException e) {
      if (!isOfOneFile(e)) {
        throw e;
      }
      return new OriginProofRules.Judged(Optional.empty(), Optional.of(e.refusals().get(0)));
    }
  }

  /** {@return whether other files of the store may be readable after this failure} */
  static boolean isOfOneFile(RefusedException failure) {
    return switch (failure.code()) {
      case INTERRUPTED, CLOUD_BUSY, CLOUD_UNREACHABLE, CLOUD_CREDENTIALS_EXPIRED, CLOCK_SKEW ->
          false;
      default -> true;
    };
  }

  /** {@return this with a further problem, unless it has one} */
  StoredBackup doubted(Optional<Refusal> why) {
    return new StoredBackup(
        store,
        new Backup(
            backup.name(),
            backup.time(),
            backup.revision(),
            backup.length(),
            backup.stale(),
            backup.gaps(),
            backup.problem().or(() -> why)),
        signed);
  }

  private static byte[] signatureFile(BackupStore store, String name) {
    try (InputStream in = store.read(name + BackupName.SIGNATURE)) {
      return in.readNBytes(AsciiText.LIMIT);
    } catch (IOException e) {
      throw unreadable(store, name + BackupName.SIGNATURE, e);
    }
  }

  /**
   * Reads the whole file, and compares it with the signed length and digest, if there are any.
   *
   * @return its SHA-256
   * @throws RefusedException if it differs, or cannot be read
   */
  String copyTo(OutputStream out, RunContext run) {
    MessageDigest digest = Sha256.newDigest();
    PercentReporter meter = new PercentReporter(run, "the backup", "this machine", backup.length());
    byte[] buffer = new byte[BUFFER];
    long length = 0;
    try (InputStream in = store.read(backup.name())) {
      for (int count; length <= backup.length() && (count = in.read(buffer)) >= 0; ) {
        digest.update(buffer, 0, count);
        out.write(buffer, 0, count);
        length += count;
        meter.accept(length);
      }
    } catch (IOException e) {
      throw unreadable(store, backup.name(), e);
    }
    String sha256 = HexFormat.of().formatHex(digest.digest());
    long read = length;
    signed
        .flatMap(file -> OriginProofRules.otherBytes(backup.name(), read, sha256, file))
        .ifPresent(why -> {
          throw new RefusedException(why, null);
        });
    return sha256;
  }

  static RefusedException unreadable(BackupStore store, String name, IOException e) {
    return refused(
        Code.FILE_UNREADABLE,
        "%s in %s cannot be read: %s.".formatted(name, store, FailureText.of(e)),
        "Check the store, then try again.",
        e);
  }
}
