package io.clusterrecovery.aws;

import software.amazon.awssdk.services.ec2.Ec2Client;

/** Makes instances in VPCs of their own. */
record Ec2Setup(Ec2Client ec2) {

  /** A subnet that fills a new VPC; its id. */
  String subnet(String range) {
    String vpc = ec2.createVpc(r -> r.cidrBlock(range)).vpc().vpcId();
    return ec2.createSubnet(r -> r.vpcId(vpc).cidrBlock(range)).subnet().subnetId();
  }

  /** A running instance with that address; its id. */
  String instance(String subnet, String address) {
    return ec2.runInstances(r ->
            r.imageId("ami-12c6146b")
                .minCount(1)
                .maxCount(1)
                .subnetId(subnet)
                .privateIpAddress(address))
        .instances()
        .get(0)
        .instanceId();
  }
}
