package io.clusterrecovery.cli.site;

/**
 * A site file that cannot be used. The message names the file, the line and what is valid there.
 */
public final class SiteFileException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  SiteFileException(String message) {
    super(message);
  }
}
