package io.clusterrecovery.aws.internal.dns;

import java.util.Optional;

/** The caller's way to name the zone. */
public sealed interface ZoneChoice {

  /** By its id. */
  record ById(String id) implements ZoneChoice {
    @Override
    public String toString() {
      return id;
    }
  }

  /** By its name alone, which no other zone may have. */
  record Named(String name) implements ZoneChoice {
    @Override
    public String toString() {
      return "zone " + name;
    }
  }

  /**
   * By its name and kind.
   *
   * @param name without the dot at the end
   * @param vpc the id of a VPC that a private zone must be of; empty for any
   */
  record ByName(String name, boolean isPrivate, Optional<String> vpc) implements ZoneChoice {
    @Override
    public String toString() {
      String kind = isPrivate ? "private" : "public";
      return "%s zone %s%s".formatted(kind, name, vpc.map(id -> " of " + id).orElse(""));
    }
  }
}
