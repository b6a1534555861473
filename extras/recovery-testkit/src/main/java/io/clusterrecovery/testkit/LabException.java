package io.clusterrecovery.testkit;

/** Says that the lab could not be brought to the state that was asked for, and what was found. */
public class LabException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Tells what was found. */
  public LabException(String message) {
    super(message);
  }

  /** Tells what was found, and why. */
  public LabException(String message, Throwable cause) {
    super(message, cause);
  }
}
