package io.clusterrecovery.etcd.internal.platform.openshift41;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Start;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A new member on a master of OpenShift 4.1, by the release's recovery script. */
public final class MemberRecoverStart implements Start {
  /** The operator installs a revision on one node after the other. */
  private static final Duration CERTIFICATE_LIMIT = Duration.ofMinutes(20);

  /** The line that the script prints every ten seconds. 4.3 appends a count. */
  private static final String WAITING = "Waiting for certs to generate..";

  /**
   * The number of looks in a row at which the signer may be away, while the script waits for it.
   */
  private static final int MISSES = 2;

  /** Arguments: address, port. */
  private static final String REACH = "exec timeout 5 bash -c 'exec 3<>\"/dev/tcp/$0/$1\"' \"$@\"";

  private final JoiningMember member;
  private final MemberRecoverOrder order;
  private final MemberPodStart pod;
  private final RunContext run;
  private final MemberRecoverJob job;
  private int misses;
  private String lastLine = "no output";

  /**
   * Whether the script has just put the manifest back, so that the pod may be rewriting its
   * settings.
   */
  private boolean startedByScript;

  /** Takes the part of the start that needs no script, and the script's arguments. */
  public MemberRecoverStart(MemberPodStart pod, MemberRecoverOrder order) {
    this.pod = pod;
    this.member = pod.seen().joining();
    this.order = order;
    this.run = pod.run();
    this.job = new MemberRecoverJob(member.host(), member.name());
  }

  /**
   * The script ends without this certificate, which a master gets only after its node has joined.
   */
  @Override
  public void awaitReady() {
    run.await(
        Wait.named("etcd's client certificate on " + labelOf(host()), CERTIFICATE_LIMIT),
        () ->
            MemberRecoverHost.hasClientCertificate(host())
                ? Poll.done(true)
                : Poll.notYet(
                    "no kube-apiserver-pod-N has secrets/etcd-client yet; 'oc get clusteroperator kube-apiserver' shows the operator that installs it"));
  }

  @Override
  public Optional<Change> clearing() {
    return pod.clearing();
  }

  @Override
  public void clear() {
    pod.clear();
  }

  /** Without a signer, or a way to it, the script would wait without end, with etcd stopped. */
  @Override
  public void add() {
    if (!job.runs()) {
      requireReached(SignerSettings.PORT, "the certificate signer");
      requireReached(2379, "etcd");
      pod.prepareScript();
    }
    job.start(order, pod.paths().runFolder(), run);
    MemberRecoverJob.Ended ended = follow().orElseThrow(this::vanished);
    startedByScript = ended.hasStartedEtcd();
    if (ended.output().added().isEmpty()) {
      throw run.failure(
          Code.COMMAND_FAILED,
          "On %s, etcd-member-recover.sh ended with %s before it added %s to the cluster. On that host, %s."
              .formatted(
                  labelOf(host()),
                  ended.result().summary(),
                  member.name(),
                  ended.output().stage().host()),
          "Correct the cause that the script names, then run the step again.",
          null);
    }
  }

  /** The host's own advice is to follow the job again, but a failed growth ends the script. */
  private Optional<MemberRecoverJob.Ended> follow() {
    try {
      return job.follow(order.limit(), this::told);
    } catch (TimedOutException e) {
      throw new TimedOutException(
          e.waitingFor(),
          e.limit(),
          lastLine,
          e.changed(),
          e.unknown(),
          "Check the kubelet and its pods on %s, then run the step again."
              .formatted(labelOf(host())),
          e);
    }
  }

  private RuntimeException vanished() {
    return run.failure(
        Code.CONCURRENT_CHANGE,
        "The job of etcd-member-recover.sh has disappeared on %s.".formatted(labelOf(host())),
        "Find out who removed the job, then run the step again.",
        null);
  }

  /** A signer that is gone leaves the script waiting with etcd stopped, so it is looked for. */
  private void told(String line) {
    run.line(line);
    lastLine = line.strip();
    if (line.strip().startsWith(WAITING)) {
      misses = reaches(SignerSettings.PORT) ? 0 : misses + 1;
      if (misses == MISSES) {
        throw run.failure(
            Code.HOST_UNREACHABLE,
            "%s cannot reach the certificate signer at %s:%s any more, and etcd-member-recover.sh would wait for it forever."
                .formatted(labelOf(host()), order.address(), SignerSettings.PORT),
            "Find out why the signer stopped, then run the step again: it starts a new signer.",
            null);
      }
    }
  }

  private boolean reaches(int port) {
    // A port that drops packets ends the script's own limit.
    return HostCommands.read(
            host(),
            "trying the port " + port,
            HostScripts.bash(REACH, List.of(order.address(), String.valueOf(port)))
                .limit(HostData.LOOK_LIMIT),
            1,
            124)
        .orRefuse()
        .isPresent();
  }

  private void requireReached(int port, String what) {
    if (!reaches(port)) {
      throw run.failure(
          Code.HOST_UNREACHABLE,
          "%s cannot reach %s at %s:%s.".formatted(labelOf(host()), what, order.address(), port),
          "%s the new masters to connect to that port.".formatted(Setting.START_SIGNER_AND_ALLOW),
          null);
    }
  }

  /**
   * Where the script was stopped between the add and the start, or etcd did not come up, what is
   * left of it is done.
   */
  @Override
  public void start(List<String> initialCluster) {
    if (job.runs()) {
      startedByScript = follow().filter(MemberRecoverJob.Ended::hasStartedEtcd).isPresent();
    }
    if (!startedByScript) {
      pod.start(initialCluster);
    }
    startedByScript = false;
  }

  @Override
  public OptionalLong received() {
    return pod.received();
  }

  @Override
  public Optional<Change> ending() {
    return job.runs()
        ? Optional.of(
            Change.of(
                "grow/end-script/" + host().name(),
                "stop etcd-member-recover.sh",
                host().name(),
                "running",
                "ended"))
        : Optional.empty();
  }

  @Override
  public void end() {
    job.end();
  }

  @Override
  public void settled() {
    job.stop(pod.paths().runFolder());
    pod.settled();
  }

  /** As long as the script was not started, the host is as it was. */
  @Override
  public void undo() {
    if (job.exists()) {
      job.stop(pod.paths().runFolder());
      pod.undo();
    }
  }

  private RemoteHost host() {
    return member.host();
  }

  /** As the report names it. */
  @Override
  public String toString() {
    return "etcd-member-recover.sh on " + labelOf(host());
  }
}
