package io.clusterrecovery.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.backup.internal.extract.StoredObject;
import io.clusterrecovery.backup.internal.extract.UnreadableValueException;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.client.PeerCertificate;
import io.clusterrecovery.etcd.internal.host.EnvironmentText;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import io.clusterrecovery.etcd.internal.storage.BoltFormatException;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.etcd.internal.voters.LoggedChanges;
import io.clusterrecovery.etcd.internal.voters.RaftSnapshot;
import io.clusterrecovery.internal.journal.JournalLines;
import io.clusterrecovery.k8s.internal.csr.Pkcs10Reader;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.InvalidSiteException;
import io.clusterrecovery.ssh.internal.config.SshConfig;
import io.clusterrecovery.ssh.internal.shell.Reply;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The formats that the SDK parses itself. Whoever reads such input handles the named exceptions;
 * any other one would end a recovery without a reason that helps.
 */
enum Parser {
  /** Pages of bbolt, and the protobufs in them. */
  SNAPSHOT(Set.of(RefusedException.class)) {
    @Override
    void read(byte[] input) throws IOException {
      inFile(input, Snapshot::inspect);
    }
  },
  /** A Kubernetes object as etcd stores it, all the way to YAML. */
  OBJECT(Set.of(UnreadableValueException.class)) {
    @Override
    void read(byte[] input) throws IOException {
      StoredObject.decode(input).toYaml();
    }
  },

  LOG(Set.of(IOException.class, BoltFormatException.class)) {
    @Override
    void read(byte[] input) throws IOException {
      LoggedChanges changes = new LoggedChanges();
      changes.read(ByteBuffer.wrap(input), true);
      changes.members();
    }
  },
  LOG_HEAD(Set.of(IOException.class)) {
    @Override
    void read(byte[] input) throws IOException {
      WalHead.of(input);
    }
  },
  RAFT_SNAPSHOT(Set.of(IOException.class)) {
    @Override
    void read(byte[] input) throws IOException {
      RaftSnapshot.of(input);
    }
  },
  /** A unit's command line, a script that it runs, its environment and etcd's own file. */
  UNIT(Set.of()) {
    @Override
    void read(byte[] input) {
      String text = new String(input, UTF_8);
      Map<String, String> environment = new HashMap<>();
      EnvironmentText.addLines(text, environment);
      EnvironmentText.addWords(text, environment);
      SystemdUnit unit =
          new SystemdUnit("etcd", "loaded", "active", text, environment, List.of(), "");
      List<String> arguments = text.lines().limit(100).toList();
      EtcdUnit seen = EtcdUnit.of(unit, arguments, text, path -> Optional.of(text));
      seen.dataDirectory();
      seen.programs();
      seen.unclear();
    }
  },
  MANIFEST(Set.of()) {
    @Override
    void read(byte[] input) {
      PodManifest.parse(new String(input, UTF_8))
          .ifPresent(pod -> {
            pod.command();
            pod.environment();
            pod.image();
            pod.flag("data-dir").ifPresent(pod::onHost);
            pod.mountsIn("/var/lib/etcd");
          });
    }
  },
  CERTIFICATE(Set.of()) {
    @Override
    void read(byte[] input) {
      PeerCertificate.parse(input);
    }
  },
  REQUEST(Set.of()) {
    @Override
    void read(byte[] input) {
      Pkcs10Reader.read(new String(input, UTF_8), name -> true);
    }
  },
  /** The output of the SDK's scripts on a host, after any other output there. */
  REPLY(Set.of()) {
    @Override
    void read(byte[] input) {
      Reply.parse(input);
    }
  },
  SSH_CONFIG(Set.of(RefusedException.class)) {
    @Override
    void read(byte[] input) throws IOException {
      inFile(
          input,
          file -> SshConfig.read("master-0", List.of(file), file.resolveSibling("home"), Map.of()));
    }
  },
  SITE(Set.of(InvalidSiteException.class)) {
    @Override
    void read(byte[] input) throws IOException {
      inFile(
          input,
          file -> {
            try (ClusterDescription cluster = ClusterDescription.read(file)) {
              return cluster.hosts();
            }
          });
    }
  },
  JOURNAL(Set.of()) {
    @Override
    void read(byte[] input) {
      JournalLines.of(input);
    }
  },
  PLAN(Set.of(IllegalArgumentException.class)) {
    @Override
    void read(byte[] input) {
      Plan.fromJson(new String(input, UTF_8));
    }
  },
  RUNBOOK_PLAN(Set.of(IllegalArgumentException.class)) {
    @Override
    void read(byte[] input) {
      RunbookPlan.fromJson(new String(input, UTF_8));
    }
  };

  @SuppressWarnings("ImmutableEnumChecker") // made by Set.of(…)
  private final Set<Class<? extends Exception>> refusals;

  Parser(Set<Class<? extends Exception>> refusals) {
    this.refusals = refusals;
  }

  private interface FileReader {
    Object read(Path file);
  }

  /** Reads the input. */
  abstract void read(byte[] input) throws IOException;

  /** {@return whether whoever calls this parser handles that exception} */
  boolean refusesBy(Exception e) {
    return refusals.stream().anyMatch(type -> type.isInstance(e));
  }

  /** {@return the parser of that name, such as {@code log-head}} */
  static Parser named(String name) {
    return valueOf(name.replace('-', '_').toUpperCase(Locale.ROOT));
  }

  @Override
  public String toString() {
    return name().replace('_', '-').toLowerCase(Locale.ROOT);
  }

  private static void inFile(byte[] input, FileReader reader) throws IOException {
    Path file = Files.createTempFile("fuzz", ".input");
    try {
      Files.write(file, input);
      reader.read(file);
    } finally {
      Files.delete(file);
    }
  }
}
