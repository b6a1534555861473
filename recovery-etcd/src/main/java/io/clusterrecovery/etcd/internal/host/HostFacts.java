package io.clusterrecovery.etcd.internal.host;

import static io.clusterrecovery.internal.shared.HostCommands.runScript;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.HostCommands;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** What a host says of its data directory, its room, its names and its tools, asked in one go. */
public final class HostFacts {
  /** Arguments: data directory, a host name to resolve, the run's folder. */
  private static final String SCRIPT =
      ToolFolders.IN_PATH
          + HostAddresses.FUNCTION
          + CopyLock.LOOK
          + """
          data=$1; name=$2; run=$3
          near() { while [ ! -e "$1" ]; do set -- "$(dirname "$1")"; done; echo "$1"; }
          [ -d "$data" ] && echo "data=yes" && echo "owner=$(stat -c %U:%G "$data")"
          [ -e "$data/member" ] && echo "member=yes" && echo "used=$(du -sL -B1 "$data/member" | cut -f1)"
          for kept in "$run" "$data/recovery-${run##*/}"; do
            [ -e "$kept/etcd-restored/member" ] && echo "aside=yes"
            for old in "$kept"/etcd-data-*; do
              [ -e "$old/member" ] || [ -e "$old/none" ] && echo "moved=yes"
            done
          done
          echo "left=$(du -sc -B1 "$run/etcd-restored" "$run/etcd-data-1/member.part" \\
            "$data/recovery-${run##*/}/etcd-restored" \\
            "$data/recovery-${run##*/}/etcd-data-1/member.part" 2>/dev/null | tail -n 1 | cut -f1)"
          mount_id() { exec 3< "$1"; sed -n 's/^mnt_id:[[:space:]]*//p' /proc/self/fdinfo/3; exec 3<&-; }
          device() { echo "$(stat -L -c %d "$1") $(mount_id "$1")"; }
          echo "device=$(device "$(near "$data")")"
          if [ -e "$run/etcd-data-1" ] || [ -e "$run/etcd-restored" ]; then
            echo "run_device=$(device "$(near "$data")")"
          else
            echo "run_device=$(device "$(near "$run")")"
          fi
          echo "free=$(df -B1 --output=avail "$(near "$data")" | tail -n 1)"
          echo "run_free=$(df -B1 --output=avail "$(near "$run")" | tail -n 1)"
          addresses=$(own_addresses) || exit
          echo "addresses=$addresses"
          ! grep -qs 1 /proc/sys/net/ipv[46]/ip_nonlocal_bind || echo "any=yes"
          echo "resolved=$(getent ahosts "$name" | cut -d' ' -f1 | sort -u | tr '\\n' ' ')"
          sed -n "s/^$(mount_id "$(near "$run")") [^ ]* [^ ]* [^ ]* \\([^ ]*\\) [^ ]*noexec.*/noexec=\\1/p" \\
            /proc/self/mountinfo
          file_in_path() (
            IFS=:
            for folder in $PATH; do [ ! -f "$folder/$1" ] || { echo "$folder/$1"; exit 0; }; done
            exit 1
          )
          for tool in etcdutl etcdctl; do
            path=$(command -v "$tool") || path=$(file_in_path "$tool") || continue
            if ! help=$(ETCDCTL_API=3 "$path" snapshot restore --help 2>&1); then
              said=$(ETCDCTL_API=3 "$path" version 2>&1) \\
                || echo "broken=$path cannot run: exit status $?, $(echo "$said" | head -n 1)"
              continue
            fi
            case $help in *--initial-cluster-token*) ;; *) continue ;; esac
            echo "tool=$path"
            case $help in *--bump-revision*--mark-compacted*) echo "bump=yes" ;; esac
            break
          done
          echo "looked=yes"
          """;

  /** Addresses that the host has without listing them: all of its own, and itself. */
  private static final Set<String> UNLISTED =
      Set.of("0.0.0.0", "0:0:0:0:0:0:0:0", "0:0:0:0:0:0:0:1");

  private final HostAnswers answers;

  public HostFacts(String printed) {
    this.answers = new HostAnswers(printed);
  }

  public static HostFacts of(RemoteHost host, String dataDir, String name, String runFolder) {
    CommandResult result =
        runScript(host, "the check of etcd's data", SCRIPT, dataDir, name, runFolder);
    HostFacts facts = new HostFacts(result.wholeOut());
    if (!facts.answers.is("looked")) {
      throw HostCommands.failed(host, "the check of etcd's data", result);
    }
    return facts;
  }

  public boolean hasDataDir() {
    return answers.is("data");
  }

  public boolean hasMember() {
    return answers.is("member");
  }

  /** Whether a script has the {@link CopyLock}: then the data may move at any moment. */
  public boolean isCopying() {
    return answers.is("copying");
  }

  public boolean hasRestoredAside() {
    return answers.is("aside");
  }

  public boolean hasMovedData() {
    return answers.is("moved");
  }

  /** {@return where the data is, as the beginning of a sentence} */
  public String whereDataIs(RestorePaths paths) {
    String old = paths.oldData() + "-1";
    if (!hasMovedData()) {
      return "The old data is in place, unchanged";
    }
    return hasMember() && !hasRestoredAside()
        ? "The restored data is in place, and the old data is in " + old
        : "The old data is in " + old + ", and the data directory is empty";
  }

  /**
   * Whether a rename leads from one to the other. It does not from one mount to another, even of
   * the same file system (rename(2), EXDEV). What an earlier attempt has kept in the run's folder
   * stays there.
   */
  public boolean runFolderOnSameDevice() {
    return answers.text("device").equals(answers.text("run_device"));
  }

  public long freeBytes() {
    return number("free");
  }

  /** The room that the data takes. */
  public long usedBytes() {
    return number("used");
  }

  /** The room that the copy of an interrupted attempt takes, which the next one removes. */
  public long leftBytes() {
    return number("left");
  }

  /** The room where the SDK keeps its copy of the snapshot. */
  public long freeBytesOfRunFolder() {
    return number("run_free");
  }

  public String owner() {
    return answers.text("owner");
  }

  /** The tool that restores; its path is empty if the host has none. */
  public RestoreTool tool() {
    return new RestoreTool(answers.text("tool"), answers.is("bump"));
  }

  /** What stands in the way of running a program on this host. */
  public ToolObstacles obstacles() {
    return new ToolObstacles(answers.all("broken"), answers.all("noexec").stream().findFirst());
  }

  List<String> resolved() {
    return words("resolved");
  }

  List<String> addresses() {
    return words("addresses");
  }

  /** Whether a program can listen there; a host may be set to allow that on any address. */
  boolean canListenOn(String address) {
    String wanted = HostAddresses.inFull(address);
    boolean unlisted = wanted.startsWith("127.") || wanted.startsWith("fe80:");
    return unlisted
        || UNLISTED.contains(wanted)
        || answers.is("any")
        || HostAddresses.contain(addresses(), wanted);
  }

  /** Whether the name resolves, and to nothing but addresses of this host. */
  boolean nameLeadsHere() {
    return !resolved().isEmpty()
        && resolved().stream()
            .allMatch(a -> isLoopback(a) || HostAddresses.contain(addresses(), a));
  }

  /** Debian maps a host's own name to 127.0.1.1. */
  private static boolean isLoopback(String address) {
    return address.startsWith("127.") || address.equals("::1");
  }

  private long number(String key) {
    return answers.text(key).isEmpty() ? 0 : Long.parseLong(answers.text(key));
  }

  private List<String> words(String key) {
    return Arrays.stream(answers.text(key).split(" ", -1)).filter(w -> !w.isEmpty()).toList();
  }
}
