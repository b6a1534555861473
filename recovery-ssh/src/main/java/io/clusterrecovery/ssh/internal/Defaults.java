package io.clusterrecovery.ssh.internal;

/** The defaults for a connection where neither the caller nor a configuration says otherwise. */
public final class Defaults {
  public static final int PORT = 22;
  public static final int CONNECT_SECONDS = 15;
  public static final int RECONNECT_SECONDS = 120;

  private Defaults() {}
}
