package io.clusterrecovery.testkit;

import io.clusterrecovery.testkit.internal.lab.EtcdSeed;
import io.clusterrecovery.testkit.internal.lab.Kubeadm;
import io.clusterrecovery.testkit.internal.lab.LabAws;
import io.clusterrecovery.testkit.internal.lab.LabClients;
import io.clusterrecovery.testkit.internal.lab.LabControllers;
import io.clusterrecovery.testkit.internal.lab.LabEnv;
import io.clusterrecovery.testkit.internal.lab.LabFrame;
import io.clusterrecovery.testkit.internal.lab.LabHosts;
import io.clusterrecovery.testkit.internal.lab.LabPlan;
import io.clusterrecovery.testkit.internal.lab.LabRemoval;
import io.clusterrecovery.testkit.internal.lab.StartedLab;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A lab on this machine: hosts that boot a real systemd, in a network of their own.
 *
 * <p>It needs Linux, root, and a JVM in a network namespace of its own. All that it makes lies in
 * one folder, from which {@link #stop(String)} takes it down, also after a crash.
 *
 * <p>Safe for use by several threads.
 */
public final class Lab implements AutoCloseable {
  private final LabPlan plan;
  private final LabFrame frame;
  private final LabHosts hosts;
  private final Kubeadm kubeadm;
  private final LabAws aws;
  private final LabClients clients;
  private final LabControllers controllers;

  Lab(StartedLab started) {
    this.plan = started.plan();
    this.frame = started.frame();
    this.hosts = started.hosts();
    this.kubeadm = started.kubeadm();
    this.aws = started.aws();
    this.clients = started.clients();
    this.controllers = started.controllers();
  }

  /** {@return a builder with the defaults it documents} */
  public static LabBuilder builder() {
    return new LabBuilder();
  }

  /** {@return the name by which {@link #stop(String)} finds it} */
  public String id() {
    return frame.id();
  }

  /** {@return the folder of everything that belongs to it} */
  public Path directory() {
    return frame.directory();
  }

  /**
   * Makes a line to a place outside, from which programs reach all addresses of the lab, as over a
   * VPN. The hosts reach each other as before.
   *
   * @param megabits how many of them go over in a second, each way
   * @param roundTrip how long there and back takes
   * @return the line; {@link LabLine#enter()} runs a program at that place. Close it before the lab
   * @throws LabException if it did not come up, as without {@code gcc}
   */
  public LabLine line(int megabits, Duration roundTrip) {
    return LabLine.toOutside(frame.network(), megabits, roundTrip);
  }

  /**
   * Returns a host by its name.
   *
   * @param name its host name
   * @return the host, running or not
   * @throws IllegalArgumentException if no host has that name
   */
  public LabHost host(String name) {
    return hosts.named(name);
  }

  /** {@return all its hosts in the order they were made, the one for services left out} */
  public List<LabHost> hosts() {
    return hosts.all();
  }

  /**
   * Makes and boots another control-plane host, with a name, address, keys and certificates of its
   * own. Its etcd is set up but not started, and is not told of any cluster; its kubelet asks for a
   * certificate by itself, and its API server uses the etcd that the zone names. In a lab made by
   * kubeadm all of that waits for {@link #startJoin}; in one of OpenShift 4 the operators put all
   * of it on the host once it is a node, and it gets a Machine as one that was made by hand.
   *
   * @param name its host name, which no other host of the lab may have
   * @return the host, taking SSH connections
   * @throws IllegalArgumentException if the name is taken or not a host name
   */
  public LabHost create(String name) {
    LabHost host = createWithoutMachine(name);
    controllers.adopt(host);
    return host;
  }

  /**
   * Does the same as {@link #create}, but gives the host no Machine. In a lab of OpenShift 4, it
   * becomes a worker if a Node with its name and a worker's label exists.
   *
   * @param name its host name, which no other host of the lab may have
   * @return the host, taking SSH connections
   */
  public LabHost createWithoutMachine(String name) {
    if (plan.etcd().isEmpty()) {
      throw new IllegalStateException("this lab has no control plane; use createBare");
    }
    return hosts.create(name);
  }

  /**
   * Starts {@code kubeadm join --control-plane} on a host that was made by {@link #create}, with a
   * token and a certificate key that are made for it on a host that serves; returns at once.
   *
   * @param host a host that kubeadm has not touched
   * @param through a host whose API server answers
   * @throws LabException if kubeadm cannot make token or certificate key
   */
  public void startJoin(LabHost host, LabHost through) {
    kubeadm.startJoin(host, through);
  }

  /**
   * Gives the configuration by which {@code kubeadm join} makes a host that was made by {@link
   * #create} part of the control plane, with a token and a certificate key that are made for it on
   * a host that serves.
   *
   * @param host a host that kubeadm has not touched
   * @param through a host whose API server answers
   * @return the text, in which token and key are
   * @throws LabException if kubeadm cannot make token or certificate key
   */
  public String joinConfiguration(LabHost host, LabHost through) {
    return kubeadm.joinConfiguration(host, through);
  }

  /**
   * Waits up to 15 minutes until a join that was started has ended.
   *
   * @param host the host that joins
   * @throws LabException if kubeadm failed, with what it said, or did not end
   */
  public void awaitJoined(LabHost host) {
    kubeadm.awaitJoined(host);
  }

  /**
   * Switches a host off, and does the same as {@link #createWithoutMachine} at its address.
   *
   * @param old must stay off
   * @return the new host, taking SSH connections
   */
  public LabHost createInPlaceOf(LabHost old, String name) {
    old.powerOff();
    return hosts.create(name, old.address());
  }

  /**
   * Makes and boots a host with systemd and sshd only.
   *
   * @param name its host name, which no other host of the lab may have
   * @return the host, taking SSH connections
   * @throws IllegalArgumentException if the name is taken or not a host name
   */
  public LabHost createBare(String name) {
    LabHost host = hosts.bare(name, frame.newAddress());
    host.boot();
    return host;
  }

  /** {@return the versions of {@code kubernetes} and {@code etcd} on the hosts, by these names} */
  public Map<String, String> versions() {
    return Map.of("kubernetes", plan.kubernetesVersion(), "etcd", plan.etcdVersion());
  }

  /** {@return what a client needs to talk to etcd} */
  public EtcdAccess etcd() {
    return clients.etcd();
  }

  /** {@return an administrator's kubeconfig; its server is the balancer, by address} */
  public Path kubeconfig() {
    return clients.kubeconfig(plan.endpoint(frame));
  }

  /**
   * {@return an administrator's kubeconfig; its server is the API server of that host}
   *
   * @param direct a control-plane host
   */
  public Path kubeconfig(LabHost direct) {
    return clients.kubeconfig(direct.address());
  }

  /** {@return a folder with {@code etcdctl}, {@code etcdutl} and {@code kubectl}} */
  public Path bin() {
    return clients.bin();
  }

  /** {@return the address of the host with the lab's resolver and balancer} */
  public String servicesAddress() {
    return frame.servicesAddress();
  }

  /** {@return the private zone's name: host names in etcd peer URLs end in it} */
  public String zone() {
    return EtcdSeed.ZONE;
  }

  /** {@return where the simulated AWS answers, for every service} */
  public URI awsEndpoint() {
    return aws.endpoint();
  }

  /** {@return the id of the private hosted zone in the simulated AWS} */
  public String zoneId() {
    return aws.fact("zoneId");
  }

  /** {@return the ARN of the target group of the internal load balancer} */
  public String internalTargetGroup() {
    return aws.fact("internalTargetGroup");
  }

  /** {@return the ARN of the target group of the external load balancer} */
  public String externalTargetGroup() {
    return aws.fact("externalTargetGroup");
  }

  /**
   * {@return each request that has changed the simulated AWS, with the target group if it has one}
   */
  public List<String> awsChanges() {
    return aws.changes();
  }

  /**
   * Writes a file, readable by its owner only, that a shell can source to work with the lab by
   * {@code etcdctl}, {@code kubectl}, {@code ssh} and what speaks to AWS.
   *
   * @param file where to, replaced if it is there
   * @param more variables to write besides, such as {@code LAB_SURVIVOR}
   */
  public void writeEnv(Path file, Map<String, String> more) {
    LabEnv.write(this, plan, file, more);
  }

  /** {@return the private key that logs in as {@code core} on every host} */
  public Path sshKey() {
    return frame.ssh().key();
  }

  /** {@return a known_hosts file with the keys of all hosts} */
  public Path knownHosts() {
    return frame.ssh().knownHosts();
  }

  /** {@return an OpenSSH configuration with an entry for each host} */
  public Path sshConfig() {
    return frame.ssh().config();
  }

  /** {@return a command prefix that runs a command in the lab's network} */
  public String enter() {
    return "nsenter --net=" + frame.network().file("lab");
  }

  /**
   * Takes a lab of this machine down, whoever started it, and removes all it made.
   *
   * @param id the lab's {@link #id()}
   * @return whether there was such a lab
   * @throws LabException if something of it cannot be removed
   */
  public static boolean stop(String id) {
    return LabRemoval.remove(id);
  }

  /**
   * Takes down every lab of this user.
   *
   * @return how many were found and taken down
   * @throws LabException if something of a lab cannot be removed; all others were taken down
   */
  public static int stopAll() {
    return LabRemoval.removeAll();
  }

  /**
   * Takes the lab down, or lets it stay if it was built to be kept; a second call does nothing. A
   * lab that was not closed is taken down when its JVM ends, one to be kept too.
   */
  @Override
  public void close() {
    controllers.close();
    if (plan.keep()) {
      LabRemoval.keep(id());
    } else {
      LabRemoval.remove(id());
    }
  }

  /** {@return its id and its hosts} */
  @Override
  public String toString() {
    return "lab " + id() + " of " + hosts();
  }
}
