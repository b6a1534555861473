package io.clusterrecovery.site;

/**
 * A site file that cannot be used. The message names the file, the line and what is valid there.
 */
public final class InvalidSiteException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  InvalidSiteException(String message) {
    super(message);
  }
}
