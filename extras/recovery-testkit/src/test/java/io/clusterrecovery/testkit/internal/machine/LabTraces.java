package io.clusterrecovery.testkit.internal.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

/** Looks for what a lab may leave behind. */
public final class LabTraces {
  private LabTraces() {}

  public static void assertNone(String id) {
    Path folder = LabPaths.state().resolve(id);
    assertThat(folder).doesNotExist();
    assertThat(Mounts.under(folder)).isEmpty();
    assertThat(Cgroups.of(id).areThere()).isFalse();
    assertThat(found("ps -eo args", id)).isEmpty();
    assertThat(found("find /run /tmp -name '*" + id + "*' 2>/dev/null || true", id)).isEmpty();
  }

  private static String found(String command, String id) {
    return Exec.ok("sh", "-c", "(" + command + ") | grep -v grep | grep -- '" + id + "' || true");
  }
}
