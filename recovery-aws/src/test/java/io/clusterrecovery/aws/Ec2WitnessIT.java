package io.clusterrecovery.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Master;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.testkit.AwsCall;
import io.clusterrecovery.testkit.AwsSimulator;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** EC2's testimony about instances that are started, stopped and terminated. */
// Takes about 35 s: one test waits until a call to a silent EC2 is given up.
class Ec2WitnessIT {
  private static final Master HOST = new Master("master-1", "10.1.0.11");
  private static final Master SURVIVOR = new Master("master-0", "10.1.0.10");

  @TempDir Path dir;
  private AwsSimulator aws;
  private Ec2Client ec2;
  private Ec2Setup setup;

  @BeforeEach
  void start() {
    aws = AwsSimulator.in(dir).start();
    ec2 = AwsTestClients.ec2(aws.uri());
    setup = new Ec2Setup(ec2);
  }

  @AfterEach
  void stop() {
    ec2.close();
    aws.close();
  }

  @Test
  void of_instanceThroughItsLife_followsItsState() {
    String subnet = setup.subnet("10.1.0.0/16");
    String id = setup.instance(subnet, HOST.address());
    setup.instance(subnet, SURVIVOR.address());
    Ec2Witness byAddress = Ec2Witness.of(ec2);
    Ec2Witness byId = byAddress.instance("master-1", id);

    assertThat(byAddress.of(HOST, SURVIVOR).state()).isEqualTo(Testimony.State.ON);
    assertThat(byId.of(HOST, SURVIVOR).state()).isEqualTo(Testimony.State.ON);

    ec2.stopInstances(r -> r.instanceIds(id));
    assertThat(byAddress.of(HOST, SURVIVOR).state()).isEqualTo(Testimony.State.OFF);
    assertThat(byId.of(HOST, SURVIVOR).detail()).contains(id, "vpc-", "is stopped");

    ec2.terminateInstances(r -> r.instanceIds(id));
    assertThat(byAddress.of(HOST, SURVIVOR).state()).isEqualTo(Testimony.State.UNKNOWN);
    assertThat(byAddress.of(HOST, SURVIVOR).detail()).contains("instance(\"master-1\", \"i-…\")");
    assertThat(byId.of(HOST, SURVIVOR).state()).isEqualTo(Testimony.State.GONE);
  }

  /** The client is for the wrong region, where a cold standby has the same addresses. */
  @Test
  void of_survivorsInstanceIsStoppedToo_isUnknown() {
    String subnet = setup.subnet("10.1.0.0/16");
    String twin = setup.instance(subnet, HOST.address());
    String survivor = setup.instance(subnet, SURVIVOR.address());
    ec2.stopInstances(r -> r.instanceIds(twin, survivor));

    Testimony said = Ec2Witness.of(ec2).of(HOST, SURVIVOR);

    assertThat(said.state()).isEqualTo(Testimony.State.UNKNOWN);
    assertThat(said.detail()).contains(twin, "Check the region");
  }

  @Test
  void of_idOfAnotherTerminatedInstance_isOnByTheRunningOne() {
    String subnet = setup.subnet("10.1.0.0/16");
    setup.instance(subnet, SURVIVOR.address());
    String own = setup.instance(subnet, HOST.address());
    String worker = setup.instance(subnet, "10.1.0.77");
    ec2.terminateInstances(r -> r.instanceIds(worker));

    Testimony said = Ec2Witness.of(ec2).instance("master-1", worker).of(HOST, SURVIVOR);

    assertThat(said.state()).isEqualTo(Testimony.State.ON);
    assertThat(said.detail()).contains(own);
  }

  @Test
  void of_sameAddressRunsInTwoVpcs_isOnUntilTheOneBesideTheSurvivorStops() {
    setup.instance(setup.subnet("10.1.0.0/16"), HOST.address());
    String subnet = setup.subnet("10.1.0.0/16");
    String own = setup.instance(subnet, HOST.address());
    Ec2Witness witness = Ec2Witness.of(ec2);
    assertThat(witness.of(HOST, SURVIVOR).state()).isEqualTo(Testimony.State.ON);

    setup.instance(subnet, SURVIVOR.address());
    ec2.stopInstances(r -> r.instanceIds(own));

    assertThat(witness.of(HOST, SURVIVOR).state()).isEqualTo(Testimony.State.OFF);
  }

  @Test
  void of_idThatDoesNotExist_isUnknown() {
    Testimony said = Ec2Witness.of(ec2).instance("master-1", "i-0badbadbadbadbad0").of(HOST);

    assertThat(said.state()).isEqualTo(Testimony.State.UNKNOWN);
    assertThat(said.detail()).startsWith("there is no instance i-0badbadbadbadbad0.");
  }

  @Test
  void of_throttledAtFirst_asksAgain() {
    setup.instance(setup.subnet("10.1.0.0/16"), HOST.address());
    aws.faults().throttleNext(1);

    assertThat(Ec2Witness.of(ec2).of(HOST).state()).isEqualTo(Testimony.State.ON);
    assertThat(aws.calls()).extracting(AwsCall::error).contains("RequestLimitExceeded");
  }

  @Test
  void of_credentialsExpired_isUnknownAndSaysWhatToDo() {
    aws.faults().credentialsExpired(true);

    Testimony said = Ec2Witness.of(ec2).of(HOST);

    assertThat(said.state()).isEqualTo(Testimony.State.UNKNOWN);
    assertThat(said.detail()).contains("RequestExpired", "Get new credentials");
  }

  @Test
  void of_noAnswer_isUnknownWithinTheTimeThatAWitnessHas() {
    aws.faults().silent(true);
    long before = System.nanoTime();

    Testimony said = Ec2Witness.of(ec2).of(HOST);

    assertThat(said.state()).isEqualTo(Testimony.State.UNKNOWN);
    assertThat(System.nanoTime() - before).isLessThan(20_000_000_000L);
  }
}
