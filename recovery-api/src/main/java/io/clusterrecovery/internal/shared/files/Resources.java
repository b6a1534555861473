package io.clusterrecovery.internal.shared.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Reads the files that the SDK's jars contain. */
public final class Resources {
  private Resources() {}

  /**
   * {@return a resource as UTF-8 text}
   *
   * @param owner a class of the module that has the resource
   * @param name relative to the owner's package, unless it begins with a slash
   */
  public static String text(Class<?> owner, String name) {
    try (InputStream in = owner.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException(name + " is missing from the jar of " + owner.getName());
      }
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(name + " cannot be read", e);
    }
  }
}
