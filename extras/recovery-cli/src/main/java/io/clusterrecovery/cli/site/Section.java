package io.clusterrecovery.cli.site;

import io.clusterrecovery.site.SiteSection;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A map in a site file.
 *
 * @deprecated use {@link SiteSection}, to which each method delegates
 */
@Deprecated
public final class Section {
  private final SiteSection section;

  private Section(SiteSection section) {
    this.section = section;
  }

  /** {@return a section that delegates to this one} */
  public static Section of(SiteSection section) {
    return new Section(section);
  }

  /** {@return the section that this one delegates to} */
  public SiteSection delegate() {
    return section;
  }

  /** Refuses keys other than these. */
  public Section only(Collection<String> keys) {
    SiteFileException.translating(() -> section.only(keys));
    return this;
  }

  /** {@return all keys, in their order} */
  public List<String> keys() {
    return section.keys();
  }

  /** {@return the text of a key that has to be there} */
  public String text(String key) {
    return SiteFileException.translating(() -> section.text(key));
  }

  /** {@return the text of a key, if it is there and not empty} */
  public Optional<String> optional(String key) {
    return SiteFileException.translating(() -> section.optional(key));
  }

  /** {@return the texts of a list; one text counts as a list of one} */
  public List<String> texts(String key) {
    return SiteFileException.translating(() -> section.texts(key));
  }

  /** {@return the path of a key} */
  public Optional<Path> path(String key) {
    return SiteFileException.translating(() -> section.path(key));
  }

  /** {@return the URL of a key} */
  public Optional<URI> url(String key) {
    return SiteFileException.translating(() -> section.url(key));
  }

  /** {@return the port of a key, or the given one} */
  public int port(String key, int otherwise) {
    return SiteFileException.translating(() -> section.port(key, otherwise));
  }

  /** {@return the map of a key; an empty one if it is not there} */
  public Section section(String key) {
    return new Section(SiteFileException.translating(() -> section.section(key)));
  }

  /** {@return whether the value of a key is a map} */
  public boolean isSection(String key) {
    return section.isSection(key);
  }

  /** {@return the value of a key as YAML; "" if it is not there} */
  public String yaml(String key) {
    return section.yaml(key);
  }

  /** {@return why the value of a key cannot be used, as an exception that names its line} */
  public SiteFileException wrong(String key, String problem) {
    return new SiteFileException(section.wrong(key, problem));
  }

  @Override
  public String toString() {
    return section.toString();
  }
}
