package io.clusterrecovery.bench;

/** A part is missing and cannot be had. */
public final class PartMissingException extends RuntimeException {
  public PartMissingException(String message, Throwable cause) {
    super(message, cause);
  }

  public PartMissingException(String message) {
    super(message);
  }
}
