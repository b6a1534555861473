package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.internal.client.PeerCertificate;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.etcd.internal.platform.staticpod.HostMove;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodRuntime;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import io.clusterrecovery.internal.shared.master.KubeadmTraces;
import io.clusterrecovery.internal.shared.master.MasterSetUp;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives a kubeadm master its new address. Its authorities, its Node and its pods stay. The new
 * certificates keep all old names, since old kubeconfigs check for them.
 *
 * @param all the moves of all masters
 */
public record AddressChange(RemoteHost host, StaticPodFiles files, Move move, List<Move> all)
    implements HostMove {
  private static final String CERTIFICATE =
      ToolFolders.IN_PATH
          + RenewableCertificate.CONFIG
          + HostScripts.load(AddressChange.class, "move-certificate.sh");
  private static final String SETTINGS = HostScripts.load(AddressChange.class, "move-settings.sh");

  /** kubeadm's certificates that have the host's address (app/phases/certs/certlist.go). */
  private static final List<String> WITH_ADDRESS = List.of("apiserver", "etcd/server", "etcd/peer");

  /** The two addresses of a member's host. */
  public record Move(String member, String from, String to) {
    public Move {
      requireNonNull(member, "member");
      if (!Master.isIpAddress(from)
          || !Master.isIpAddress(to)
          || IpAddresses.isIpv4(from) != IpAddresses.isIpv4(to)) {
        throw new IllegalArgumentException(
            "%s can move only between IP addresses of one family, not from %s to %s"
                .formatted(member, from, to));
      }
    }
  }

  /**
   * {@return for each member, the function that adds its move to a runtime, until the run has made
   * it}
   */
  public static Map<String, UnaryOperator<StaticPodRuntime>> byMember(List<Move> moves) {
    Map<String, UnaryOperator<StaticPodRuntime>> adapters = new HashMap<>();
    for (Move move : moves) {
      adapters.put(
          move.member(),
          read -> {
            AddressChange change = new AddressChange(read.host(), read.files(), move, moves);
            return read.host().read(change.kept() + "/done").isPresent() ? read : read.with(change);
          });
    }
    return adapters;
  }

  @Override
  public StaticPodFiles moved() {
    Map<String, PodManifest> manifests = new LinkedHashMap<>(files.manifests());
    manifests.replaceAll((name, old) ->
        PodManifest.parse(IpAddresses.replaceIn(old.pod().toString(), move.from(), move.to()))
            .orElseThrow());
    return new StaticPodFiles(
        files.folder(), files.aside(), manifests, files.invalid(), files.copies());
  }

  @Override
  public List<Refusal> refusals() {
    List<Refusal> refusals = new ArrayList<>();
    Set<String> outdated = findOutdated().keySet();
    if (!outdated.isEmpty()) {
      RenewableCertificates.read(host, pki(), true).forEach(one -> outdated.remove(one.path()));
    }
    if (!outdated.isEmpty()) {
      refusals.add(
          new Refusal(
              Code.MEMBER_MISMATCH,
              "These certificates on %s lack the address %s, and their authority's key is not there: %s."
                  .formatted(labelOf(host), move.to(), String.join(", ", outdated)),
              "Issue them again with their old names and that address. Then plan again."));
    }
    return refusals;
  }

  @Override
  public void describe(Plan.Builder plan) {
    String moves =
        all.stream()
            .map(one -> "%s from %s to %s".formatted(one.member(), one.from(), one.to()))
            .collect(Collectors.joining(", "));
    plan.warn(
        "Manifests, kubeconfigs and certificates get new addresses, which a rollback leaves in place: %s."
            .formatted(moves));
    plan.remains(
        "Correct the masters' addresses in your site file, DNS, load balancer and firewalls: %s."
            .formatted(moves));
  }

  @Override
  public Actions actions(String phase) {
    return Actions.of(
        Change.of(
                phase + "/new-address@" + host.name(),
                "put the new address into settings and certificates",
                host.name(),
                move.from(),
                move.to())
            .withoutUndo(),
        run -> carryOut());
  }

  private void carryOut() {
    HostFile.write(host, KubeadmTraces.MOVE, Secret.of(move.from() + " " + move.to() + "\n"));
    Map<String, PeerCertificate> outdated = findOutdated();
    if (!outdated.isEmpty()) {
      for (RenewableCertificate one : RenewableCertificates.read(host, pki(), true)) {
        Optional.ofNullable(outdated.get(one.path())).ifPresent(old -> issue(one, old));
      }
    }
    runScript(
        host,
        "changing the address in the settings",
        SETTINGS,
        Stream.concat(
                Stream.of(kept(), files.folder(), files.aside(), move.from(), move.to()),
                all.stream().map(Move::from))
            .toArray(String[]::new));
  }

  private void issue(RenewableCertificate certificate, PeerCertificate old) {
    ArrayNode names = JsonNodeFactory.instance.arrayNode();
    old.names().forEach(names::add);
    runScript(
        host,
        "issuing " + certificate.path(),
        CERTIFICATE,
        kept(),
        pki(),
        certificate.name(),
        certificate.name().replace('-', '/'),
        certificate.key(),
        certificate.lifetime().toHours() + "h",
        move.member(),
        move.to(),
        names.toString());
  }

  /** {@return the certificates without the new address, by their paths} */
  private Map<String, PeerCertificate> findOutdated() {
    Map<String, PeerCertificate> outdated = new TreeMap<>();
    for (String name : WITH_ADDRESS) {
      String path = "%s/%s.crt".formatted(pki(), name);
      host.read(path)
          .flatMap(PeerCertificate::parse)
          .filter(old -> !old.isFor(move.to()))
          .ifPresent(old -> outdated.put(path, old));
    }
    return outdated;
  }

  private String pki() {
    return Optional.ofNullable(files.manifests().get("kube-apiserver.yaml"))
        .map(LivingSetUp::certificatesOf)
        .orElse(MasterSetUp.USUAL_CERTIFICATES);
  }

  private String kept() {
    return files.aside().replaceFirst("[^/]*$", "before-move");
  }
}
