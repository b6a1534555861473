package io.clusterrecovery.temporal;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.JournalStore;
import io.clusterrecovery.Printable;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/**
 * A journal in the table {@code cluster_recovery_journal} of a PostgreSQL database, one row a line.
 * The line's number is part of the primary key. So of two workers that continue the same run, only
 * one writes the next line, and the other one stops before its next change.
 *
 * <p>The table holds secrets of the runs. The caller brings the driver. Thread-safe: each call
 * takes a connection, and gives it back.
 */
public final class JdbcJournal implements JournalStore {
  private static final int ANSWER_LIMIT_MILLIS = 30_000;

  /** PostgreSQL's manual, appendix "PostgreSQL Error Codes". */
  private static final String UNIQUE_VIOLATION = "23505";

  private static final String EXISTS = "SELECT to_regclass('cluster_recovery_journal') IS NOT NULL";
  private static final String CREATE =
      """
      CREATE TABLE IF NOT EXISTS cluster_recovery_journal (
        journal text NOT NULL,
        line integer NOT NULL,
        content text NOT NULL,
        PRIMARY KEY (journal, line))
      """;

  /** IF NOT EXISTS alone fails if another session creates the table at the same time. */
  private static final String ONE_CREATOR =
      "SELECT pg_advisory_xact_lock(hashtext('cluster_recovery_journal'))";

  private static final String READ =
      "SELECT content FROM cluster_recovery_journal WHERE journal = ? ORDER BY line";
  private static final String APPEND =
      """
      INSERT INTO cluster_recovery_journal (journal, line, content)
      SELECT ?, ?, ? WHERE (SELECT count(*) FROM cluster_recovery_journal WHERE journal = ?) = ?
      """;

  /** With "off", a crash loses the last commits: PostgreSQL's manual, "Asynchronous Commit". */
  private static final String DURABLE =
      """
      SELECT set_config('synchronous_commit', 'on', true)
      WHERE current_setting('synchronous_commit') = 'off'
      """;

  /** A worker that stalls before its commit must not block the line for its successor. */
  private static final String NO_STALL = "SET LOCAL idle_in_transaction_session_timeout = '10s'";

  private final DataSource database;
  private final String name;

  private JdbcJournal(DataSource database, String name) {
    this.database = requireNonNull(database, "database");
    this.name = requireNonNull(name, "name");
  }

  /**
   * {@return the journal of that name} Connects to nothing.
   *
   * @param database has the table: see {@link #createTable}
   * @param name usually the cluster's name
   */
  public static JdbcJournal in(DataSource database, String name) {
    return new JdbcJournal(database, name);
  }

  /**
   * Creates the table unless it is there. After that, the rights SELECT and INSERT are enough.
   *
   * @throws IOException if the database cannot be reached, or refuses
   */
  public static void createTable(DataSource database) throws IOException {
    try {
      transact(
          database,
          connection -> {
            try (Statement sql = connection.createStatement()) {
              try (ResultSet exists = sql.executeQuery(EXISTS)) {
                if (exists.next() && exists.getBoolean(1)) {
                  return false;
                }
              }
              sql.execute(ONE_CREATOR);
              sql.execute(CREATE);
              return true;
            }
          });
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  @Override
  public List<String> read() throws IOException {
    try {
      return transact(database, this::select);
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  private List<String> select(Connection connection) throws SQLException {
    try (PreparedStatement sql = connection.prepareStatement(READ)) {
      sql.setString(1, name);
      try (ResultSet rows = sql.executeQuery()) {
        List<String> lines = new ArrayList<>();
        while (rows.next()) {
          lines.add(rows.getString(1));
        }
        return lines;
      }
    }
  }

  @Override
  public boolean append(int expected, String line) throws IOException {
    try {
      return transact(database, connection -> insert(connection, expected, line));
    } catch (SQLException e) {
      if (UNIQUE_VIOLATION.equals(e.getSQLState())) {
        return false;
      }
      throw failure(e);
    }
  }

  private boolean insert(Connection connection, int expected, String line) throws SQLException {
    try (Statement setting = connection.createStatement();
        PreparedStatement sql = connection.prepareStatement(APPEND)) {
      setting.execute(DURABLE);
      setting.execute(NO_STALL);
      sql.setString(1, name);
      sql.setInt(2, expected + 1);
      sql.setString(3, line);
      sql.setString(4, name);
      sql.setInt(5, expected);
      return sql.executeUpdate() == 1;
    }
  }

  private interface Work<T> {
    T on(Connection connection) throws SQLException;
  }

  /** A run that was interrupted still writes its end, and an interrupt would end the login. */
  private static <T> T transact(DataSource database, Work<T> work) throws SQLException {
    boolean interrupted = Thread.interrupted();
    try (Connection connection = database.getConnection()) {
      connection.setNetworkTimeout(Runnable::run, ANSWER_LIMIT_MILLIS);
      connection.setAutoCommit(false);
      try {
        T result = work.on(connection);
        connection.commit();
        return result;
      } catch (SQLException e) {
        if (!connection.isClosed()) {
          connection.rollback();
        }
        throw e;
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Only the first line, and no cause: PostgreSQL's details quote the row, with its secrets. */
  private static IOException failure(SQLException failure) {
    return new IOException(String.valueOf(failure.getMessage()).lines().findFirst().orElse(""));
  }

  @Override
  public String toString() {
    return Printable.line("'%s' in the table cluster_recovery_journal".formatted(name));
  }
}
