package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import java.io.IOException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files of etcd's data.
 *
 * @param log the path of the log's newest file
 * @param received the names of the databases that a leader has sent
 * @param changed the last change of database or log
 */
public record DataFiles(
    HostData data,
    boolean hasDatabase,
    boolean hasLogFolder,
    Optional<String> log,
    List<String> received,
    Instant changed) {
  /** The folder of the log in the data directory, unless {@code wal-dir} names another one. */
  public static final String USUAL_LOG = "/member/wal";

  /** Looks, without changing anything. */
  public static DataFiles on(RemoteHost host, String dataDirectory, String logDirectory) {
    HostInventory.Part ofData = new HostInventory.Part("data", dataDirectory);
    HostInventory.Part ofLog = new HostInventory.Part("log", logDirectory);
    HostInventory inventory = HostInventory.read(host, ofData, ofLog);
    HostAnswers data = inventory.answers(ofData);
    HostAnswers log = inventory.answers(ofLog);
    long changed =
        Stream.concat(data.all("changed").stream(), log.all("changed").stream())
            .mapToLong(Long::parseLong)
            .max()
            .orElse(0);
    return new DataFiles(
        owner(data, log),
        !data.text("database").isEmpty(),
        log.is("folder"),
        log.all("log").stream().findFirst(),
        data.all("received"),
        Instant.ofEpochSecond(changed));
  }

  /** {@return whose data it is, as the first bytes of the log tell} */
  public Optional<WalHead> findOwner() {
    return data instanceof HostData.Of of ? Optional.of(of.owner()) : Optional.empty();
  }

  private static HostData owner(HostAnswers data, HostAnswers log) {
    if (log.text("log").isEmpty()) {
      return data.is("member")
          ? new HostData.Unreadable("the data has no log")
          : new HostData.None();
    }
    try {
      return new HostData.Of(WalHead.of(Base64.getDecoder().decode(log.text("head"))));
    } catch (IOException | IllegalArgumentException e) {
      return new HostData.Unreadable(FailureText.of(e));
    }
  }
}
