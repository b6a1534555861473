package io.clusterrecovery.site.internal.discovery;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.threads.Concurrently.join;
import static io.clusterrecovery.internal.shared.threads.Concurrently.start;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdSetup;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.NameLookup;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import io.clusterrecovery.internal.shared.master.Arbiters;
import io.clusterrecovery.internal.shared.master.MasterSetUp;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.ClusterHost.Role;
import io.clusterrecovery.site.PlatformType;
import io.clusterrecovery.site.internal.cluster.HostAccess;
import io.clusterrecovery.site.internal.cluster.PlatformTraits;
import io.clusterrecovery.site.internal.discovery.MentionedHosts.Other;
import io.clusterrecovery.site.internal.discovery.MentionedHosts.Reply;
import io.clusterrecovery.site.internal.sitefile.MasterObservation;
import io.clusterrecovery.site.internal.sitefile.NewSiteFile;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the hosts of a cluster from one of them. Changes nothing. */
public final class ClusterDiscovery {
  private static final Duration LOOKUP_LIMIT = Duration.ofSeconds(2);

  private static final String NODE = HostScripts.load(ClusterDiscovery.class, "node-name.sh");

  private static final String ENDPOINT = HostScripts.load(ClusterDiscovery.class, "endpoint.sh");
  private static final Pattern SERVER =
      Pattern.compile("https://(\\[[0-9a-fA-F:]+]|[A-Za-z0-9.-]+)");

  private final String target;
  private final String user;
  private final RemoteHost seed;
  private final HostAccess access;
  private final MentionedHosts otherHosts;
  private final List<PlatformType> platforms;
  private final Optional<Path> snapshot;
  private List<String> seedNode = List.of();
  private boolean reinstalled;

  /** The answers of a host with etcd. */
  private record Told(
      PlatformType platform, EtcdSetup setup, List<EtcdMember> members, List<String> unitLines) {}

  /** Takes the first host; {@code target} is what SSH calls it, with or without a user. */
  public ClusterDiscovery(
      String target,
      RemoteHost seed,
      HostAccess access,
      List<PlatformType> platforms,
      Optional<Path> snapshot) {
    int at = target.lastIndexOf('@');
    this.target = target.substring(at + 1);
    this.user = target.substring(0, at + 1);
    this.seed = seed;
    this.access = access;
    this.otherHosts = new MentionedHosts(seed, this.target, user, access);
    this.platforms = platforms;
    this.snapshot = snapshot;
  }

  /**
   * {@return the text of a site file}
   *
   * @param lasting whether the file is kept, which is worth a login at each host to learn its roles
   */
  public String text(boolean lasting) {
    return ReadOnlyWork.run(() -> discover(lasting));
  }

  private String discover(boolean lasting) {
    Optional<PlatformType> platform = platform(seed).or(this::withoutUnit).or(this::asReinstalled);
    if (platform.isEmpty()) {
      return fromApiHost();
    }

    Told own = told(seed, platform.get());
    requireOriginal(own);
    boolean stacked =
        own.setup().apiServer().isPresent()
            || !own.platform().allowsExternalEtcd()
            || isMaster(seed, "/etc/kubernetes/admin.conf")
            || hasOnlyAMastersKeys(own)
            || reinstalled;
    List<ClusterHost> hosts =
        hosts(own, members(own), stacked ? EnumSet.allOf(Role.class) : EnumSet.of(Role.ETCD), true);
    MasterObservation look = MasterObservation.at(seed, own.platform(), own.setup());
    if (PlatformTraits.of(own.platform()).allowsArbiters()) {
      // Only a master has the kubeconfig.
      boolean arbiter = look.get("kubeconfig").isEmpty() && Arbiters.isArbiter(seed);
      if (arbiter) {
        look = look.orKubeconfig(own.platform().kubeconfig());
      }
      if (lasting) {
        hosts = withArbiters(hosts);
      }
    }
    return new NewSiteFile(user, own.platform(), own.unitLines(), hosts, own.setup(), look)
        .text(access.choices());
  }

  /**
   * Gives no role unless all hosts have answered: once a description has an arbiter, no host is
   * asked again.
   */
  private List<ClusterHost> withArbiters(List<ClusterHost> hosts) {
    if (hosts.stream().anyMatch(host -> host.ssh().isEmpty())) {
      return hosts;
    }
    List<Reply<Boolean>> replies =
        otherHosts.askAll(
            hosts.stream()
                .map(host ->
                    host.ssh().equals(host.master().address())
                        ? other(host.name(), host.ssh())
                        : new Other(host.ssh(), host.master().address(), Optional.empty()))
                .toList(),
            host -> Optional.of(Arbiters.isArbiter(host)));
    if (replies.stream().anyMatch(reply -> reply.answer().isEmpty())) {
      return hosts;
    }
    return hosts.stream()
        .map(host ->
            replies.get(hosts.indexOf(host)).answer().orElseThrow()
                ? new ClusterHost(
                    host.master(),
                    host.member(),
                    EnumSet.of(Role.ETCD),
                    host.ssh(),
                    host.peerUrl(),
                    host.dns())
                : host)
        .toList();
  }

  /**
   * A host whose data lists it as a member has only lost its unit, unless its API server uses other
   * hosts.
   */
  private Optional<PlatformType> withoutUnit() {
    List<String> own = seedNode();
    PlatformType systemd = new SystemdType();
    if (EtcdMember.listedInUsualFolder(seed).stream()
            .flatMap(member -> address(member).stream())
            .noneMatch(own::contains)
        || ForeignPlatforms.runsOn(seed)) {
      return Optional.empty();
    }
    List<URI> used = EtcdSetup.on(seed, systemd.method()).etcdServers();
    return used.isEmpty()
            || used.stream().anyMatch(url -> address(url).map(own::contains).orElse(true))
        ? Optional.of(systemd)
        : Optional.empty();
  }

  /** A host with kubeadm that is no node of any cluster can become the snapshot's master. */
  private Optional<PlatformType> asReinstalled() {
    reinstalled =
        snapshot.isPresent()
            && HostConditions.holds(
                seed,
                ToolFolders.IN_PATH
                    + "command -v kubeadm > /dev/null && [ ! -e /etc/kubernetes/kubelet.conf ] && [ ! -e /etc/kubernetes/manifests/kube-apiserver.yaml ]")
            && !ForeignPlatforms.runsOn(seed);
    return platforms.stream()
        .filter(type -> reinstalled && PlatformTraits.of(type).joinsByKubeadm())
        .findFirst();
  }

  /** The API server names the hosts of its etcd. */
  private String fromApiHost() {
    EtcdSetup api = EtcdSetup.on(seed, new SystemdType().method());
    if (api.etcdServers().isEmpty()
        || api.etcdServers().stream().allMatch(url -> address(url).isEmpty())) {
      throw ForeignPlatforms.failure(seed, platforms);
    }
    List<Other> others =
        api.etcdServers().stream()
            .map(url ->
                other(MasterIdentity.hostOf(url), address(url).orElse(MasterIdentity.hostOf(url))))
            .toList();
    List<Reply<Told>> replies =
        otherHosts.askAll(others, host -> platform(host).map(platform -> told(host, platform)));
    Told etcd =
        replies.stream()
            .flatMap(reply -> reply.answer().stream())
            .max(Comparator.comparingInt(told -> told.members().size()))
            .orElseThrow(() ->
                ForeignPlatforms.runsOn(seed)
                    ? ForeignPlatforms.failure(seed, platforms)
                    : new IllegalArgumentException(
                        "%s has no etcd, and the SDK cannot log in to a host of its etcd. %s"
                            .formatted(target, reasons(replies))));
    List<ClusterHost> hosts =
        new ArrayList<>(
            hosts(
                etcd,
                etcd.members().isEmpty() ? etcd.setup().founders() : etcd.members(),
                EnumSet.of(Role.ETCD),
                false));
    List<String> node = seedNode();
    String address =
        api.apiServer()
            .map(flags -> flags.get("advertise-address"))
            .or(() -> node.stream().skip(1).findFirst())
            .orElse("");
    hosts.add(
        new ClusterHost(
            new Master(node.get(0), address),
            node.get(0),
            EnumSet.of(Role.API),
            target,
            Optional.empty(),
            Optional.empty()));
    return new NewSiteFile(
            user,
            etcd.platform(),
            etcd.unitLines(),
            hosts,
            etcd.setup(),
            MasterObservation.at(seed, etcd.platform(), api))
        .text(access.choices());
  }

  private static String reasons(List<Reply<Told>> replies) {
    return replies.stream()
        .map(reply ->
            reply
                .failure()
                .map(look -> look.about(reply.from().target()))
                .orElse(reply.from().target() + " has no etcd."))
        .collect(Collectors.joining(" "));
  }

  /**
   * {@return what the site file gives as a master's {@code ssh}} An alias, or a name in the first
   * host's block, is the person's own word for that master, and still finds it at a new address.
   */
  private String targetOf(String name, String address) {
    return access.isAlias(name)
            || (access.hasOwnSettings(name, address) && access.areAlike(name, target))
        ? name
        : access.route(name, address).target();
  }

  private Other other(String name, String address) {
    String known = targetOf(name, address);
    return new Other(
        known, address, known.equals(name) ? Optional.empty() : access.route(name, address).name());
  }

  private Optional<PlatformType> platform(RemoteHost host) {
    return platforms.stream().filter(type -> type.runsOn(host)).findFirst();
  }

  private static Told told(RemoteHost host, PlatformType platform) {
    CompletableFuture<EtcdSetup> setup = start(() -> EtcdSetup.on(host, platform.method()));
    CompletableFuture<List<String>> lines = start(() -> platform.describe(host));
    List<EtcdMember> members = listed(() -> EtcdMember.listedOn(host, platform.method()));
    EtcdSetup read = join(setup);
    // Without its settings, etcd may have founded a cluster in another folder.
    List<EtcdMember> left =
        read.member().isEmpty() ? EtcdMember.listedInUsualFolder(host) : List.of();
    List<EtcdMember> stored = withoutReplaced(left.isEmpty() ? members : left);
    return new Told(
        platform, read, stored.isEmpty() ? listed(() -> asked(host, read)) : stored, join(lines));
  }

  /**
   * After a restore, the database of an old etcd still has the lost members. One whose peer URL a
   * successor has is no host of the cluster.
   */
  public static List<EtcdMember> withoutReplaced(List<EtcdMember> stored) {
    return stored.stream()
        .filter(member -> member.votes() || !member.peerUrls().isEmpty())
        .toList();
  }

  /** The database of an etcd that writes all the time can rarely be read. */
  private static List<EtcdMember> asked(RemoteHost host, EtcdSetup setup) {
    return setup
        .etcdThrough(host, Duration.ofSeconds(2))
        .map(EtcdMember::listedBy)
        .orElse(List.of());
  }

  public static List<EtcdMember> listed(Supplier<List<EtcdMember>> list) {
    try {
      return list.get();
    } catch (RefusedException e) {
      if (FailedObservation.isDisconnected(e)) {
        throw e;
      }
      return List.of();
    }
  }

  /**
   * A host without a list, or with one of itself alone, may have lost its data. Then the members
   * that it was founded with, and those of a snapshot that lists it, are asked for their lists. One
   * that is on and cannot be asked stays in the description, because it may have the real cluster.
   */
  private List<EtcdMember> members(Told own) {
    if (PlatformTraits.of(own.platform()).listsMastersInSettings() && !own.members().isEmpty()) {
      return withItself(own, withOperatorsMasters(own));
    }
    if (own.members().size() > 1) {
      return withItself(own, own.members());
    }
    List<EtcdMember> inSnapshot =
        snapshot
            .map(ClusterDiscovery::membersOf)
            .filter(list -> listsSeed(own, list))
            .orElse(List.of());
    Map<Other, EtcdMember> others = new LinkedHashMap<>();
    Stream.concat(own.setup().founders().stream(), inSnapshot.stream())
        .filter(member -> !isItself(own, member))
        .forEach(member ->
            address(member)
                .ifPresent(address ->
                    others.putIfAbsent(
                        other(own.platform().masterName(member.name()), address), member)));
    List<Reply<List<EtcdMember>>> replies =
        otherHosts.askAll(
            List.copyOf(others.keySet()),
            host -> Optional.of(told(host, own.platform()).members()));
    Optional<List<EtcdMember>> theirs =
        replies.stream()
            .flatMap(reply -> reply.answer().stream())
            .filter(list -> listsSeed(own, list))
            .max(Comparator.comparingInt(List::size));
    List<EtcdMember> otherwise = inSnapshot.isEmpty() ? own.setup().founders() : inSnapshot;
    List<EtcdMember> members =
        new ArrayList<>(theirs.orElse(own.members().isEmpty() ? otherwise : own.members()));
    for (Reply<List<EtcdMember>> reply : replies) {
      EtcdMember asked = Objects.requireNonNull(others.get(reply.from()));
      if (theirs.isEmpty()
          && (reply.missed() || hasCopy(reply, own))
          && find(members, asked).isEmpty()) {
        members.add(asked);
      }
    }
    if (members.isEmpty() && own.setup().member().isEmpty()) {
      return List.of(asNewHost(own));
    }
    return withItself(own, members);
  }

  /** A new host with a copy of the keys is its own cluster of one. */
  private EtcdMember asNewHost(Told own) {
    if (snapshot.isEmpty()
        || !PlatformTraits.of(own.platform()).joinsByKubeadm()
        || seedNode().size() < 2) {
      throw refused(
          Code.FILE_UNREADABLE,
          "Neither etcd's data nor its settings can be read on %s.".formatted(target),
          "Name another master, or give a snapshot.");
    }
    String reached = access.hostName(target);
    String address =
        seedNode().contains(reached) && Master.isIpAddress(reached) ? reached : seedNode().get(1);
    URI peerUrl = URI.create("https://%s:2380".formatted(IpAddresses.bracketed(address)));
    return new EtcdMember(
        "", seedNode().get(0), List.of(peerUrl), List.of(), EtcdMember.Role.VOTER);
  }

  /** Another cluster, such as the original of a copy, can have the host's name or its address. */
  private boolean listsSeed(Told own, List<EtcdMember> members) {
    return members.stream()
        .filter(member ->
            MemberNames.fits(own.setup().member().orElse(""), member.name()) || !member.started())
        .anyMatch(member ->
            address(member).filter(seedNode()::contains).isPresent()
                || (own.setup().peerUrl().filter(member.peerUrls()::contains).isPresent()
                    && own.setup().clientUrl().stream().allMatch(member.clientUrls()::contains)));
  }

  /** A host with a copy of a master's disk lists the original's cluster as its own. */
  private void requireOriginal(Told own) {
    List<Other> places =
        own.members().stream()
            .filter(member -> isItself(own, member))
            .flatMap(member -> member.peerUrls().stream())
            .flatMap(url -> address(url).stream())
            .filter(address -> !seedNode().contains(address))
            .map(address -> other(address, address))
            .toList();
    for (Reply<Boolean> reply :
        otherHosts.askAll(
            places,
            host ->
                Optional.of(
                    !node(host).equals(seedNode())
                        && EtcdSetup.on(host, own.platform().method())
                            .member()
                            .equals(own.setup().member())))) {
      if (reply.answer().orElse(false)) {
        throw refused(
            Code.MEMBER_MISMATCH,
            "%s has the data of a member that is set up on another host, at %s. Its disk is a copy, or that host has replaced it."
                .formatted(target, reply.from().address()),
            "Name another master. To work on a copy, write a site file with the copy's own addresses.");
      }
    }
  }

  /** A host of etcd alone has no key for service accounts. */
  private boolean hasOnlyAMastersKeys(Told own) {
    return own.setup().member().isEmpty()
        && PlatformTraits.of(own.platform()).joinsByKubeadm()
        && HostCommands.hasFiles(seed, List.of(MasterSetUp.USUAL_CERTIFICATES + "/sa.key"));
  }

  private List<String> seedNode() {
    if (seedNode.isEmpty()) {
      seedNode = node(seed);
    }
    return seedNode;
  }

  /** {@return the addresses of the cluster's endpoint as a master sees it, besides its own} */
  public static List<String> endpoints(RemoteHost host) {
    List<String> found =
        SERVER
            .matcher(runScript(host, "reading the cluster's endpoint", ENDPOINT).text())
            .results()
            .map(server -> server.group(1).replaceAll("[\\[\\]]", ""))
            .distinct()
            .flatMap(name ->
                Master.isIpAddress(name)
                    ? Stream.of(name)
                    : NameLookup.findOrNote(host, name, LOOKUP_LIMIT).stream())
            .filter(ClusterDiscovery::isOfOneHost)
            .distinct()
            .toList();
    List<String> own = found.isEmpty() ? List.of() : node(host);
    return found.stream().filter(address -> !own.contains(address)).toList();
  }

  /**
   * The operator's settings name its masters, also those that etcd lacks. For a while after a
   * replacement they name the old master too, so they count only if etcd has fewer members.
   */
  private static List<EtcdMember> withOperatorsMasters(Told own) {
    List<EtcdMember> masters = own.setup().founders();
    Stream<EtcdMember> lacking =
        masters.stream()
            .filter(master -> own.members().size() < masters.size())
            .filter(master -> find(own.members(), master).isEmpty());
    return Stream.concat(
            own.members().stream()
                .map(member -> member.started() ? member : find(masters, member).orElse(member)),
            lacking)
        .toList();
  }

  private static Optional<EtcdMember> find(List<EtcdMember> members, EtcdMember wanted) {
    return members.stream()
        .filter(member ->
            MasterIdentity.ofMember(wanted.name(), wanted.peerUrls())
                .hasMember(member.name(), member.peerUrls()))
        .findFirst();
  }

  /** A restore without flags gives the only member of each host's cluster the same id. */
  private static boolean hasCopy(Reply<List<EtcdMember>> other, Told own) {
    return other.answer().stream()
        .flatMap(List::stream)
        .anyMatch(
            theirs -> own.members().stream().anyMatch(member -> member.id().equals(theirs.id())));
  }

  private static List<EtcdMember> membersOf(Path file) {
    Snapshot inspected = Snapshot.inspect(file);
    inspected.release();
    return inspected.members();
  }

  private static boolean isItself(Told own, EtcdMember member) {
    return MasterIdentity.ofMember(
            own.setup().member().orElse(""), own.setup().peerUrl().stream().toList())
        .hasMember(member.name(), member.peerUrls());
  }

  private static List<EtcdMember> withItself(Told own, List<EtcdMember> members) {
    List<EtcdMember> all = new ArrayList<>(members);
    if (own.setup().member().isPresent()
        && members.stream().noneMatch(member -> isItself(own, member))) {
      all.add(
          new EtcdMember(
              "",
              own.setup().member().get(),
              own.setup().peerUrl().stream().toList(),
              own.setup().clientUrl().stream().toList(),
              EtcdMember.Role.VOTER));
    }
    return all;
  }

  /**
   * {@return the hosts of the members}
   *
   * @param withSeed whether the first host is one of them
   */
  private List<ClusterHost> hosts(
      Told own, List<EtcdMember> members, Set<Role> roles, boolean withSeed) {
    List<String> node = withSeed ? seedNode() : List.of("");
    Map<EtcdMember, Other> ways = new LinkedHashMap<>();
    for (EtcdMember member : members) {
      ways.put(member, locate(own, member, node, withSeed));
    }
    boolean apart =
        roles.contains(Role.API)
            && own.platform().namesMembersFreely()
            && own.setup().member().filter(node.get(0)::equals).isEmpty();
    List<Other> unnamed =
        members.stream()
            .filter(member -> apart || !member.started())
            .map(ways::get)
            .filter(other -> !other.target().isEmpty())
            .toList();
    Map<String, Names> names = askNames(own, unnamed);
    List<ClusterHost> hosts = new ArrayList<>();
    ways.forEach((member, way) ->
        hosts.add(
            hostOf(own, member, way, Optional.ofNullable(names.get(way.target())), apart, roles)));
    hosts.sort(Comparator.comparing(ClusterHost::name));
    return hosts;
  }

  /** {@return a member's address, and what SSH calls its host} */
  private Other locate(Told own, EtcdMember member, List<String> node, boolean withSeed) {
    boolean itself = withSeed && isItself(own, member);
    // A wrong advertised client URL does no harm to a cluster, and must not lead the SDK astray.
    Stream<String> ofHost =
        Stream.concat(
            address(member).stream(),
            member.peerUrls().stream().flatMap(url -> address(url).stream()));
    String address =
        (itself ? ofHost.filter(node::contains).findFirst() : Optional.<String>empty())
            .or(() -> address(member))
            .or(() -> itself ? node.stream().skip(1).findFirst() : Optional.empty())
            .orElse("");
    boolean onSeed =
        itself
            || address.equals(seed.name())
            || (withSeed && own.setup().member().isEmpty() && node.contains(address));
    return onSeed
        ? new Other(target, address, Optional.empty())
        : other(own.platform().masterName(member.name()), address);
  }

  /** What a host calls itself, and its member. */
  private record Names(String node, String member) {}

  /** {@return the answers, by what SSH calls each host} */
  private Map<String, Names> askNames(Told own, List<Other> hosts) {
    List<Reply<Names>> replies =
        otherHosts.askAll(
            hosts,
            host ->
                Optional.of(
                    new Names(
                        node(host).get(0),
                        EtcdSetup.on(host, own.platform().method()).member().orElse(""))));
    Map<String, Names> names = new HashMap<>();
    for (Reply<Names> reply : replies) {
      reply.answer().ifPresent(answer -> names.put(reply.from().target(), answer));
    }
    return names;
  }

  private ClusterHost hostOf(
      Told own,
      EtcdMember member,
      Other way,
      Optional<Names> asked,
      boolean apart,
      Set<Role> roles) {
    String address = way.address();
    String fallback =
        member.started() ? own.platform().masterName(member.name()) : "member-" + member.id();
    String name =
        asked
            .map(Names::node)
            .or(() -> apart || !member.started() ? reverse(address) : Optional.empty())
            .orElse(fallback);
    String called =
        member.started()
            ? fallback
            : asked.map(Names::member).filter(text -> !text.isEmpty()).orElse(name);
    boolean byAddress = way.target().equals(address) && !way.target().equals(target);
    return new ClusterHost(
        new Master(name, address),
        called,
        roles,
        byAddress ? targetOf(name, address) : way.target(),
        peerUrl(own, member),
        Optional.empty());
  }

  /** A restore by hand can leave a member with etcd's default as its stored peer URL. */
  private static Optional<URI> peerUrl(Told own, EtcdMember member) {
    if (own.setup().peerUrl().isPresent()
        && isItself(own, member)
        && member.peerUrls().stream()
            .allMatch(url -> "localhost".equals(MasterIdentity.hostOf(url)))) {
      return own.setup().peerUrl();
    }
    return member.peerUrls().stream().findFirst();
  }

  /** {@return whether a host without an API server is a master all the same} */
  public static boolean isMaster(RemoteHost host, String kubeconfig) {
    String script =
        "name_host() {\n"
            + HostScripts.text(ClusterDiscovery.class, "node-name.sh")
            + "}\nnode=$(name_host)\n"
            + HostScripts.load(HostConditions.class, "was-master.sh");
    return HostCommands.holds(
        host, "finding out whether it is a master", HostScripts.sh(script, kubeconfig).asRoot());
  }

  /** {@return the host's name as a node, then its addresses} */
  public static List<String> node(RemoteHost host) {
    return runScript(host, "reading the host's name", NODE).text().lines().toList();
  }

  private Optional<String> address(EtcdMember member) {
    return address(member, this::address);
  }

  /** {@return an address in a member's URLs, or else that of a name in them} */
  public static Optional<String> address(
      EtcdMember member, Function<URI, Optional<String>> resolver) {
    List<URI> urls =
        Stream.concat(member.clientUrls().stream(), member.peerUrls().stream()).toList();
    return urls.stream()
        .flatMap(url -> literal(url).stream())
        .findFirst()
        .or(() -> urls.stream().flatMap(url -> resolver.apply(url).stream()).findFirst());
  }

  private Optional<String> address(URI url) {
    return address(url, seed);
  }

  /** Members reach each other by the resolver of their hosts. */
  public static Optional<String> address(URI url, RemoteHost seed) {
    return literal(url)
        .or(() ->
            NameLookup.findOrNote(seed, MasterIdentity.hostOf(url), LOOKUP_LIMIT).stream()
                .findFirst()
                .filter(ClusterDiscovery::isOfOneHost));
  }

  private static Optional<String> literal(URI url) {
    return Optional.of(MasterIdentity.hostOf(url)).filter(ClusterDiscovery::isOfOneHost);
  }

  private static boolean isOfOneHost(String address) {
    return Master.isIpAddress(address) && !IpAddresses.isOfEveryHost(address);
  }

  private Optional<String> reverse(String address) {
    return NameLookup.findNames(seed, address, LOOKUP_LIMIT)
        .orNote("the name of " + address)
        .stream()
        .flatMap(List::stream)
        .filter(name -> !name.contains("."))
        .findFirst();
  }
}
