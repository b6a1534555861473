package io.clusterrecovery.site.internal.sitefile;

import io.clusterrecovery.site.SiteSection;
import java.util.Optional;

/** A way to connect other than the default, with its names in the site file and the command. */
public enum SshChoice {
  SYSTEM_SSH("system", true, "--system-ssh"),
  NO_FORWARDING("forwarding", false, "--no-forwarding");

  private final String key;
  private final boolean value;
  private final String option;

  SshChoice(String key, boolean value, String option) {
    this.key = key;
    this.value = value;
    this.option = option;
  }

  public boolean isIn(SiteSection ssh) {
    return SiteValue.flag(ssh, key).equals(Optional.of(value));
  }

  String siteLine() {
    return key + ": " + value;
  }

  public String option() {
    return option;
  }
}
