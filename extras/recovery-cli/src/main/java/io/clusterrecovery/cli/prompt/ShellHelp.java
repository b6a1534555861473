package io.clusterrecovery.cli.prompt;

import io.clusterrecovery.aws.AwsClients;
import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.backup.ObjectExtractor;
import io.clusterrecovery.cli.OptionValues;
import io.clusterrecovery.cli.PromptAccess;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.k8s.KubeAccess;
import io.clusterrecovery.site.ClusterOperations;
import io.clusterrecovery.ssh.SshHost;
import io.kubernetes.client.openapi.ApiClient;

/**
 * The types that {@code bin/shell} offers by short names; each is one call of the SDK or of its
 * clients.
 */
public final class ShellHelp {
  private static final String HELP =
      """
      var cluster = open("site.yaml")   a site file, or a master as ssh calls it
      Look first. None of these changes anything:
        cluster.diagnose()              says what is wrong, and the ways out
        cluster.check()                 says on a calm day whether a recovery would work
        inspect("snapshot.db")          says whether it is whole, and whose it is
        backups(cluster).list()         names the backups; docs/backup.md has more
        extract("snapshot.db")          gets single objects back; see docs/extract.md
      Then say what has happened:
        cluster = cluster.lost("m1", "m2").masters(new Master("m3", "10.0.0.13"))
      These give builders, which know the hosts, addresses and times:
        cluster.restorer()              etcd's quorum, from the advised source
        cluster.approver()              certificates of new masters
        cluster.dns()                   records of Route 53
        cluster.balancer()              targets of the load balancer
        cluster.expander()              etcd back to full membership
        cluster.cleaner()               what the lost masters have left
        cluster.recovery()              all of these in one runbook, with a journal
      Each has build(). Then confirmAndRun() shows the plan, asks, and runs it; or
      call plan(), then run(plan). docs/jshell.md has a whole recovery.
      To try that without a cluster:
        var memory = practice()         in memory; master-1 and master-2 are lost
        var cluster = ClusterOperations.of(memory.description())
      host("10.0.1.5"), kube() and aws() give connections without a site.
      Before open or host: systemSsh(), withoutForwarding(), askSudoPassword().
      Ctrl-C ends a run at its next safe point. Tab completes, and twice Tab shows
      documentation. /exit ends. help() shows this again.
      """;

  private static final PromptAccess ACCESS = new PromptAccess();

  private ShellHelp() {}

  /** Prints what can be done here. */
  @SuppressWarnings("SystemOut") // a prompt is read where it is printed
  public static void help() {
    System.out.print(HELP);
  }

  /**
   * {@return the diagnosis and the operations of a cluster} Its connections stay open until the
   * prompt ends.
   *
   * @param site a site file, or a master as {@code ssh} calls it
   */
  public static ClusterOperations open(String site) {
    return ClusterOperations.of(ACCESS.open(site));
  }

  /** Lets the next {@link #open} and {@link #host} connect with your own {@code ssh} program. */
  public static void systemSsh() {
    ACCESS.useSystemSsh();
    remindToOpen();
  }

  /** Lets the next {@link #open} and {@link #host} work where sshd forbids forwarding. */
  public static void withoutForwarding() {
    ACCESS.avoidForwarding();
    remindToOpen();
  }

  /**
   * Asks for the password of sudo, for the next {@link #open} and {@link #host}. It is not shown,
   * and stays out of the history.
   */
  public static void askSudoPassword() throws InterruptedException {
    ACCESS.askSudoPassword();
    remindToOpen();
  }

  @SuppressWarnings("SystemOut") // a prompt is read where it is printed
  private static void remindToOpen() {
    System.out.println("This counts from the next open(...) or host(...) on.");
  }

  /** {@return the backups in the store that the cluster's site file names} */
  public static ClusterBackups backups(ClusterOperations cluster) {
    return ClusterBackups.of(cluster.description());
  }

  /** {@return clients of AWS, with the same settings as the AWS command line} */
  public static AwsClients aws() {
    return AwsClients.fromEnvironment().build();
  }

  /** {@return the host of that name, as OpenSSH's configuration describes it} */
  public static SshHost host(String name) {
    return ACCESS.host(name);
  }

  /** {@return the Kubernetes API that kubectl would use, or of the pod this runs in} */
  public static ApiClient kube() {
    return KubeAccess.standard().client();
  }

  /** {@return the Kubernetes API of that context of the kubeconfig} */
  public static ApiClient kube(String context) {
    return KubeAccess.standard().context(context).client();
  }

  /** {@return what is in that snapshot of etcd} It is read whole, and not changed. */
  public static Snapshot inspect(String file) {
    return Snapshot.inspect(OptionValues.path(file));
  }

  /** {@return a builder that writes objects of that snapshot or backup as YAML} */
  public static ObjectExtractor extract(String file) {
    return ObjectExtractor.from(OptionValues.path(file));
  }
}
