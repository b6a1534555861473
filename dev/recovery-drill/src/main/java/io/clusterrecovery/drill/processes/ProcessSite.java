package io.clusterrecovery.drill.processes;

import io.clusterrecovery.Runbook;
import io.clusterrecovery.drill.LabCloud;
import io.clusterrecovery.drill.LostCluster;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * A cluster as whoever recovers it reaches it, also from another process. Closing it closes the
 * connections.
 */
public final class ProcessSite implements LostCluster.Connection {
  private static final String FILE = "site.properties";

  private final ProcessMasters masters;
  private final Properties told;
  private final LabCloud cloud;

  private ProcessSite(Properties told) {
    this.told = told;
    EtcdPrograms programs =
        new EtcdPrograms(path("programs"), number("client-port"), number("peer-port"));
    this.masters = new ProcessMasters(programs, path("hosts"), get("network"));
    this.cloud = LabCloud.of(URI.create(get("aws")));
  }

  /** Writes down how a cluster is reached, for {@link #in}. */
  static void write(
      Path folder, Path hosts, ProcessMasters masters, URI aws, String zone, String targetGroup) {
    EtcdPrograms programs = masters.programs();
    Properties told = new Properties();
    told.setProperty("hosts", hosts.toString());
    told.setProperty("network", masters.network());
    told.setProperty("programs", programs.folder().toString());
    told.setProperty("client-port", String.valueOf(programs.clientPort()));
    told.setProperty("peer-port", String.valueOf(programs.peerPort()));
    told.setProperty("aws", aws.toString());
    told.setProperty("zone", zone);
    told.setProperty("target-group", targetGroup);
    told.setProperty("snapshot", folder.resolve("snapshot.db").toString());
    try (Writer file = Files.newBufferedWriter(folder.resolve(FILE))) {
      told.store(file, null);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** {@return the cluster that was founded with that folder} */
  public static ProcessSite in(Path folder) {
    Properties told = new Properties();
    try (Reader file = Files.newBufferedReader(folder.resolve(FILE))) {
      told.load(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new ProcessSite(told);
  }

  @Override
  public Runbook.Builder runbook() {
    return ProcessRecovery.book(masters, path("snapshot"), cloud, get("zone"), get("target-group"));
  }

  private String get(String key) {
    return told.getProperty(key);
  }

  private Path path(String key) {
    return Path.of(get(key));
  }

  private int number(String key) {
    return Integer.parseInt(get(key));
  }

  @Override
  public void close() {
    cloud.close();
    masters.leave();
  }
}
