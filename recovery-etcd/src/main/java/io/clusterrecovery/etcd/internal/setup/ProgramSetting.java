package io.clusterrecovery.etcd.internal.setup;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * One setting of a program.
 *
 * @param name as it is written: {@code --cert-file}, {@code ETCD_CERT_FILE} or {@code clientCAFile}
 * @param value the elements of a list are joined by commas
 * @param file the configuration file or kubeconfig that has it; empty for a flag or a variable
 * @param section the keys and list positions above it in that file, such as {@code
 *     /servingInfo/namedCertificates/0}; empty at the top
 */
public record ProgramSetting(String name, String value, String file, String section) {
  /** Makes a setting outside any section. */
  public ProgramSetting(String name, String value, String file) {
    this(name, value, file, "");
  }

  /** {@return whether it is one of these flags, in any of the three spellings} */
  public boolean is(String... flags) {
    return Stream.of(flags).map(ProgramSetting::keyOf).anyMatch(key()::equals);
  }

  String key() {
    return keyOf(name);
  }

  private static String keyOf(String name) {
    return name.replaceAll("^ETCD_|[-_]", "").toLowerCase(Locale.ROOT);
  }

  public List<String> values() {
    return Stream.of(value.split(",", -1))
        .map(String::strip)
        .filter(one -> !one.isEmpty())
        .toList();
  }

  /** Leaves out the value, which may be a secret. */
  @Override
  public String toString() {
    return file.isEmpty() ? name : name + " in " + file;
  }
}
