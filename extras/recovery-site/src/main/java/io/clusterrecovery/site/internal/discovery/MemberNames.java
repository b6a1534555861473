package io.clusterrecovery.site.internal.discovery;

/** Compares the name in etcd's settings with that of a member. */
public final class MemberNames {
  /**
   * The name of an etcd that has started without its settings (etcd's {@code embed.DefaultName}).
   */
  public static final String DEFAULT = "default";

  private MemberNames() {}

  /** {@return whether a name, such as none, can be that of this member} */
  public static boolean fits(String name, String member) {
    return name.isEmpty() || name.equals(DEFAULT) || name.equals(member);
  }
}
