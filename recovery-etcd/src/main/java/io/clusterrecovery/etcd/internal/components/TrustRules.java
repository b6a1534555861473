package io.clusterrecovery.etcd.internal.components;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.etcd.internal.client.PeerCertificate;
import io.clusterrecovery.etcd.internal.setup.EncryptionConfig;
import io.clusterrecovery.internal.shared.net.Certificates;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.text.LogQuotes;
import io.clusterrecovery.internal.shared.text.ShortList;
import io.clusterrecovery.internal.shared.text.SideBySide;
import java.net.InetAddress;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether each master accepts the certificates, tokens and encrypted objects of all masters.
 * Masters that differ and still do are in a rotation.
 */
record TrustRules(List<MasterValues> masters, Differences found) {
  private static final List<SharedFile> AUTHORITIES =
      List.of(
          SharedFile.CLIENT_CA,
          SharedFile.FRONT_PROXY_CA,
          SharedFile.ETCD_CA,
          SharedFile.KUBELET_CA,
          SharedFile.ROOT_CA,
          SharedFile.ETCD_CLIENT_CA,
          SharedFile.PEER_CA);
  private static final String ROTATION = "%s differs as in a rotation. %s.";
  private static final String TOKEN_CURE =
      "Find out which value the cluster had first, and give it to all masters. Then restart kube-apiserver and kube-controller-manager where you have changed it. Pods with a token of the other value need a restart too.";

  void compare() {
    if (masters.size() > 1) {
      masters.forEach(this::noteUnknownFiles);
    }
    AUTHORITIES.forEach(this::compareAuthorities);
    compareIssuers(SharedFile.SERVING, SharedFile.ROOT_CA);
    compareIssuers(SharedFile.KUBELET_CLIENT, SharedFile.CLIENT_CA);
    compareIssuers(SharedFile.SIGNER, SharedFile.CLIENT_CA);
    compareIssuers(SharedFile.FRONT_PROXY_CLIENT, SharedFile.FRONT_PROXY_CA);
    compareIssuers(SharedFile.PEER, SharedFile.PEER_CA);
    compareServiceNames();
    compareTokens();
    compareEncryption();
  }

  private void noteUnknownFiles(MasterValues master) {
    List<String> unread =
        Stream.of(SharedFile.values())
            .filter(master::isUnread)
            .map(file -> "--" + file.flag)
            .toList();
    if (!unread.isEmpty()) {
      found
          .unproven()
          .add(
              "%s agrees with the other masters in %s (a file cannot be read, or openssl is missing)"
                  .formatted(master.host(), ShortList.of(unread, 3)));
    }
    if (master.newer().contains(SharedFile.ENCRYPTION)
        && !master
            .values(Component.API_SERVER, "encryption-provider-config-automatic-reload")
            .contains("true")) {
      found
          .unproven()
          .add(
              "kube-apiserver on %s uses its present keys for encryption (the file has changed since its start)"
                  .formatted(master.host()));
    }
  }

  private List<MasterValues> having(SharedFile... files) {
    return masters.stream()
        .filter(master -> Stream.of(files).noneMatch(file -> master.digests(file).isEmpty()))
        .toList();
  }

  private void compareAuthorities(SharedFile file) {
    List<MasterValues> known = having(file);
    SideBySide shown =
        Differences.show(known, master -> "public key " + sorted(master.digests(file)));
    if (!shown.differs()) {
      return;
    }
    if (holdsForAll(
        known, (one, other) -> !Collections.disjoint(one.digests(file), other.digests(file)))) {
      found.notes().add(ROTATION.formatted(file.label(), shown));
    } else {
      found.addFault(
          shown.oddHost(),
          "The masters have different authorities in %s. %s."
              .formatted(named(shown).describe(file), shown),
          "Give all masters the authority that has issued the cluster's certificates, and certificates from that authority. Then restart the components that use them.");
    }
  }

  /** A site may use another authority for a certificate, but then on all masters. */
  private void compareIssuers(SharedFile certificate, SharedFile authority) {
    findOdd(
        having(certificate),
        master ->
            having(authority).stream()
                .allMatch(other ->
                    Certificates.isTrusted(
                        master.certificates(certificate), other.certificates(authority))),
        (odd, others) ->
            found.addFault(
                odd.host(),
                "The certificate in %s is not from an authority that all masters have in %s. On %s, it is."
                    .formatted(odd.describe(certificate), authority.label(), others),
                "Replace that certificate by one from the cluster's authority, and restart %s."
                    .formatted(certificate.component.program())));
  }

  /** Pods call the API by the name or the address of the service {@code kubernetes}. */
  private void compareServiceNames() {
    Stream<String> addresses =
        masters.stream()
            .flatMap(master ->
                master.values(Component.API_SERVER, "service-cluster-ip-range").stream().limit(1))
            .flatMap(range -> firstAddressOf(range).stream());
    Stream.concat(Stream.of("kubernetes.default.svc"), addresses)
        .distinct()
        .forEach(name ->
            findOdd(
                having(SharedFile.SERVING),
                master ->
                    PeerCertificate.parse(
                            master.files().getOrDefault(SharedFile.SERVING, "").getBytes(UTF_8))
                        .filter(own -> own.isFor(name))
                        .isPresent(),
                (odd, others) ->
                    found.addFault(
                        odd.host(),
                        "The certificate in %s is not for %s, by which pods call the API. On %s, it is."
                            .formatted(odd.describe(SharedFile.SERVING), name, others),
                        "Issue that certificate again, with the names and addresses that the masters share.")));
  }

  private static Optional<String> firstAddressOf(String range) {
    return IpAddresses.parse(range.replaceFirst("/.*", ""))
        .map(InetAddress::getAddress)
        .flatMap(bytes -> {
          bytes[bytes.length - 1] |= 1;
          return IpAddresses.of(bytes);
        })
        .map(InetAddress::getHostAddress);
  }

  /** Reports each master that fails a test which others pass, with the names of these. */
  private static void findOdd(
      List<MasterValues> known,
      Predicate<MasterValues> test,
      BiConsumer<MasterValues, String> report) {
    String passing =
        known.stream().filter(test).map(MasterValues::host).collect(Collectors.joining(", "));
    if (!passing.isEmpty()) {
      known.stream().filter(test.negate()).forEach(odd -> report.accept(odd, passing));
    }
  }

  /**
   * The first issuer signs, and the audiences default to the issuers
   * (pkg/kubeapiserver/options/authentication.go).
   */
  private void compareTokens() {
    List<SharedFile> signers = List.of(SharedFile.TOKEN_SIGNER, SharedFile.LEGACY_TOKEN_SIGNER);
    compareUse(
        master ->
            "kube-apiserver's key for service account tokens (%s)"
                .formatted(
                    LogQuotes.clean(
                        Stream.concat(Stream.of(SharedFile.TOKEN_KEYS), signers.stream())
                            .flatMap(file -> master.values(file.component, file.flag).stream())
                            .distinct()
                            .collect(Collectors.joining(", ")))),
        having(SharedFile.TOKEN_KEYS),
        master ->
            signers.stream()
                .flatMap(file -> master.digests(file).stream().limit(1))
                .distinct()
                .toList(),
        master -> master.digests(SharedFile.TOKEN_KEYS),
        TOKEN_CURE);
    Function<MasterValues, List<String>> issuers =
        master -> master.values(Component.API_SERVER, "service-account-issuer");
    compareUse(
        master -> "kube-apiserver's --service-account-issuer",
        masters,
        issuers.andThen(TrustRules::first),
        issuers,
        TOKEN_CURE);

    Function<MasterValues, List<String>> given =
        master -> master.values(Component.API_SERVER, "api-audiences");
    Function<MasterValues, List<String>> audiences =
        master -> (given.apply(master).isEmpty() ? issuers : given).apply(master);
    SideBySide shown = Differences.show(masters, audiences.andThen(TrustRules::sorted));
    if (shown.differs()
        && masters.stream().map(given).anyMatch(list -> !list.isEmpty())
        && !holdsForAll(
            masters,
            (one, other) -> !Collections.disjoint(audiences.apply(one), audiences.apply(other)))) {
      found.addFault(
          shown.oddHost(),
          "kube-apiserver's --api-audiences have nothing in common, so tokens are rejected. %s."
              .formatted(shown),
          TOKEN_CURE);
    }
  }

  /** Resources with the same keys are compared together. */
  private void compareEncryption() {
    List<MasterValues> known =
        masters.stream().filter(master -> master.encryption().isPresent()).toList();
    List<EncryptionConfig> all =
        known.stream().map(master -> master.encryption().orElseThrow()).toList();
    all.stream()
        .flatMap(keys -> keys.byResource().keySet().stream())
        .distinct()
        .collect(
            Collectors.groupingBy(
                resource -> all.stream().map(keys -> keys.keysOf(resource)).toList(),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .forEach(resources -> {
          Function<MasterValues, List<String>> keys =
              master -> master.encryption().orElseThrow().keysOf(resources.get(0));
          compareUse(
              master ->
                  "The key for the encryption of %s, in %s,"
                      .formatted(
                          LogQuotes.clean(ShortList.of(resources, 3)),
                          master.describe(SharedFile.ENCRYPTION)),
              known,
              keys.andThen(TrustRules::first),
              keys,
              "Delete no key, because objects may be encrypted with each of them. Give all masters one configuration that lists every key in use; 'identity' reads plain objects. Then restart each kube-apiserver.");
        });
  }

  private void compareUse(
      Function<MasterValues, String> subject,
      List<MasterValues> known,
      Function<MasterValues, List<String>> used,
      Function<MasterValues, List<String>> accepted,
      String cure) {
    // A value that was not read does not differ.
    boolean differs =
        known.stream().map(accepted).map(Set::copyOf).distinct().count() > 1
            || known.stream()
                    .map(used)
                    .filter(values -> !values.isEmpty())
                    .map(Set::copyOf)
                    .distinct()
                    .count()
                > 1;
    SideBySide shown =
        Differences.show(
            known,
            master ->
                (used.apply(master).isEmpty()
                        ? ""
                        : "uses %s, and ".formatted(sorted(used.apply(master))))
                    + "accepts "
                    + sorted(accepted.apply(master)));
    if (!holdsForAll(known, (one, other) -> accepted.apply(other).containsAll(used.apply(one)))) {
      found.addFault(
          shown.oddHost(),
          "%s is not accepted by every API server. %s."
              .formatted(subject.apply(named(shown)), shown),
          cure);
    } else if (differs) {
      found.notes().add(ROTATION.formatted(subject.apply(named(shown)), shown));
    }
  }

  private MasterValues named(SideBySide shown) {
    return masters.stream()
        .filter(master -> master.host().equals(shown.oddHost()))
        .findFirst()
        .orElseThrow();
  }

  private static boolean holdsForAll(
      List<MasterValues> known, BiPredicate<MasterValues, MasterValues> pair) {
    return known.stream().allMatch(one -> known.stream().allMatch(other -> pair.test(one, other)));
  }

  private static List<String> first(List<String> values) {
    return values.stream().limit(1).toList();
  }

  private static String sorted(List<String> values) {
    return values.isEmpty() ? "none" : values.stream().sorted().collect(Collectors.joining(" + "));
  }
}
