package io.clusterrecovery.cli.site;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.Master;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A master in a site file.
 *
 * @param host its name and address
 * @param ssh how SSH calls the host; its address if the file does not say
 * @param peerUrl where other members of etcd reach it, if that does not follow from the address
 * @param dns its record in DNS, if it has one
 */
public record SiteMaster(Master host, String ssh, Optional<URI> peerUrl, Optional<String> dns) {
  static final List<String> KEYS = List.of("address", "alsoAt", "ssh", "peerUrl", "dns");

  private static String address(Section section, String key, Predicate<String> valid) {
    String address = section.text(key);
    if (!valid.test(address)) {
      throw section.wrong(key, "'%s' is not an IP address".formatted(address));
    }
    return address;
  }

  /**
   * Reads {@code NAME: ADDRESS}, or a map with more about it.
   *
   * @param valid tells whether a text is an address
   */
  static SiteMaster read(Section masters, String name, Predicate<String> valid) {
    if (!masters.isSection(name)) {
      String address = address(masters, name, valid);
      return new SiteMaster(new Master(name, address), address, Optional.empty(), Optional.empty());
    }
    Section more = masters.section(name).only(KEYS);
    String address = address(more, "address", valid);
    return new SiteMaster(
        withFurther(new Master(name, address), more),
        more.optional("ssh").orElse(address),
        more.url("peerUrl"),
        more.optional("dns"));
  }

  private static Master withFurther(Master master, Section settings) {
    String[] more = settings.texts("alsoAt").toArray(String[]::new);
    try {
      return master.alsoAt(more);
    } catch (IllegalArgumentException e) {
      throw settings.wrong("alsoAt", FailureText.of(e));
    }
  }

  /**
   * {@return the peer URL for whoever takes this master's place} A name in it leads there once DNS
   * is corrected, an address does not.
   */
  public URI peerUrlAt(Master now) {
    String own = bracketed(host);
    return peerUrl
        .map(
            url ->
                URI.create(url.toString().replace("//" + own + ":", "//" + bracketed(now) + ":")))
        .orElseGet(() -> URI.create("https://%s:2380".formatted(bracketed(now))));
  }

  /** {@return a master's address as a URL has it} */
  public static String bracketed(Master master) {
    String address = master.address();
    return address.contains(":") ? "[" + address + "]" : address;
  }
}
