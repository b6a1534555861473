package io.clusterrecovery.k8s.internal.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeMarksTest {
  @Test
  void marked_twice_addsEachMarkOnceAndKeepsTheRest() {
    List<String> marks = List.of("role=", "role:NoSchedule");
    JsonObject node =
        JsonParser.parseString("{metadata: {name: m}, spec: {taints: [{key: own}]}}")
            .getAsJsonObject();

    assertThat(NodeMarks.marked(NodeMarks.marked(node, marks), marks))
        .isEqualTo(
            JsonParser.parseString(
                "{metadata: {name: m, labels: {role: ''}}, spec: {taints: [{key: own}, {key: role, effect: NoSchedule}]}}"));
  }
}
