package io.clusterrecovery.etcd;

import io.clusterrecovery.Printable;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.FileContent;
import io.clusterrecovery.etcd.internal.host.HostIdentity;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.platform.InventoryMethod;
import io.clusterrecovery.etcd.internal.setup.ApiServers;
import io.clusterrecovery.etcd.internal.setup.Invocation;
import io.clusterrecovery.etcd.internal.setup.StartupDefinition;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.EtcdServices;
import io.clusterrecovery.etcd.internal.status.LocalClient;
import io.clusterrecovery.internal.shared.host.HostAddresses;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The set-up of etcd and the API server on one host. It is read from units and manifests, so
 * neither needs to run.
 *
 * @param member the name of its member; empty if etcd is not set up there
 * @param peerUrl the peer URL that its settings name
 * @param clientUrl the URL of its etcd for clients
 * @param tls the files of authority, certificate and key by which a client there reaches etcd: the
 *     API server's, or else etcd's own; empty without TLS
 * @param founders the members in its setting {@code initial-cluster}, without ids
 * @param apiServer the flags of its API server, by their names without dashes; empty without one
 */
public record EtcdSetup(
    Optional<String> member,
    Optional<URI> peerUrl,
    Optional<URI> clientUrl,
    List<String> tls,
    List<EtcdMember> founders,
    Optional<Map<String, String>> apiServer) {

  /** Copies the lists. */
  public EtcdSetup {
    tls = List.copyOf(tls);
    founders = List.copyOf(founders);
  }

  /** {@return the set-up of a host} Changes nothing. Of other methods' etcd, nothing is known. */
  public static EtcdSetup on(RemoteHost host, RestoreMethod method) {
    Optional<InventoryMethod> builtIn = SupervisedEtcd.inventoryMethodOf(method);
    HostInventory.Part[] parts =
        HostInventory.Part.programsAnd(
            EtcdServices.of(method)
                .flatMap(EtcdService::unitName)
                .map(HostInventory.Part::unit)
                .stream());
    Supplier<HostInventory> inventory = Concurrently.supply(() -> HostInventory.read(host, parts));
    Map<String, String> settings =
        builtIn
            .map(known -> known.settings(host, inventory.get()))
            .orElseGet(() -> readSettings(host, method));
    LocalClient client = new LocalClient(settings);
    Optional<Map<String, String>> flags =
        ApiServers.in(host, inventory.get()).effective().stream()
            .findFirst()
            .map(Invocation::flags);
    // A pod can have paths that its host does not have.
    List<String> ofApi =
        flags.stream()
            .flatMap(all ->
                Stream.of("etcd-cafile", "etcd-certfile", "etcd-keyfile")
                    .flatMap(flag -> Stream.ofNullable(all.get(flag))))
            .toList();
    boolean usable = ofApi.size() == 3 && HostCommands.hasFiles(host, ofApi);
    return new EtcdSetup(
        settings.isEmpty()
            ? Optional.empty()
            : Optional.of(settings.getOrDefault("name", "default")),
        client.urls("initial-advertise-peer-urls").stream().findFirst(),
        client.url(),
        usable ? ofApi : client.tls(),
        founders(settings.getOrDefault("initial-cluster", "")),
        flags);
  }

  /**
   * {@return the address at which a client on the host reaches its etcd} That is the given address,
   * unless etcd listens on that port only at others, such as 127.0.0.1. Changes nothing.
   */
  public static String findListenAddress(
      RemoteHost host, RestoreMethod method, String address, int port) {
    return new LocalClient(readSettings(host, method))
        .listenAddress(
            address,
            port,
            other -> HostAddresses.contain(HostIdentity.of(host, List.of()).addresses(), other));
  }

  private static Map<String, String> readSettings(RemoteHost host, RestoreMethod method) {
    return EtcdServices.of(method).map(service -> service.settings(host)).orElse(Map.of());
  }

  /**
   * {@return a host's static pods, and its units of the control plane} Changes nothing.
   *
   * @param units their names without {@code .service}; a running API server is found under any
   *     name, and a running haproxy or keepalived by its usual name
   */
  public static List<HostComponent> componentsOn(RemoteHost host, List<String> units) {
    Map<String, Optional<String>> read = new HashMap<>();
    return StartupDefinition.on(host, units).stream()
        .map(startup ->
            new HostComponent(
                startup,
                path ->
                    read.computeIfAbsent(
                        path, any -> FileContent.read(host, path).map(FileContent::text))))
        .toList();
  }

  private static List<EtcdMember> founders(String initialCluster) {
    Map<String, List<URI>> urls = new LinkedHashMap<>();
    Stream.of(initialCluster.split(",", -1))
        .map(entry -> entry.split("=", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts ->
            urls.computeIfAbsent(parts[0].strip(), name -> new ArrayList<>())
                .addAll(LocalClient.parse(parts[1])));
    return urls.entrySet().stream()
        .filter(entry -> !entry.getValue().isEmpty())
        .map(entry ->
            new EtcdMember("", entry.getKey(), entry.getValue(), List.of(), EtcdMember.Role.VOTER))
        .toList();
  }

  /**
   * {@return the way to its etcd through its host; empty without a URL, or without the files for
   * TLS}
   */
  public Optional<EtcdCluster> etcdThrough(RemoteHost host, Duration callLimit) {
    return LocalClient.through(host, clientUrl, tls, callLimit);
  }

  /** {@return the URLs at which its API server reaches etcd} */
  public List<URI> etcdServers() {
    return LocalClient.parse(
        apiServer.map(flags -> flags.getOrDefault("etcd-servers", "")).orElse(""));
  }

  /** Leaves out the API server's flags, which may hold secrets. */
  @Override
  public String toString() {
    return Printable.line(
        member.map(name -> "etcd member " + name).orElse("no etcd")
            + (apiServer.isPresent() ? ", API server" : ""));
  }
}
