package io.clusterrecovery.aws.internal.dns;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the texts by which external-dns, and others after its pattern, mark a record as theirs.
 *
 * <p>external-dns has written them at the name of the record (until 0.17) and at that name with the
 * type before it (since 0.12), where an alias was a CNAME for long. Its user may have chosen a
 * prefix or a suffix for the first label (external-dns, "The TXT registry", read 2026). The zone
 * does not tell which, so a text belongs to the record whose name explains it best. A text can also
 * be left from a deleted record with a longer name, so a prefix or suffix needs evidence.
 */
final class RecordOwners {
  private static final Set<String> TYPES = Set.of("a", "aaaa", "cname", "srv", "ns", "mx", "naptr");
  private static final Pattern ENCRYPTED = Pattern.compile("\"?[A-Za-z0-9+/_-]{40,}={0,2}\"?");

  private static final String EXTERNAL_DNS = "heritage=external-dns";

  /** Words that people choose as a prefix or suffix, and hardly as a part of a host's name. */
  private static final Pattern TELLING = Pattern.compile("[._]|txt|dns|owner|heritage|registry");

  private final ZoneSeen zone;

  RecordOwners(ZoneSeen zone) {
    this.zone = zone;
  }

  /** {@return the text that marks this record, with its name} */
  Optional<String> of(RecordId id) {
    return mark(id, true);
  }

  /** {@return a text that marks this record only if the rest of its name is a prefix or suffix} */
  Optional<String> doubtful(RecordId id) {
    return mark(id, false);
  }

  private Optional<String> mark(RecordId id, boolean certain) {
    return texts()
        .filter(text -> affix(text, id).filter(a -> isCertain(a, text) == certain).isPresent())
        .map(text -> String.join(" ", text.values()) + " at " + text.id().name())
        .min(Comparator.naturalOrder());
  }

  private Stream<RecordSeen> texts() {
    return zone.records().values().stream()
        .flatMap(List::stream)
        .filter(record -> record.type().equals("TXT"));
  }

  /** {@return the rest of the text's name, if the text can be a mark of that record} */
  private Optional<Affix> affix(RecordSeen text, RecordId id) {
    return Affix.of(text.id().name(), id.name())
        .filter(found -> found.isFor(types(id)))
        .filter(found ->
            found.length() == 0
                ? says(text, "heritage=")
                    || (found.hasType() && text.values().stream().anyMatch(RecordOwners::isCipher))
                : says(text, EXTERNAL_DNS)
                    && affixes(text).noneMatch(other -> other.length() < found.length()));
  }

  /** A program uses one prefix or suffix for all its records. */
  private boolean isCertain(Affix affix, RecordSeen text) {
    return affix.length() == 0
        || TELLING.matcher(affix.rest()).find()
        || texts()
            .filter(other -> says(other, EXTERNAL_DNS) && other.id().name().contains(affix.rest()))
            .filter(other -> !sameRecord(other, text))
            .flatMap(this::affixes)
            .anyMatch(other -> other.rest().equals(affix.rest()));
  }

  /** Versions 0.12 to 0.17 write two texts for each record, with and without its type. */
  private static boolean sameRecord(RecordSeen one, RecordSeen other) {
    return Affix.withoutTypes(one.id().name()).equals(Affix.withoutTypes(other.id().name()));
  }

  private Stream<Affix> affixes(RecordSeen text) {
    return zone.records().values().stream()
        .flatMap(List::stream)
        .filter(other -> !other.type().equals("TXT"))
        .flatMap(other -> Affix.of(text.id().name(), other.id().name()).stream());
  }

  private static boolean says(RecordSeen text, String words) {
    return text.values().stream().anyMatch(value -> value.contains(words));
  }

  private static boolean isCipher(String value) {
    return ENCRYPTED.matcher(value).matches();
  }

  private Set<String> types(RecordId id) {
    Set<String> types = new HashSet<>(Set.of(id.type().toLowerCase(Locale.ROOT)));
    if (zone.named(id.name(), id.type()).stream().anyMatch(r -> r.set().aliasTarget() != null)) {
      types.add("cname");
    }
    return types;
  }

  /**
   * The part of a TXT record's first label that is not the owned record's name.
   *
   * @param types the types of records in it
   * @param length how long the rest is
   * @param rest the rest, without hyphens at its ends
   */
  private record Affix(Set<String> types, int length, String rest) {

    static Optional<Affix> of(String text, String record) {
      int dot = record.indexOf('.');
      String first = dot < 0 ? record : record.substring(0, dot);
      String domain = dot < 0 ? "" : record.substring(dot);
      if (!text.endsWith(domain) || text.length() < record.length()) {
        return Optional.empty();
      }
      String label = text.substring(0, text.length() - domain.length());
      Stream<String> before =
          label.endsWith(first)
              ? Stream.of(label.substring(0, label.length() - first.length()))
              : Stream.empty();
      Stream<String> around =
          TYPES.stream()
              .map(type -> type + "-")
              .filter(type -> isFirst(type + first, label))
              .map(type -> type + label.substring(type.length() + first.length()));
      Stream<String> after =
          isFirst(first, label) ? Stream.of(label.substring(first.length())) : Stream.empty();
      return Stream.of(before, around, after)
          .flatMap(each -> each)
          .map(Affix::parsed)
          .min(Comparator.comparingInt(Affix::length));
    }

    /** With a dot behind it, the text is of a record in a domain below. */
    private static boolean isFirst(String part, String label) {
      return label.startsWith(part) && !label.startsWith(".", part.length());
    }

    private static Affix parsed(String affix) {
      Set<String> types = new HashSet<>(Arrays.asList(affix.split("[^a-z0-9]+", -1)));
      types.retainAll(TYPES);
      int ofTypes = types.stream().mapToInt(type -> type.length() + 1).sum();
      return new Affix(types, Math.max(0, affix.length() - ofTypes), withoutTypes(affix));
    }

    static String withoutTypes(String name) {
      return Stream.of(name.split("-", -1))
          .filter(part -> !part.isEmpty() && !TYPES.contains(part))
          .collect(Collectors.joining("-"));
    }

    boolean hasType() {
      return !types.isEmpty();
    }

    boolean isFor(Set<String> wanted) {
      return types.isEmpty() || types.stream().anyMatch(wanted::contains);
    }
  }
}
