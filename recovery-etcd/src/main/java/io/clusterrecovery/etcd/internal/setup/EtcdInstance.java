package io.clusterrecovery.etcd.internal.setup;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.DataFiles;
import io.clusterrecovery.etcd.internal.host.FileContent;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.HostPath;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An etcd on a host, as it runs or as it would start, with its effective settings. */
public record EtcdInstance(Invocation invocation, EtcdSettings settings) {
  /**
   * {@return the instances on a host, running ones first} Changes nothing.
   *
   * @param dataDirectory leaves out those that are known to have another one
   */
  public static List<EtcdInstance> on(RemoteHost host, Optional<String> dataDirectory) {
    return in(host, HostInventory.readPrograms(host), dataDirectory);
  }

  public static List<EtcdInstance> in(
      RemoteHost host, HostInventory programs, Optional<String> dataDirectory) {
    return Invocation.find(programs, EtcdInstance::isEtcd).stream()
        .map(found -> of(host, found.withSourcedFiles(host)))
        .filter(etcd ->
            dataDirectory.isEmpty()
                || etcd.dataDirectory().isEmpty()
                || etcd.uses(dataDirectory.get()))
        .toList();
  }

  /** {@return the folder of the log that belongs to a data directory; empty if no settings tell} */
  public static Optional<String> logDirectory(RemoteHost host, String dataDirectory) {
    // A path through /proc ends with its process, so a definition that agrees with it is better.
    List<EtcdInstance> all =
        on(host, Optional.of(dataDirectory)).stream()
            .filter(etcd -> etcd.uses(dataDirectory) && etcd.knows("wal-dir"))
            .toList();
    return all.stream()
        .filter(etcd -> etcd.settings.value("wal-dir").equals(all.get(0).settings.value("wal-dir")))
        .reduce((process, definition) -> definition)
        .map(etcd ->
            etcd.settings
                .value("wal-dir")
                .map(etcd.invocation.onHost())
                .orElse(dataDirectory + DataFiles.USUAL_LOG));
  }

  /** {@return the folder of the log, or the usual one if no settings tell} */
  public static String logDirectoryOrUsual(RemoteHost host, String dataDirectory) {
    return logDirectory(host, dataDirectory).orElse(dataDirectory + DataFiles.USUAL_LOG);
  }

  /**
   * {@return whose data a directory has} Only data without a readable log needs a look at the
   * settings.
   */
  public static HostData dataIn(RemoteHost host, String dataDirectory) {
    HostData usual = HostData.on(host, dataDirectory);
    return usual instanceof HostData.Unreadable
        ? DataFiles.on(host, dataDirectory, logDirectoryOrUsual(host, dataDirectory)).data()
        : usual;
  }

  private static EtcdInstance of(RemoteHost host, Invocation etcd) {
    return new EtcdInstance(
        etcd,
        EtcdSettings.of(
            etcd.flags(),
            etcd.environment(),
            path -> etcd.read(host, path).map(FileContent::text)));
  }

  /**
   * {@return whether a setting is known, be it set or not} A script or a container runtime can give
   * etcd settings from anywhere, so there only a value counts.
   */
  public boolean knows(String flag) {
    boolean direct =
        invocation.script().isEmpty()
            && StartCommand.of(invocation.command(), Map.of(), "").kind() == StartCommand.Kind.UNIT;
    return invocation.failure().isEmpty()
        && settings.isReadable()
        && settings.value(flag).map(EtcdInstance::isLiteral).orElse(direct);
  }

  private boolean uses(String directory) {
    return dataDirectory().filter(own -> HostPath.isSame(own, directory)).isPresent();
  }

  private Optional<String> dataDirectory() {
    return knows("data-dir")
        ? Optional.of(settings.dataDirectory())
            .map(path -> invocation.runs() ? path : invocation.onHost().apply(path))
            .filter(path -> path.startsWith("/"))
        : Optional.empty();
  }

  private static boolean isLiteral(String value) {
    return !value.contains("$") && !value.contains("`");
  }

  /** OpenShift runs the same program as a proxy for metrics. */
  public static boolean isEtcd(Invocation one) {
    List<String> words = one.words();
    boolean started =
        !one.runs()
            && (words.stream().anyMatch(word -> word.endsWith("bin/etcd"))
                || one.command().stream()
                    .limit(1)
                    .anyMatch(program -> program.matches("(.*/)?etcd")));
    return (one.name().matches("etcd(-member)?") || started)
        && !words.contains("grpc-proxy")
        && !words.contains("gateway");
  }
}
