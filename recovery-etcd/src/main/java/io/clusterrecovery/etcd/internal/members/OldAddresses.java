package io.clusterrecovery.etcd.internal.members;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The addresses that masters have left, as {@link Place places}: pure functions. A host with a new
 * address may be a copy or a namesake of a machine that still runs.
 */
public final class OldAddresses {
  private OldAddresses() {}

  /** {@return an address that the caller calls another cluster's} A name could move. */
  public static String requireForeign(String address) {
    if (!Master.isIpAddress(requireNonNull(address, "address"))) {
      throw new IllegalArgumentException(
          "foreignHost(…) needs an IP address, not '%s'".formatted(address));
    }
    return address;
  }

  /**
   * {@return a place for each of these members}
   *
   * @param inUse the addresses that the masters have now, since two of them can have swapped
   */
  public static List<Place> of(List<EtcdMember> entries, List<String> inUse) {
    MasterIdentity masters = MasterIdentity.ofHost(inUse);
    return entries.stream()
        .map(old -> only(url -> !masters.isAt(List.of(url)) && !Urls.isLoopback(url), old))
        .filter(old -> Places.urls(old).findAny().isPresent())
        .distinct()
        .map(old ->
            new Place(
                Place.Kind.OLD_ADDRESS,
                "%s at its old address %s".formatted(old.name(), addressOf(old)),
                old,
                Optional.empty()))
        .toList();
  }

  /** {@return a member with only some of its URLs} */
  public static EtcdMember only(Predicate<URI> wanted, EtcdMember member) {
    return new EtcdMember(
        member.id(),
        member.name(),
        member.peerUrls().stream().filter(wanted).toList(),
        member.clientUrls().stream().filter(wanted).toList(),
        member.role());
  }

  /** {@return the warning for an old address at which nothing of the cluster answers} */
  public static String warning(Place old) {
    return "%s was at %s before. If a machine with its old data still exists, keep that off: it could form a second cluster."
        .formatted(old.member().name(), addressOf(old.member()));
  }

  /** {@return the refusal for an old address at which an etcd runs} */
  public static Refusal refusal(Sighting seen) {
    EtcdMember old = seen.place().member();
    String address = addressOf(old);
    boolean identified = seen.sign() != Place.Sign.UNIDENTIFIED;
    return new Refusal(
        Code.LOST_MEMBER_ALIVE,
        (identified
                ? "The old %s still runs at %s. The host that now has its name is another machine, so you would get two of them."
                : "An etcd runs at %2$s, the old address of %1$s. The host that now has that name may be a second machine beside it.")
            .formatted(old.name(), address),
        "Run 'recover diagnose %s': that master may have your newest data. To go on here, switch it off, keep it off, and plan again."
                .formatted(address)
            + (identified || !Master.isIpAddress(address)
                ? ""
                : " If another cluster has that address by now, say so with %s."
                    .formatted(Setting.FOREIGN_HOST.quoting(address))));
  }

  private static String addressOf(EtcdMember old) {
    return Places.urls(old).map(Urls::host).findFirst().orElseThrow();
  }
}
