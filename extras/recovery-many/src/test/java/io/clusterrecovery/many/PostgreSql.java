package io.clusterrecovery.many;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.machine.Await;
import io.clusterrecovery.testkit.internal.machine.LabPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.postgresql.ds.PGSimpleDataSource;

/** A real PostgreSQL on a loopback port, which {@code bin/lab-install --postgresql} has made. */
final class PostgreSql implements AutoCloseable {
  static final String PASSWORD = "password-6b86b273";

  private final Path bin = LabPaths.cache().resolve("postgresql-15/bin");
  private final int port = Programs.freePort();
  private final Path folder;
  private Process server;

  PostgreSql(Path folder) throws Exception {
    this.folder = folder;
    assertThat(bin).as("run bin/lab-install --postgresql").exists();
    Path password = Files.writeString(folder.resolve("password"), PASSWORD);
    Process initdb =
        startProgram(
            "initdb",
            "--username=many",
            "--pwfile=" + password,
            "--auth=scram-sha-256",
            "--encoding=UTF8",
            "--locale=C",
            "--no-sync");
    assertThat(Programs.awaitEnd(initdb)).as(this::log).isZero();
    start();
  }

  /** Starts it with commits that a crash loses, as some operators set it for speed. */
  void start() throws IOException {
    server =
        startProgram(
            "postgres",
            "--port=" + port,
            "--listen_addresses=127.0.0.1",
            "--unix_socket_directories=",
            "--synchronous_commit=off",
            "--wal_writer_delay=10s");
    assertThat(Await.holds(Duration.ofMinutes(1), this::answers)).as(this::log).isTrue();
  }

  private Process startProgram(String program, String... options) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(bin.resolve(program).toString(), "-D", folder.resolve("data").toString()));
    command.addAll(List.of(options));
    return Programs.start(command, Map.of(), folder.resolve("postgresql.log"));
  }

  private String log() {
    return Programs.printed(folder.resolve("postgresql.log"));
  }

  private boolean answers() {
    try {
      execute("SELECT 1");
      return true;
    } catch (SQLException e) {
      return false;
    }
  }

  String url() {
    return "jdbc:postgresql://127.0.0.1:%s/postgres?user=many".formatted(port);
  }

  PGSimpleDataSource database() {
    PGSimpleDataSource database = new PGSimpleDataSource();
    database.setUrl(url());
    database.setPassword(PASSWORD);
    return database;
  }

  void execute(String statement) throws SQLException {
    try (Connection connection = database().getConnection();
        Statement sql = connection.createStatement()) {
      sql.execute(statement);
    }
  }

  /** Ends it as a crash does: after SIGQUIT it writes nothing more. */
  void crash() throws IOException {
    if (server.isAlive()) {
      Programs.signal(server, "QUIT");
      Programs.awaitEnd(server);
    }
  }

  @Override
  public void close() throws IOException {
    crash();
  }
}
