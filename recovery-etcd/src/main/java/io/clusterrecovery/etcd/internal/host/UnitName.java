package io.clusterrecovery.etcd.internal.host;

import java.util.regex.Pattern;

/** systemd's rules for the name of a unit. */
public final class UnitName {
  private static final Pattern FORM = Pattern.compile("[A-Za-z0-9:_.\\\\@][A-Za-z0-9:_.\\\\@-]*");

  private UnitName() {}

  public static String require(String name) {
    if (!FORM.matcher(name).matches()) {
      throw new IllegalArgumentException("not the name of a systemd unit: '" + name + "'");
    }
    return name;
  }
}
