package io.clusterrecovery.etcd.internal.snapshot;

import io.clusterrecovery.Code;
import java.io.IOException;

/** A packed file that needs more than a limit allows. The message continues "The file …". */
final class OverLimitException extends IOException {
  private static final long serialVersionUID = 1L;

  private final Code code;

  OverLimitException(String found) {
    this(Code.FILE_TOO_LARGE, found);
  }

  OverLimitException(Code code, String found) {
    super(found);
    this.code = code;
  }

  Code code() {
    return code;
  }
}
