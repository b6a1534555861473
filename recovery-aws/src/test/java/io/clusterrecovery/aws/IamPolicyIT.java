package io.clusterrecovery.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Master;
import io.clusterrecovery.testkit.AwsCall;
import io.clusterrecovery.testkit.AwsSimulatorBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.route53.Route53Client;

/** The documented policy allows what is called, and nothing that is not. */
class IamPolicyIT extends SimulatedBalancers {
  @Override
  void configure(AwsSimulatorBuilder simulator) throws IOException {
    super.configure(simulator);
    masters.serve(NEW, PORT);
    simulator.record("etcd-1", "10.0.0.11").ttl(Duration.ofSeconds(1));
  }

  @Test
  void loadBalancerUpdater_everyWayToNameAGroup_callsWhatItsPolicyAllows() throws IOException {
    IamPolicy policy = IamPolicy.documentedFor(LoadBalancerUpdater.class);
    LoadBalancerUpdater updater =
        LoadBalancerUpdater.on(elb)
            .loadBalancer("lab-internal", PORT)
            .targetGroup(aws.internalTargetGroup())
            .targetGroupNamed("external")
            .targets(SURVIVOR, NEW)
            .leaving(LOST)
            .build();

    run().plan(updater);
    assertThat(called()).isEqualTo(reading(policy));

    run().carryOut(updater.undoing(run().carryOut(updater)));
    assertThat(called()).isEqualTo(withoutImplied(policy.actions("")));
  }

  @Test
  void dnsUpdater_updateAndRollback_callsWhatItsPolicyAllows() throws IOException {
    IamPolicy policy = IamPolicy.documentedFor(DnsUpdater.class);
    try (Route53Client route53 = AwsTestClients.route53(aws.uri())) {
      new ZoneSetup(route53, aws.zoneId()).putChecked("api.lab.test", "a", "10.0.0.10");
      int before = aws.calls().size();
      DnsUpdater updater =
          DnsUpdater.on(route53)
              .zone(aws.zoneId())
              .record("etcd-1", "10.0.1.13")
              .lost("10.0.0.11")
              .build();

      run().plan(updater);
      assertThat(called(before)).isEqualTo(reading(policy));

      int byId = aws.calls().size();
      run()
          .plan(
              DnsUpdater.on(route53)
                  .zoneNamed("lab.test")
                  .record("etcd-1", "10.0.1.13")
                  .lost("10.0.0.11")
                  .build());
      assertThat(called(byId)).containsAll(policy.actions("ZoneByName"));

      run().carryOut(updater.undoing(run().carryOut(updater)));
      assertThat(called(before)).isEqualTo(withoutImplied(policy.actions("")));
    }
  }

  @Test
  void witnesses_everyWayToNameAGroupAndAnInstance_callWhatTheirPolicyAllows() throws Exception {
    IamPolicy policy = IamPolicy.documentedFor("witnesses");
    Master lost = new Master("master-2", LOST);
    try (Ec2Client ec2 = AwsTestClients.ec2(aws.uri())) {
      LoadBalancerWitness.of(elb)
          .loadBalancer("lab-internal", PORT)
          .targetGroup(aws.internalTargetGroup())
          .targetGroupNamed("external")
          .of(lost);
      assertThat(called()).isEqualTo(policy.actions("LoadBalancerWitness"));

      Ec2Setup instances = new Ec2Setup(ec2);
      instances.instance(instances.subnet("10.1.0.0/16"), "10.1.0.11");
      int before = aws.calls().size();
      Ec2Witness.of(ec2).of(new Master("master-1", "10.1.0.11"));
      assertThat(called(before)).isEqualTo(policy.actions("Ec2Witness"));
    }
  }

  @Test
  void updaters_withoutTheOptionalChecks_workAndNameThePermissions() throws IOException {
    Set<String> optional = IamPolicy.documentedFor(DnsUpdater.class).actions("OptionalChecks");
    optional.addAll(IamPolicy.documentedFor(LoadBalancerUpdater.class).actions("OptionalChecks"));
    try (Route53Client route53 = AwsTestClients.route53(aws.uri())) {
      new ZoneSetup(route53, aws.zoneId()).putChecked("api.lab.test", "a", "10.0.0.11");
      aws.faults().deny(optional.toArray(String[]::new));
      DnsUpdater dns =
          DnsUpdater.on(route53).zone(aws.zoneId()).replace("10.0.0.11", "10.0.1.13").build();
      LoadBalancerUpdater balancer =
          LoadBalancerUpdater.on(elb)
              .targetGroupNamed("internal")
              .targets(SURVIVOR, NEW)
              .leaving(LOST)
              .build();

      assertThat(run().plan(dns).warnings() + " " + run().plan(balancer).warnings())
          .contains(optional);
      assertThat(run().carryOut(dns).remaining())
          .singleElement()
          .asString()
          .contains("could not read it");
      assertThat(run().carryOut(balancer).changed()).hasSize(2);
    }
  }

  private static Set<String> reading(IamPolicy policy) {
    Set<String> actions = policy.actions("Plan");
    actions.addAll(policy.actions("OptionalChecks"));
    return withoutImplied(actions);
  }

  /** Route 53 checks this permission for ListHostedZonesByVPC; no request is made to EC2. */
  private static Set<String> withoutImplied(Set<String> actions) {
    actions.remove("ec2:DescribeVpcs");
    return actions;
  }

  private Set<String> called() {
    return called(0);
  }

  private Set<String> called(int from) {
    return aws.calls().stream()
        .skip(from)
        .map(AwsCall::permission)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
