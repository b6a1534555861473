package io.clusterrecovery.site.internal.sitefile;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.site.InvalidSiteException;
import io.clusterrecovery.site.SiteSection;
import java.lang.invoke.MethodHandles;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The work on a site file's text that {@link SiteSection} does not show to callers. That class
 * implements it, because its public methods cannot show an internal type.
 */
public abstract class SiteSyntax {
  private static volatile @Nullable SiteSyntax implementation;

  /** Called once by {@link SiteSection}. */
  public static void implementBy(SiteSyntax syntax) {
    implementation = SetOnce.value("implementation", implementation, syntax);
  }

  public static SiteSyntax get() {
    try {
      MethodHandles.lookup().ensureInitialized(SiteSection.class);
    } catch (IllegalAccessException e) {
      throw new LinkageError("SiteSection is public", e);
    }
    return requireNonNull(implementation);
  }

  /**
   * {@return the top of a file}
   *
   * @param origin the file that this one is a copy of, or itself: relative paths are seen from
   *     there
   * @throws InvalidSiteException if it is no YAML
   */
  public abstract SiteSection parse(String text, Path file, Path origin);

  /**
   * {@return the file's text with these entries in the map of a key} The rest keeps its comments.
   */
  public abstract String replaceIn(SiteSection top, String text, String key, List<String> lines);

  /** {@return the top of a file, with one key as another text has it} */
  public abstract SiteSection withKeyOf(SiteSection top, String text, String key);

  /** Gives each text of a list to a setter, and adds the text's line to the setter's complaint. */
  public abstract void passEach(SiteSection section, String key, Consumer<String> setter);

  /** {@return the failure for a mistake that has no line} */
  public abstract InvalidSiteException invalid(String message);
}
