package io.clusterrecovery.backup.internal.extract;

import java.io.IOException;

/** One value of etcd cannot be decrypted or decoded. The message never quotes the object's data. */
public final class UnreadableValueException extends IOException {

  private static final long serialVersionUID = 1L;

  UnreadableValueException(String reason) {
    super(reason);
  }
}
