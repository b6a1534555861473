package io.clusterrecovery.etcd.internal.platform.openshift41;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.internal.host.HostProcess;
import io.clusterrecovery.etcd.internal.host.SelinuxLabels;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.Optional;

/** The scripts that run on a new master besides the recovery script, each safe to repeat. */
final class MemberRecoverScripts {
  private static final String PREPARE =
      HostScripts.load(MemberRecoverScripts.class, "prepare-join.sh");

  /** Argument: the folder that has assets. Keeps the manifest where the script looks for a copy. */
  private static final String STOP =
      """
      set -eu
      manifests=/etc/kubernetes/manifests
      cd "$1"
      umask 077
      mkdir -p assets/backup assets/manifests-stopped
      [ ! -e $manifests/etcd-generate-certs.yaml ] \\
        || mv -f $manifests/etcd-generate-certs.yaml assets/manifests-stopped/
      [ -e $manifests/etcd-member.yaml ] || exit 0
      [ -e assets/backup/etcd-member.yaml ] \\
        || cp -p $manifests/etcd-member.yaml assets/backup/etcd-member.yaml
      mv -f $manifests/etcd-member.yaml assets/manifests-stopped/
      """;

  /**
   * Arguments: the folder that has assets, the folder of certificates. Does what is left once the
   * cluster has the member: the manifest, without the search for an old cluster, is put in place.
   */
  private static final String START =
      """
      set -eu
      manifests=/etc/kubernetes/manifests
      cd "$1"
      [ "$(ls "$2" | grep -c '^system:etcd-.*[.]crt$')" -ge 3 ] \\
        || { echo 'the certificates of the new member are missing' >&2; exit 1; }
      if [ -e $manifests/etcd-generate-certs.yaml ]; then
        mv -f $manifests/etcd-generate-certs.yaml assets/manifests-stopped/
      fi
      if [ -e $manifests/etcd-member.yaml ] \\
        && ! grep -q ' --discovery-srv' $manifests/etcd-member.yaml; then
        exit 0
      fi
      sed '/ --discovery-srv/d' assets/backup/etcd-member.yaml > assets/tmp/etcd-member.yaml
      mv -f assets/tmp/etcd-member.yaml $manifests/etcd-member.yaml
      """;

  /** Argument: a file. Replaces it by standard input; mode, owner and label stay. */
  private static final String REPLACE =
      SelinuxLabels.FUNCTION
          + """
          set -eu
          cat > "$1.part"
          [ -e "$1" ] || : > "$1"
          chmod --reference="$1" "$1.part"
          chown --reference="$1" "$1.part"
          copy_label "$1" "$1.part"
          sync "$1.part"
          mv -T "$1.part" "$1"
          """;

  /**
   * Arguments: the folder that has assets, the folder of certificates. Of the client key that the
   * script copies nothing stays, and the rest of what it keeps is root's alone.
   */
  private static final String TIDY =
      """
      rm -f -- "$2/.recoveryconfig" "$1/assets/backup/etcd-client.key"
      [ ! -d "$1/assets" ] || chmod 0700 "$1/assets"
      """;

  private static final String CERTIFICATES = "/etc/kubernetes/static-pod-resources/etcd-member";

  private MemberRecoverScripts() {}

  static void stopEtcd(RemoteHost host) {
    runScript(host, "stopping etcd", STOP, OpenShift41Facts.HOME);
  }

  static void startEtcd(RemoteHost host) {
    runScript(host, "starting etcd", START, OpenShift41Facts.HOME, CERTIFICATES);
  }

  static void tidy(RemoteHost host) {
    runScript(host, "removing the copied client key", TIDY, OpenShift41Facts.HOME, CERTIFICATES);
  }

  static void prepare(RemoteHost host, Optional<String> fence) {
    runScript(
        host,
        "preparing the join",
        PREPARE,
        OpenShift41Facts.HOME,
        CERTIFICATES,
        fence.map(OpenShift41Fence::manifestsIn).orElse(""));
  }

  static void write(RemoteHost host, String file, String text) {
    runChecked(
        host, "writing " + file, HostScripts.sh(REPLACE, file).asRoot().stdin(Secret.of(text)));
  }

  static boolean runsEtcd(RemoteHost host) {
    return HostProcess.on(host).stream()
        .anyMatch(process -> process.program().equals("etcd") && process.inHostNetwork());
  }
}
