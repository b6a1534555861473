package io.clusterrecovery.etcd.internal.platform.openshift4;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Pod.Kind;
import io.clusterrecovery.internal.shared.host.HostAddresses;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import io.clusterrecovery.internal.shared.master.Arbiters;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The state of an OpenShift 4 master: the prerequisites of its recovery scripts, and the leftovers
 * of a run.
 *
 * @param pod etcd's manifest, where the kubelet looks for it
 * @param usual the usual manifest of etcd, wherever it is now
 */
record OpenShift4Facts(
    HostAnswers answers, Optional<OpenShift4Pod> pod, Optional<OpenShift4Pod> usual) {

  /** Argument: where the run keeps its things. */
  static final String SCRIPT =
      ToolFolders.IN_PATH
          + HostAddresses.FUNCTION
          + "if { %s; } 2> /dev/null; then echo arbiter=yes; fi\n".formatted(Arbiters.TEST)
          + """
          run=$1 resources=/etc/kubernetes/static-pod-resources data=/var/lib/etcd
          scripts=$resources/etcd-certs/configmaps/etcd-scripts
          echo "release=$(sed -n 's/^OPENSHIFT_VERSION="\\{0,1\\}\\([^"]*\\).*/\\1/p' /etc/os-release)"
          for tool in bash crictl podman tar; do
            command -v "$tool" > /dev/null || echo "missing=$tool"
          done
          for file in etcd.env etcd-common-tools; do
            [ -f "$scripts/$file" ] || echo "missing=$scripts/$file"
          done
          for script in cluster-backup.sh cluster-restore.sh quorum-restore.sh; do
            [ ! -x "/usr/local/bin/$script" ] || echo "script=$script"
          done
          sed -n 's/^export \\(NODE_[^=]*\\|ETCD_IMAGE\\)="\\{0,1\\}\\([^"]*\\).*/\\1=\\2/p' \\
            "$scripts/etcd.env" 2> /dev/null
          image=$(sed -n 's/^export ETCD_IMAGE="\\{0,1\\}\\([^"]*\\).*/\\1/p' "$scripts/etcd.env" 2> /dev/null)
          ! podman image exists "$image" > /dev/null 2>&1 || echo "image=yes"
          for address in $(own_addresses); do echo "address=$address"; done
          newest=$(ls -vd "$resources"/etcd-pod-[0-9]* 2> /dev/null | tail -n 1)
          echo "revision=$newest"
          echo "usual=$newest/etcd-pod.yaml"
          [ ! -e "$data/member/snap/db" ] || echo "member=yes"
          [ ! -d "$data" ] || find "$data" -mindepth 1 -maxdepth 1 ! -name member ! -name revision.json \\
            -printf 'litter=%f\\n'
          [ -z "$(ls -A /var/lib/etcd-backup 2> /dev/null)" ] || echo "earlier=yes"
          echo "raft=$(sed -n 's/.*"maxRaftIndex": *\\([0-9]*\\).*/\\1/p' "$data/revision.json" 2> /dev/null)"
          pgrep -f '^[^ ]*bash /usr/local/bin/(cluster|quorum)-restore[.]sh' > /dev/null
          # Only status 1 means that no process matches: see pgrep(1).
          case $? in 0) echo "running=yes" ;; 1) ;; *) echo "failed=pgrep" ;; esac
          name=io.kubernetes.container.name=etcd space=io.kubernetes.pod.namespace=openshift-etcd
          own() { crictl ps --label "$name" --label "$space" -q 2> /dev/null; }
          if before=$(own) && all=$(crictl ps --label "$name" -q 2> /dev/null) && after=$(own); then
            echo "$all" | grep -vxF -e "$before" -e "$after" -e '' > /dev/null && echo "other=yes"
          else
            echo "failed=crictl"
          fi
          for old in "$run"/etcd-data-1/member "$run"/etcd-data-1/none; do
            [ ! -e "$old" ] || echo "moved=yes"
          done
          [ ! -e "$run/backup/complete" ] || echo "saved=yes"
          echo "looked=yes"
          """;

  static OpenShift4Facts of(RemoteHost host, String runFolder) {
    HostAnswers answers =
        HostAnswers.ask(
            host, "the check of what the recovery scripts need", HostScripts.sh(SCRIPT, runFolder));
    Optional<OpenShift4Pod> pod = OpenShift4Pod.on(host, OpenShift4Files.ETCD_MANIFEST);
    Optional<OpenShift4Pod> usual =
        pod.filter(OpenShift4Facts::isUsual)
            .or(() -> OpenShift4Pod.on(host, runFolder + "/manifests/" + OpenShift4Files.ETCD))
            .filter(OpenShift4Facts::isUsual)
            .or(() -> OpenShift4Pod.on(host, answers.text("usual")))
            .filter(OpenShift4Facts::isUsual);
    return new OpenShift4Facts(answers, pod, usual);
  }

  private static boolean isUsual(OpenShift4Pod pod) {
    return pod.kind() == Kind.USUAL;
  }

  String version() {
    return answers.text("release");
  }

  Optional<OpenShift4Release> release() {
    return OpenShift4Release.parse(version());
  }

  /** Programs and files that the scripts need and that are not there. */
  List<String> missing() {
    return answers.all("missing");
  }

  /** Whether a program has failed to answer, and is not among the {@link #missing} ones. */
  boolean hasFailed(String program) {
    return answers.all("failed").contains(program) && !missing().contains(program);
  }

  boolean isArbiter() {
    return answers.is("arbiter");
  }

  boolean hasScript(String name) {
    return answers.all("script").contains(name);
  }

  /** The image that etcd and its tools are taken from. */
  String image() {
    return answers.text("ETCD_IMAGE");
  }

  boolean hasImage() {
    return answers.is("image");
  }

  /** The member that the restore's pods start, by name and peer URL; empty if it is not known. */
  Optional<Map.Entry<String, String>> member() {
    return answers.keys().stream()
        .filter(key ->
            key.matches("NODE_.*_IP") && answers.all("address").contains(bare(answers.text(key))))
        .map(key -> key.substring(0, key.length() - "_IP".length()))
        .map(node ->
            Map.entry(
                answers.text(node + "_ETCD_NAME"), url(answers.text(node + "_ETCD_URL_HOST"))))
        .findFirst();
  }

  private static String bare(String address) {
    return address.replaceAll("[\\[\\]]", "");
  }

  private static String url(String host) {
    return "https://" + host + ":2380";
  }

  Kind podKind() {
    return pod.map(OpenShift4Pod::kind).orElse(Kind.NONE);
  }

  /** Whether there is a database in the data directory. */
  boolean hasData() {
    return answers.is("member");
  }

  /** The other entries of the data directory. */
  List<String> litter() {
    return answers.all("litter");
  }

  /** Whether an earlier restore has left anything where the script will write. */
  boolean hasEarlierBackup() {
    return answers.is("earlier");
  }

  /** The highest raft index that the operator has written down. */
  OptionalLong raftIndex() {
    return answers.text("raft").isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(Long.parseLong(answers.text("raft")));
  }

  /** Whether somebody runs one of the scripts. */
  boolean scriptRuns() {
    return answers.is("running");
  }

  /** Whether a container named etcd runs that is not this cluster's. */
  boolean hasOtherEtcd() {
    return answers.is("other");
  }

  /** Whether this run has moved or copied the old data. */
  boolean hasMoved() {
    return answers.is("moved");
  }

  /** Whether this run has a whole backup on the host. */
  boolean hasSaved() {
    return answers.is("saved");
  }

  /** Where the newest revision of etcd's pod is. */
  String newestRevision() {
    return answers.text("revision");
  }
}
