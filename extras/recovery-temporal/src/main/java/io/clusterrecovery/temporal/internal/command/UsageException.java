package io.clusterrecovery.temporal.internal.command;

/** The command line, or a file that it names, cannot be used. The message says why. */
public final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UsageException(String message) {
    super(message);
  }
}
