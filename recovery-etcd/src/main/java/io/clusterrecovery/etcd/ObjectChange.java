package io.clusterrecovery.etcd;

import io.clusterrecovery.Printable;

/**
 * An object that differs between two databases.
 *
 * @param kind the kind of the object, as written in its key: {@code configmaps}, {@code nodes},
 *     {@code widgets.example.com}
 * @param name its name, after its namespace if it has one: {@code kube-system/coredns}
 * @param what how it differs
 */
public record ObjectChange(String kind, String name, What what) {

  /** The kind of difference. */
  public enum What {
    /** It is only in the second database. */
    CREATED,
    /** It is in both, with other content. */
    CHANGED,
    /** It is only in the first. */
    DELETED
  }

  /** {@return the words of {@link #toString()}, with control characters as they are} */
  public String phrase() {
    return "%s %s %s".formatted(what.name().toLowerCase(java.util.Locale.ROOT), kind, name);
  }

  @Override
  public String toString() {
    return Printable.line(phrase());
  }
}
