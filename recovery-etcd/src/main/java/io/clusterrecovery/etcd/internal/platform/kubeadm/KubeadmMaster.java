package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.host.ToolFolders;
import java.util.List;
import java.util.Optional;

/**
 * A master that works, on which {@code kubeadm} makes and revokes what a new master joins with.
 *
 * <p>kubeadm talks to the API server of this host, since a load balancer may still send to lost
 * masters. A token's description names its member. So the token is found again after a crash, and
 * no record has to hold a secret.
 */
public record KubeadmMaster(RemoteHost host) {
  /**
   * The credentials for one join.
   *
   * @param version that of kubeadm's configuration
   * @param server host and port of the inviting API server
   * @param digest that of the cluster's authority
   * @param endpoint host and port at which nodes reach the API
   * @param authority the certificates that nodes trust, in Base64
   */
  public record Invitation(
      String version,
      String certificateKey,
      String server,
      String token,
      String digest,
      String endpoint,
      String authority) {
    Secret kubeconfig() {
      return Secret.of(
          """
          apiVersion: v1
          kind: Config
          current-context: join
          contexts: [{name: join, context: {cluster: kubernetes, user: join}}]
          clusters: [{name: kubernetes, cluster: {server: 'https://%s', certificate-authority-data: '%s'}}]
          users: [{name: join, user: {token: '%s'}}]
          """
              .formatted(endpoint, authority, token));
    }

    @Override
    public String toString() {
      return "invitation by " + server;
    }
  }

  /**
   * Defines {@code revoke MEMBER}, for a script that has a kubeconfig in {@code $work/admin.conf}.
   *
   * <p>The secret with the uploaded certificates belongs to a second token, and Kubernetes deletes
   * it with that token (kubeadm, {@code app/phases/copycerts/copycerts.go}). The description has
   * the id of that token too. An id is no secret.
   */
  private static final String REVOKE =
      """
      tokens() { timeout 20 kubeadm token "$@" --kubeconfig "$work/admin.conf"; }
      revoke() {
        listed=$(tokens list) || return 1
        for id in $(printf '%s\\n' "$listed" | awk -v mark="cluster-recovery/$1/" '{
            for (i = 2; i <= NF; i++)
              if (index($i, mark) == 1) print substr($i, length(mark) + 1), substr($1, 1, 6) }'); do
          case $listed in *"$id".*) tokens delete "$id" > /dev/null || return 1 ;; esac
        done
      }
      """;

  /** Writes a kubeconfig for the API server at {@code $server}. */
  private static final String KUBECONFIG =
      """
      umask 077
      work=$(mktemp -d)
      trap 'rm -rf -- "$work"' EXIT
      sed -E "s|^( *server:).*|\\1 https://$server|" /etc/kubernetes/admin.conf > "$work/admin.conf"
      """;

  /** The shell's status for a missing program. A master needs no kubectl. */
  private static final int NO_KUBECTL = 127;

  /** The beginning of each script on this master. Argument: the folder of the manifests. */
  private static final String LOCAL =
      ToolFolders.IN_PATH
          + """
          set -eu
          flag() { sed -nE "s|^.*--$1=([^ \\"']+).*$|\\1|p" "$manifest" | head -n 1; }
          manifest=$(ls "$1"/kube-apiserver* | head -n 1)
          address=$(flag advertise-address)
          port=$(flag secure-port)
          case $address in *:*) server="[$address]:${port:-6443}" ;; *) server=$address:${port:-6443} ;; esac
          """
          + KUBECONFIG
          + REVOKE
          + HostScripts.text(KubeadmMaster.class, "api-get.sh");

  /** Revokes from the host that has joined. Arguments: the master's API server, the member. */
  static final String REVOKE_FROM_NEW_HOST =
      "set -eu\nserver=$1\n" + KUBECONFIG + REVOKE + "revoke \"$2\"\n";

  /**
   * Prints the parts of an {@link Invitation}, one a line. Second argument: the member.
   *
   * <p>The configuration names what kubeadm would otherwise ask the network for: its own version
   * and the host's address (kubeadm, {@code cmd/phases/init/uploadcerts.go}). Version v1beta4
   * exists since 1.31, v1beta3 since 1.22.
   */
  private static final String INVITE =
      """
      version=$(kubeadm version -o short)
      minor=$(printf '%s' "$version" | cut -d . -f 2)
      api=v1beta4
      [ "$minor" -ge 31 ] || api=v1beta3
      [ "$minor" -ge 22 ] || api=v1beta2
      cat > "$work/config.yaml" <<CONFIG
      apiVersion: kubeadm.k8s.io/$api
      kind: InitConfiguration
      localAPIEndpoint: {advertiseAddress: '$address'}
      ---
      apiVersion: kubeadm.k8s.io/$api
      kind: ClusterConfiguration
      kubernetesVersion: $version
      certificatesDir: $(dirname "$(flag client-ca-file)")
      CONFIG
      revoke "$2"
      printf '%s\\n' "$listed" | cut -c 1-6 > "$work/before"
      kubeadm init phase upload-certs --upload-certs --config "$work/config.yaml" \\
        --kubeconfig "$work/admin.conf" > "$work/certificates"
      owner=$(tokens list | grep -F kubeadm-certs | cut -c 1-6 | grep -vxFf "$work/before" | head -n 1)
      kubeadm token create --ttl 2h --description "cluster-recovery/$2/$owner" \\
        --print-join-command --kubeconfig "$work/admin.conf" > "$work/join" ||
        { [ -z "$owner" ] || tokens delete "$owner" > /dev/null; exit 1; }
      echo "$api"
      grep -xE '[0-9a-f]{64}' "$work/certificates"
      echo "$server"
      grep -oE -- '--token [^ ]+' "$work/join" | cut -d ' ' -f 2
      grep -oE -- 'sha256:[0-9a-f]+' "$work/join" | head -n 1
      { published_endpoint; sed -n 's|^ *server: *https://||p' /etc/kubernetes/admin.conf; } | head -n 1
      base64 < "$(dirname "$(flag client-ca-file)")/ca.crt" | tr -d '\\n'
      """;

  /**
   * Prints the API's address, and the endpoints in {@code cluster-info} and {@code kubeadm-config}.
   */
  private static final String ADDRESSES =
      """
      echo "$server"
      published_endpoint
      api_get /api/v1/namespaces/kube-system/configmaps/kubeadm-config 2> /dev/null |
        sed -nE 's/.*[n"]controlPlaneEndpoint: [\\\\"'"'"']*([][A-Za-z0-9.:_-]+).*/\\1/p' | head -n 1
      """;

  /** {@return why {@link #invite} would fail} Needs no API. */
  public List<Refusal> checkInvitation() {
    String script = ToolFolders.IN_PATH + HostScripts.load(KubeadmMaster.class, "can-invite.sh");
    return runChecked(host, "looking for kubeadm", HostScripts.sh(script).asRoot())
        .text()
        .lines()
        .map(lacking ->
            new Refusal(
                Code.TOOL_MISSING,
                "%s has no %s, so it cannot let a new master join."
                    .formatted(labelOf(host), lacking),
                "Put it back on that host, as the other masters have it."))
        .toList();
  }

  /** {@return a new invitation} Revokes earlier ones for that member. */
  Invitation invite(String member) {
    List<String> made =
        runChecked(host, "creating the token for kubeadm join", script(INVITE, member))
            .text()
            .lines()
            .toList();
    return new Invitation(
        made.get(0), made.get(1), made.get(2), made.get(3), made.get(4), made.get(5), made.get(6));
  }

  /** Revokes the member's token and deletes its certificates; does nothing if there are none. */
  void revoke(String member) {
    runChecked(host, "revoking the token for kubeadm join", script("revoke \"$2\"\n", member));
  }

  /** {@return host and port of its API server, then the cluster's endpoint; as far as known} */
  List<String> addresses() {
    return HostCommands.read(host, "reading the API's addresses", script(ADDRESSES, ""))
        .orNote("whether new masters reach the API")
        .stream()
        .flatMap(out -> out.strip().lines())
        .toList();
  }

  /** {@return the Node of that name; empty after a failed read, which becomes a note} */
  Optional<JsonNode> readNode(String name) {
    return HostCommands.read(host, "reading the Node " + name, get("/api/v1/nodes/" + name))
        .orNote("which taints a new master needs")
        .flatMap(text -> JoinConfigurationRules.documents(Secret.of(text)).stream().findFirst());
  }

  boolean configuresEncryption() {
    return readConfiguration()
        .orRefuse()
        .filter(text -> text.contains("encryption-provider-config"))
        .isPresent();
  }

  /**
   * See {@code checkIfReadyForAdditionalControlPlane} in kubeadm's {@code
   * cmd/phases/join/preflight.go}.
   */
  Optional<Refusal> checkStableEndpoint() {
    return readConfiguration()
        .orNote("whether the cluster has a controlPlaneEndpoint")
        .filter(
            text -> text.contains("ClusterConfiguration") && !text.contains("controlPlaneEndpoint"))
        .map(any ->
            new Refusal(
                Code.ETCD_CONFIG_UNSUPPORTED,
                "The cluster has no controlPlaneEndpoint, so kubeadm lets no further master join.",
                "Add 'controlPlaneEndpoint: ADDRESS:6443' to the ClusterConfiguration with 'kubectl -n kube-system edit configmap kubeadm-config'. The address of %s will do."
                    .formatted(labelOf(host))));
  }

  private Reading<String> readConfiguration() {
    return HostCommands.read(
        host,
        "reading kubeadm-config",
        get("/api/v1/namespaces/kube-system/configmaps/kubeadm-config"),
        NO_KUBECTL);
  }

  private Command get(String path) {
    return script("api_get \"$2\"\n", path);
  }

  /** {@return the task for a person, if the SDK could not revoke a token} */
  static String revokeByHand(String member) {
    return "Revoke the join token of %s: find 'cluster-recovery/%s/ID' in 'kubeadm token list', and delete that token and the token ID with 'kubeadm token delete'. Otherwise they expire after 2 hours."
        .formatted(member, member);
  }

  private Command script(String text, String member) {
    return HostScripts.sh(LOCAL + text, StaticPodFiles.folder(host), member).asRoot();
  }
}
