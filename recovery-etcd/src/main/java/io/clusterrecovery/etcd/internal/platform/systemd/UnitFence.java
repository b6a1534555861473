package io.clusterrecovery.etcd.internal.platform.systemd;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Keeps a unit from starting: a drop-in with a condition, and a record of how it was. */
final class UnitFence {
  /**
   * Arguments: unit, drop-in. Starts the unit if it ran when it was fenced, or if the record of
   * that is gone and the unit is enabled; a unit that is not fenced is left alone.
   */
  private static final String LIFT =
      """
      [ -e "$2" ] || exit 0
      record=$(sed -n 's/^ConditionPathExists=!//p' "$2")
      was=$(sed -n 's/^ActiveState=//p' "$record" 2>/dev/null)
      [ -n "$was" ] || ! systemctl is-enabled --quiet "$1" || was=active
      rm -f -- "$2" "$record" || exit 1
      rmdir -- "$(dirname "$2")" "$(dirname "$record")" 2>/dev/null
      systemctl daemon-reload || exit 1
      case $3:$was in
        start:active | start:activating | start:reloading)
          systemctl reset-failed "$1" 2>/dev/null
          exec systemctl start --no-block "$1" ;;
      esac
      """;

  /** Releases up to 5c7044ad block a survivor's unit with this drop-in below {@code /run}. */
  static final String OLD_BLOCK = "90-cluster-recovery-copying.conf";

  private static final String UNBLOCK = HostScripts.text(UnitFence.class, "unblock-unit.sh");

  private static final String START =
      UNBLOCK
          + "(\nset -- \"$2\" \"$3\" only\n"
          + LIFT
          + ") || exit 1\n"
          + HostScripts.load(UnitFence.class, "start-unit.sh");

  private static final Pattern CONDITION = Pattern.compile("(?m)^Condition\\w+=!(.+)$");

  private static final Pattern RUN_FOLDER =
      Pattern.compile("(?m)^ConditionPathExists=!(.+)/fence-");

  private UnitFence() {}

  static String dropIn(String unit) {
    return "/etc/systemd/system/" + service(unit) + ".d/10-cluster-recovery-fence.conf";
  }

  /**
   * {@return whether a fence keeps the unit from starting} That of a release up to cc16eef2 does so
   * only while its record exists.
   */
  static boolean holds(RemoteHost host, String unit) {
    List<String> blocking =
        host.read(dropIn(unit)).stream()
            .flatMap(text -> CONDITION.matcher(new String(text, UTF_8)).results())
            .map(condition -> condition.group(1))
            .toList();
    return blocking.contains(dropIn(unit))
        || blocking.stream().anyMatch(record -> host.read(record).isPresent());
  }

  /**
   * {@return the folder of the run that has fenced the unit} It is blank if the fence names none.
   */
  static Optional<String> runFolder(RemoteHost host, String unit) {
    return host.read(dropIn(unit))
        .map(text -> RUN_FOLDER.matcher(new String(text, UTF_8)))
        .map(record -> record.find() ? record.group(1) : "");
  }

  static boolean exists(RemoteHost host, String unit) {
    return host.read(dropIn(unit)).isPresent();
  }

  static String record(String runFolder, String unit) {
    return runFolder + "/fence-" + service(unit);
  }

  /** Lets the unit start again, and starts it if it ran before. */
  static void liftAndStart(RemoteHost host, String unit) {
    lift(host, unit, "start");
  }

  /** Lets the unit start again. */
  static void lift(RemoteHost host, String unit) {
    lift(host, unit, "only");
  }

  /** Removes the {@link #OLD_BLOCK}, if there is one. */
  static void unblock(RemoteHost host, String unit) {
    runScript(host, "unblocking the start of " + unit, UNBLOCK, oldBlock(unit));
  }

  /** Likewise, lifts the fence, and starts the unit, whether it ran before or not. */
  static void start(RemoteHost host, String unit) {
    runScript(host, "starting " + unit, START, oldBlock(unit), unit, dropIn(unit));
  }

  private static String oldBlock(String unit) {
    return "/run/systemd/system/" + service(unit) + ".d/" + OLD_BLOCK;
  }

  private static void lift(RemoteHost host, String unit, String how) {
    runScript(host, "lifting the fence of " + unit, LIFT, unit, dropIn(unit), how);
  }

  static String service(String unit) {
    return unit.endsWith(".service") ? unit : unit + ".service";
  }
}
