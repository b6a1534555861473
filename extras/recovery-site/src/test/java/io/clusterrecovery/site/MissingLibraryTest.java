package io.clusterrecovery.site;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Plan;
import io.clusterrecovery.aws.AwsClients;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.internal.shared.MemberRemover;
import io.clusterrecovery.testkit.internal.machine.ChildJvm;
import java.io.File;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The real clients, in a JVM that lacks one of their jars. Their own threads meet the failure. */
class MissingLibraryTest {
  @ParameterizedTest
  @CsvSource({
    "etcd, netty-codec-http2-, grpc-netty-, io.netty:netty-bom",
    "aws, metrics-spi-, route53-, software.amazon.awssdk:bom",
    "aws, endpoints-spi-, sdk-core-, software.amazon.awssdk:bom"
  })
  void plan_jarIsMissing_blamesTheLibrariesAndNotTheServer(
      String client, String missing, String user, String bom, @TempDir Path folder)
      throws Exception {
    String jars =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(jar -> !jar.contains(missing))
            .collect(joining(File.pathSeparator));
    Path output = folder.resolve("output");
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Process java =
          ChildJvm.of(
                  "-cp",
                  jars,
                  "-XX:TieredStopAtLevel=1",
                  "-Daws.accessKeyId=test",
                  "-Daws.secretAccessKey=test",
                  Look.class.getName(),
                  client,
                  "http://127.0.0.1:" + silent.getLocalPort())
              .redirectOutput(output.toFile())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      try {
        assertThat(java.waitFor(2, TimeUnit.MINUTES)).isTrue();
      } finally {
        java.destroyForcibly();
      }
    }

    assertThat(output).content().startsWith("LIBRARY_CONFLICT").contains(user, bom);
  }

  /** Prints the refusals of one plan. */
  static final class Look {
    private Look() {}

    public static void main(String[] arguments) {
      URI server = URI.create(arguments[1]);
      Plan plan = arguments[0].equals("etcd") ? planRemoval(server) : planDns(server);
      plan.refusals()
          .forEach(why -> System.out.println(why.code() + " " + why.found() + " " + why.next()));
    }

    private static Plan planRemoval(URI server) {
      return MemberRemover.of(EtcdCluster.at(server).build(), "m1").plan();
    }

    private static Plan planDns(URI server) {
      try (AwsClients aws =
          AwsClients.fromEnvironment().region("us-east-1").endpoint(server).build()) {
        return DnsUpdater.on(aws.route53())
            .privateZone("corp.test")
            .replace("10.0.0.1", "10.0.0.2")
            .build()
            .plan();
      }
    }
  }
}
