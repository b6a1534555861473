package io.clusterrecovery.etcd.internal.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class RestartTrialTest {
  @Test
  void findObstacles_fileOfARunningProgramIsGone_namesItUntilItIsBack() {
    PrintedMaster master = new PrintedMaster();
    master.pod("kube-apiserver", "--client-ca-file=/pki/ca.crt");

    assertThat(RestartTrial.findObstacles(master.host, Optional.empty()))
        .singleElement()
        .asString()
        .contains("kube-apiserver on m0 would not start again", "Put /srv/pki/ca.crt back");

    master.things.put("/srv/pki/ca.crt", "10 1 regular file");
    assertThat(RestartTrial.findObstacles(master.host, Optional.empty())).isEmpty();
  }
}
