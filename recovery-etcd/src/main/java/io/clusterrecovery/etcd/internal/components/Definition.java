package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import io.clusterrecovery.etcd.internal.setup.Invocation;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import java.util.List;
import java.util.Optional;

/** The unit or manifest that starts a component. */
sealed interface Definition {
  /** {@return the place where a person changes it} */
  String place();

  default Optional<Invocation> start() {
    return Optional.empty();
  }

  /**
   * A unit that systemd has loaded.
   *
   * @param properties as {@code systemctl show} prints them
   */
  record Unit(Invocation invocation, HostAnswers properties) implements Definition {
    String name() {
      return invocation.name();
    }

    boolean isActive() {
      return properties.text("ActiveState").matches("active|reloading");
    }

    boolean hasFailed() {
      return properties.text("ActiveState").equals("failed");
    }

    /**
     * {@return the cure, if systemd has ended its last run} See $SERVICE_RESULT in systemd.exec(5).
     */
    Optional<String> findCureOfResult() {
      return switch (properties.text("Result")) {
        case "oom-kill" ->
            Optional.of(
                "The kernel has killed %s for lack of memory. Free some, or raise the unit's MemoryMax."
                    .formatted(name()));
        case "watchdog" ->
            Optional.of(
                "%s has missed systemd's watchdog. Look at the host's load, or raise the unit's WatchdogSec."
                    .formatted(name()));
        default -> Optional.empty();
      };
    }

    boolean hasJob() {
      return properties.text("Job").matches("[1-9].*");
    }

    boolean isStopped() {
      return properties.text("ActiveState").equals("inactive");
    }

    /** A package can bring a unit that the site has never used. */
    boolean isUsed() {
      return !isStopped() || properties.text("UnitFileState").startsWith("enabled");
    }

    int restarts() {
      String count = properties.text("NRestarts");
      return count.matches("\\d{1,9}") ? Integer.parseInt(count) : 0;
    }

    /** {@return the environment files without which systemd does not start it} */
    List<String> requiredFiles() {
      return SystemdUnit.requiredFiles(properties);
    }

    @Override
    public String place() {
      return "the unit %s.service ('systemctl cat %<s')".formatted(name());
    }

    @Override
    public Optional<Invocation> start() {
      return Optional.of(invocation);
    }
  }

  /** A static pod; the place is its file. */
  record Pod(String place, PodManifest manifest) implements Definition {
    String name() {
      return manifest.pod().at("/metadata/name").asText();
    }

    /** {@return the beginning of its folder in {@code /var/log/pods}} */
    String logName() {
      return manifest.pod().at("/metadata/namespace").asText("default") + "_" + name();
    }

    @Override
    public Optional<Invocation> start() {
      return Optional.of(Invocation.of(manifest));
    }
  }

  /** A unit or manifest that exists, and that its supervisor cannot use. */
  record Invalid(String place, String why, String cure) implements Definition {}

  /** Neither exists; the place is where one is expected. */
  record Absent(String place) implements Definition {}
}
