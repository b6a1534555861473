package io.clusterrecovery.internal.shared.files;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * The build of the SDK, as the manifest of this class's jar names it. Each value is "unknown"
 * without that manifest.
 *
 * @param commit ends in {@code -dirty} if the checkout had uncommitted changes
 */
public record SdkBuild(String version, String commit) {
  public static final SdkBuild OWN = read(SdkBuild.class.getResource("SdkBuild.class"));

  /**
   * The keys are the SDK's own, because the manifest of a fat jar describes the caller's program.
   */
  static SdkBuild read(@Nullable URL classFile) {
    Attributes entries = classFile == null ? new Attributes() : readManifest(classFile);
    return new SdkBuild(
        Objects.requireNonNullElse(entries.getValue("Recovery-Version"), "unknown"),
        Objects.requireNonNullElse(entries.getValue("Recovery-Commit"), "unknown"));
  }

  private static Attributes readManifest(URL classFile) {
    String path = SdkBuild.class.getName().replace('.', '/') + ".class";
    String manifest = classFile.toString().replace(path, JarFile.MANIFEST_NAME);
    try (InputStream content = URI.create(manifest).toURL().openStream()) {
      return new Manifest(content).getMainAttributes();
    } catch (IOException | IllegalArgumentException e) {
      return new Attributes();
    }
  }

  @Override
  public String toString() {
    return "%s (commit %s)".formatted(version, commit);
  }
}
