package io.clusterrecovery.many;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.internal.shared.files.StateFolder;
import io.clusterrecovery.temporal.JdbcJournal;
import io.clusterrecovery.temporal.internal.command.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.postgresql.ds.PGSimpleDataSource;

/** Where a worker keeps the journals of its clusters: in a database, or else in its own files. */
final class Journals {
  private static final int LOGIN_LIMIT_SECONDS = 20;

  /** The driver logs a URL that it cannot read, so one with a secret must not get there. */
  private static final Pattern SECRET_IN_URL = Pattern.compile("(?i)password=|//[^?]*@");

  private static final Pattern LOOPBACK = Pattern.compile("(?i)localhost|127(\\.\\d+){3}|\\[::1]");

  private final Optional<PGSimpleDataSource> database;
  private final Path folder;

  private Journals(Optional<PGSimpleDataSource> database, Path folder) {
    this.database = database;
    this.folder = folder;
  }

  /** {@return the journals in the database at a URL, or else in files} Connects to nothing. */
  static Journals at(Optional<String> url, Map<String, String> environment) {
    return new Journals(
        url.map(given -> database(given, environment)), StateFolder.of("journals", environment));
  }

  private static PGSimpleDataSource database(String url, Map<String, String> environment) {
    if (SECRET_IN_URL.matcher(url).find()) {
      throw new UsageException(
          "--journal must hold no password, because all users see arguments. Set PGPASSWORD, or use ~/.pgpass, and name the user with ?user=NAME");
    }
    PGSimpleDataSource database = new PGSimpleDataSource();
    try {
      database.setUrl(url);
    } catch (IllegalArgumentException e) {
      throw new UsageException("--journal takes jdbc:postgresql://HOST/DATABASE?user=NAME");
    }
    Optional.ofNullable(environment.get("PGPASSWORD"))
        .filter(text -> !text.isEmpty())
        .ifPresent(database::setPassword);
    if (database.getLoginTimeout() == 0) {
      database.setLoginTimeout(LOGIN_LIMIT_SECONDS);
    }
    return database;
  }

  /** Creates the table or the folder, unless it is there. */
  void prepare() throws IOException {
    try {
      if (database.isPresent()) {
        JdbcJournal.createTable(database.get());
        JdbcJournal.in(database.get(), "").read();
      } else {
        Files.createDirectories(folder);
      }
    } catch (IOException e) {
      String advice =
          database.isPresent()
              ? "Check --journal, and PGPASSWORD or ~/.pgpass."
              : "Give --journal.";
      throw new IOException(
          "the journals cannot be used: %s.\n%s".formatted(FailureText.of(e), advice), e);
    }
  }

  /** {@return why workers on other machines cannot reach these journals, if that is known} */
  Optional<String> warning() {
    if (database.isEmpty()) {
      return Optional.of(
          "The journals are files in %s. If this worker fails, no other one can continue its recoveries. Give all workers the same --journal."
              .formatted(folder));
    }
    return Stream.of(database.get().getServerNames())
        .filter(LOOPBACK.asMatchPredicate())
        .findFirst()
        .map(host ->
            "The journals are in a database at %s. Workers on other machines must reach the same database with their --journal."
                .formatted(host));
  }

  /** {@return the recovery of a cluster, with its journal} */
  Runbook.Builder runbook(String cluster, Function<Path, Runbook.Builder> withFile) {
    Runbook.Builder book = withFile.apply(folder.resolve(cluster));
    database.ifPresent(shared -> book.journal(JdbcJournal.in(shared, cluster)));
    return book;
  }
}
