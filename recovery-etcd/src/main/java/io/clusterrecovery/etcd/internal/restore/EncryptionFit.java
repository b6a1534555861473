package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EncryptedBy;
import io.clusterrecovery.etcd.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Whether the API server on the survivor can read what the snapshot holds encrypted: a pure
 * function of what was seen. By name; whether a key of that name is the same key, only reading an
 * object tells.
 */
public final class EncryptionFit {
  private final List<EncryptedBy> used;
  private final HostEncryption seen;

  private final Optional<String> apiHost;

  private EncryptionFit(List<EncryptedBy> used, HostEncryption seen, Optional<String> apiHost) {
    this.apiHost = apiHost;
    this.used = used;
    this.seen = seen;
  }

  /** Compares the encryption of the snapshot's objects with the host's keys. */
  static EncryptionFit of(Snapshot snapshot, HostEncryption seen) {
    return new EncryptionFit(used(snapshot), seen, Optional.empty());
  }

  /** {@return this for the host of that name; without a name, for the survivor} */
  EncryptionFit on(Optional<String> host) {
    return new EncryptionFit(used, seen, host);
  }

  private String where() {
    return apiHost.orElse("the survivor");
  }

  /** Whether there is anything to look for. */
  static boolean needed(Snapshot snapshot) {
    return !used(snapshot).isEmpty();
  }

  void tell(Plan.Builder plan) {
    if (seen instanceof HostEncryption.Read read) {
      plan.fact(
          apiHost.orElse("survivor") + "'s encryption",
          read.file() + " lists " + read.config().describe());
    } else if (seen instanceof HostEncryption.NoApiServer) {
      plan.warn(
          apiHost.orElse("The survivor")
              + " has no API server, so the SDK did not check whether it has the encryption keys"
              + " of the snapshot: "
              + used);
    }
    refusals().forEach(plan::refuse);
  }

  private List<Refusal> refusals() {
    List<Refusal> refusals = new ArrayList<>();
    if (seen instanceof HostEncryption.None) {
      refusals.add(
          missing("the API server has no flag --encryption-provider-config", used.toString()));
    } else if (seen instanceof HostEncryption.Unread unread) {
      refusals.add(
          missing("the SDK could not read the encryption keys: " + unread.why(), used.toString()));
    } else if (seen instanceof HostEncryption.Read read) {
      read(read, refusals);
    }
    return refusals;
  }

  private void read(HostEncryption.Read read, List<Refusal> refusals) {
    for (EncryptedBy each : used) {
      if (!read.config().names(each)) {
        refusals.add(missing(read.file() + " does not list that key", each.toString()));
      } else if (each.provider().equals("kms") && read.silent().contains(each.key())) {
        refusals.add(
            new Refusal(
                Code.KMS_SILENT,
                "The snapshot has objects encrypted by the KMS plugin '%s', but the plugin does not answer at its socket %s on %s."
                    .formatted(each.key(), read.config().plugins().get(each.key()), where()),
                "Start the plugin on " + where() + ", then plan again."));
      }
    }
  }

  private Refusal missing(String why, String what) {
    return new Refusal(
        Code.ENCRYPTION_KEY_MISSING,
        "The snapshot has objects encrypted by %s. On %s, %s.".formatted(what, where(), why),
        "Put an EncryptionConfiguration with that key on "
            + where()
            + ", and name its file in the API server's flag --encryption-provider-config. Restart the API server if it runs without that flag.");
  }

  /** {@return the keys and plugins that the snapshot's objects are encrypted by} */
  public static List<EncryptedBy> used(Snapshot snapshot) {
    return snapshot.contents().kubernetes().encryption().stream()
        .filter(each -> !each.provider().equals("identity"))
        .toList();
  }
}
