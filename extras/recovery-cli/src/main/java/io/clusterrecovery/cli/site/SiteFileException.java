package io.clusterrecovery.cli.site;

import io.clusterrecovery.site.InvalidSiteException;
import java.util.function.Supplier;

/**
 * A site file that cannot be used. The message names the file, the line and what is valid there.
 */
public final class SiteFileException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  SiteFileException(InvalidSiteException cause) {
    super(cause.getMessage(), cause);
  }

  /** The classes of this package throw the exception that they were released with. */
  static <T> T translating(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (InvalidSiteException e) {
      throw new SiteFileException(e);
    }
  }
}
