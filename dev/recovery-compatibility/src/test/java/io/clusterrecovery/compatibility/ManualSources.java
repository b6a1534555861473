package io.clusterrecovery.compatibility;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes source files of the Java on a page. A fragment gets what its page says in words. */
final class ManualSources {
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```java\n(.*?)^```");
  private static final Pattern CLASS = Pattern.compile("(?m)^(?:public |final )*class (\\w+)");

  private static final String IMPORTS =
      """
      import io.clusterrecovery.*;
      import io.clusterrecovery.aws.*;
      import io.clusterrecovery.backup.*;
      import io.clusterrecovery.etcd.*;
      import io.clusterrecovery.k8s.*;
      import io.clusterrecovery.site.*;
      import io.clusterrecovery.ssh.*;
      import io.clusterrecovery.temporal.*;
      import io.clusterrecovery.testkit.*;
      import io.clusterrecovery.testkit.memory.*;
      import io.etcd.jetcd.ByteSequence;
      import io.kubernetes.client.openapi.ApiClient;
      import io.temporal.client.WorkflowClient;
      import io.temporal.worker.*;
      import java.net.URI;
      import java.nio.file.Path;
      import java.time.Duration;
      import java.time.Instant;
      import java.util.List;
      import java.util.Map;
      import java.util.function.*;
      import org.junit.jupiter.api.Test;
      import org.junit.jupiter.api.extension.RegisterExtension;
      import org.junit.jupiter.api.io.TempDir;
      import org.slf4j.*;
      import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;
      import software.amazon.awssdk.services.route53.Route53Client;
      import static org.assertj.core.api.Assertions.assertThat;
      import static org.junit.jupiter.api.Assertions.*;
      """;

  /** A local variable of a fragment hides the field of its name. */
  private static final String GIVEN =
      """
      ApiClient api; AwsClients aws; ClusterDescription cluster; DnsUpdater dns, updater;
      EtcdCluster etcd; Instant restoredAt; MemberExpander expander; Path dir; URI peerUrl;
      QuorumRestorer restorer; SshHost survivor, newHost, worker; WorkflowClient client;
      javax.sql.DataSource dataSource; software.amazon.awssdk.services.ec2.Ec2Client ec2;
      interface Bmc { boolean isPowered(String name); } Bmc bmc;
      record MySite(String name, JournalStore journal) implements ClusterSite {
        public String identity() { return name; }
        public Runbook.Builder runbook() { return Runbook.named(name); }
        public void close() {}
      }
      """;

  private ManualSources() {}

  /** {@return the sources of a page's blocks, by the names of their classes} */
  static Map<String, String> of(String path, String page) throws IOException {
    String name = "Page_" + path.replaceAll("\\W", "_");
    List<String> blocks = BLOCK.matcher(page).results().map(block -> block.group(1)).toList();
    if (path.equals("docs/jshell.md") || path.equals("docs/platforms/openshift41.md")) {
      return Map.of(name, atPrompt(name, withSemicolons(String.join("", blocks))));
    }
    Map<String, String> sources = new TreeMap<>();
    for (String block : blocks) {
      String own = name + sources.size();
      Matcher whole = CLASS.matcher(block);
      if (whole.find()) {
        sources.put(
            whole.group(1), (block.startsWith("import") ? "" : IMPORTS) + block.replace("…", ""));
      } else if (block.startsWith("@Test")) {
        sources.put(own, "%sclass %s {%n%s}".formatted(IMPORTS, own, block));
      } else {
        sources.put(own, inMethod(IMPORTS, own, GIVEN, statements(path, block)));
      }
    }
    if (path.equals("README.md")) {
      sources.put(name, atPrompt(name, String.join("", blocks)));
    }
    return Collections.unmodifiableMap(sources);
  }

  /** {@return the listing of {@code help()} as a source} Its calls begin the lines. */
  static String ofHelp(String name, String help) throws IOException {
    String calls =
        Pattern.compile("(?m)^ *((?:var )?[a-z][\\w.]*(?:\\(| = ).*?\\))(?:  |$)")
            .matcher(help)
            .results()
            .map(call -> call.group(1) + ";\n")
            .collect(Collectors.joining());
    return atPrompt(name, calls);
  }

  /** Some blocks list one call on each line, or leave out the start of a chain. */
  private static String statements(String path, String block) {
    String code =
        block.contains("…") || path.endsWith("/ovn.md")
            ? withSemicolons(block.replaceAll("…(?=\\w)", ".").replace("…", ""))
            : block;
    return code.startsWith(".") ? "QuorumRestorer.on(survivor)\n" + code + ";" : code;
  }

  private static String withSemicolons(String typed) {
    return typed
        .lines()
        .map(line -> line.replaceFirst("\\s+//.*|^//.*", ""))
        .map(line -> line.isEmpty() || line.endsWith(".") ? line : line + ";")
        .collect(Collectors.joining("\n", "", "\n"));
  }

  /** What a user types has the imports of today's prompt. */
  private static String atPrompt(String name, String statements) throws IOException {
    String imports =
        Files.readAllLines(Checkout.module("cli").resolve("src/main/dist/lib/recovery.jsh"))
            .stream()
            .filter(line -> line.startsWith("import "))
            .collect(Collectors.joining("\n"));
    return inMethod(imports, name, "", statements);
  }

  private static String inMethod(String imports, String name, String fields, String statements) {
    return "%s%nclass %s {%n%s%nvoid run() throws Exception {%n%s%n}}"
        .formatted(imports, name, fields, statements);
  }
}
