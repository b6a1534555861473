package io.clusterrecovery.etcd;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.SignerPods;
import io.clusterrecovery.etcd.internal.platform.openshift41.OcLogin;
import io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Facts;
import io.clusterrecovery.etcd.internal.platform.openshift41.SignerSettings;
import io.clusterrecovery.etcd.internal.platform.openshift41.signer.SignerStep;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs the service that signs etcd's certificates while new masters of OpenShift 4.1 join. The
 * service is a pod on the restored master, and runs only while a step needs it. Immutable and
 * thread-safe.
 *
 * <p>Everybody who can reach the service's port 9943 gets a client certificate for etcd that is
 * valid for three years. So allow only the new masters to connect to that port, if your network can
 * do that. The SDK deletes the pod when the step ends, also after a failure. If this program dies,
 * the kubelet stops the pod after {@link Builder#life}. The result lists all issued certificates.
 *
 * <p>Without a site, build an {@code EtcdSigner.on(survivor, KubeSignerPods.on(api))} with the
 * survivor's {@code hostname(…)}. Give {@code MemberExpander} the starter {@code
 * OpenShift41.memberRecover(signer)} and the survivor by {@code hostOf(…)}, and run {@code
 * signer.during(expander)}.
 *
 * <p>In a {@code LostMastersRecovery}, add this growth with {@code .after(RecoveryPart.GROWTH, …)}:
 * {@code growth(…)} may change only new masters, but the signer also changes the survivor.
 *
 * <p>The result can miss certificates from before a restart of the pod, or from its last moment. A
 * master that joins again keeps its certificates, and needs no signer: its starter is {@code
 * OpenShift41.scripts()}.
 */
public final class EtcdSigner {
  private final SignerSettings settings;

  private EtcdSigner(SignerSettings settings) {
    this.settings = settings;
  }

  /**
   * Starts a description of a signer.
   *
   * @param survivor the master that was restored; who made it closes it
   * @param pods the API that creates the pod, such as {@code KubeSignerPods.on(client)}
   */
  public static Builder on(RemoteHost survivor, SignerPods pods) {
    return new Builder(survivor, pods);
  }

  /**
   * {@return a step that runs the given step while the signer runs}
   *
   * <ol>
   *   <li>Refuses if there is a pod {@code etcd-signer} that this SDK did not create, or if another
   *       program listens on the port. Deletes a pod that an earlier run has left, even if no
   *       signer is needed or the given step refuses.
   *   <li>Finds out the images of the cluster's release, on the survivor.
   *   <li>Runs {@code tokenize-signer.sh} there, creates the pod from the manifest that the script
   *       writes, and waits until the signer listens on its port.
   *   <li>Runs the given step.
   *   <li>Lists the issued certificates, deletes the pod, and waits until the pod is gone and the
   *       port is closed; also after a failure or an interrupt.
   * </ol>
   *
   * <p>No signer is started if the given step has nothing to change. If the API does not answer at
   * the beginning, the given step runs without a new signer: it may finish what an interrupted run
   * started, and the API may need that to answer again.
   */
  public <R> RecoveryStep<Signed<R>> during(RecoveryStep<R> step) {
    return new SignerStep<>(settings, requireNonNull(step, "step"));
  }

  /** {@return what the signer's host lacks} Needs no API, and changes nothing. */
  public List<Refusal> checkHost() {
    return SignerStep.checkHost(settings);
  }

  SignerSettings settings() {
    return settings;
  }

  @Override
  public String toString() {
    return "signer of etcd's certificates on " + labelOf(settings.host());
  }

  /** Collects the settings; each can be given once. Not thread-safe. */
  public static final class Builder {
    private static final List<String> KUBECONFIGS =
        List.of(OcLogin.ROOT_KUBECONFIG, OpenShift41Facts.HOME + "/.kube/config");
    private static final String REGISTRY_CONFIG = "/var/lib/kubelet/config.json";
    private static final Duration LIFE = Duration.ofHours(2);
    private static final Duration START_LIMIT = Duration.ofMinutes(5);

    private final RemoteHost host;
    private final SignerPods pods;
    private @Nullable String hostname;
    private @Nullable String kubeconfig;
    private @Nullable OcLogin login;
    private @Nullable String registryConfig;
    private @Nullable Duration life;
    private @Nullable Duration startLimit;

    private Builder(RemoteHost host, SignerPods pods) {
      this.host = requireNonNull(host, "survivor");
      this.pods = requireNonNull(pods, "pods");
    }

    /**
     * Sets the label {@code kubernetes.io/hostname} of the survivor's node, such as {@code
     * ip-10-0-143-125}; required.
     *
     * @throws IllegalArgumentException if it cannot be one
     */
    public Builder hostname(String label) {
      if (!label.matches("[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?")) {
        throw new IllegalArgumentException("'%s' is not the label of a host".formatted(label));
      }
      hostname = SetOnce.value("hostname", hostname, label);
      return this;
    }

    /**
     * Sets the kubeconfig of a cluster-admin on the survivor; by default root's, then core's, in
     * {@code .kube/config}.
     *
     * @throws IllegalArgumentException if the path is not absolute
     */
    public Builder kubeconfig(String path) {
      kubeconfig = SetOnce.value("kubeconfig", kubeconfig, absolute(path));
      return this;
    }

    /**
     * Sets a cluster-admin's login at the survivor's own API server, for a host without a
     * kubeconfig. {@code oc login} reads the password from standard input. The SDK logs out at
     * once, and deletes the files of the session on the host.
     *
     * @param authority the file on the survivor with the authority of that server's certificate
     */
    public Builder login(String user, Secret password, String authority) {
      OcLogin given =
          new OcLogin(
              requireNonNull(user, "user"),
              requireNonNull(password, "password"),
              absolute(authority));
      login = SetOnce.value("login", login, given);
      return this;
    }

    /**
     * Sets the file on the survivor with the credentials for pulling images; {@value
     * #REGISTRY_CONFIG} by default.
     */
    public Builder registryConfig(String path) {
      registryConfig = SetOnce.value("registryConfig", registryConfig, absolute(path));
      return this;
    }

    /**
     * Sets the time after which the kubelet stops the pod, even if this program has died; 1 minute
     * or more, 2 hours by default. The time must be long enough for all new masters.
     */
    public Builder life(Duration life) {
      if (life.compareTo(Duration.ofMinutes(1)) < 0) {
        throw new IllegalArgumentException("life must be a minute or more, was " + life);
      }
      this.life = SetOnce.value("life", this.life, life);
      return this;
    }

    /** Sets how long the signer may take to start, more than zero; 5 minutes by default. */
    public Builder startLimit(Duration limit) {
      Duration given = Limits.positive("startLimit", limit);
      startLimit = SetOnce.value("startLimit", startLimit, given);
      return this;
    }

    /**
     * {@return the signer} Checks every setting, without I/O.
     *
     * @throws IllegalStateException if {@link #hostname} is missing
     */
    public EtcdSigner build() {
      return new EtcdSigner(
          new SignerSettings(
              host,
              pods,
              SetOnce.required("hostname", hostname),
              kubeconfig == null ? KUBECONFIGS : List.of(kubeconfig),
              Optional.ofNullable(login),
              registryConfig == null ? REGISTRY_CONFIG : registryConfig,
              life == null ? LIFE : life,
              startLimit == null ? START_LIMIT : startLimit));
    }

    private static String absolute(String path) {
      if (!path.startsWith("/")) {
        throw new IllegalArgumentException("'%s' is not an absolute path".formatted(path));
      }
      return path;
    }

    @Override
    public String toString() {
      return "EtcdSigner on " + host.name() + ", not built yet";
    }
  }
}
