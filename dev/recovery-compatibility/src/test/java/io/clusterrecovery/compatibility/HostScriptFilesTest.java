package io.clusterrecovery.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.ssh.internal.shell.Script;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A script is found by the package of a class. If only one of the two moves, the compiler does not
 * notice, and neither does the cluster in memory.
 */
class HostScriptFilesTest {
  private static final Pattern OWNER = Pattern.compile("(\\w+)\\.class\\b");
  private static final Pattern SCRIPT = Pattern.compile("\"([\\w-]+\\.sh)\"");

  @ParameterizedTest
  @ValueSource(strings = {"api", "ssh", "etcd", "k8s", "site", "backup"})
  void scripts_ofAModule_loadFromEachClassThatNamesThem(String module) throws IOException {
    Path resources = Checkout.module(module).resolve("src/main/resources");
    List<Path> scripts = find(resources, ".sh").stream().map(resources::relativize).toList();
    Set<Path> loaded = new TreeSet<>();

    for (Path source : find(Checkout.module(module).resolve("src/main/java"), ".java")) {
      String text = Files.readString(source);
      List<JavaClass> owners = findOwners(text);
      for (String name : groups(SCRIPT, text)) {
        if (!owners.isEmpty() && scripts.stream().anyMatch(script -> script.endsWith(name))) {
          List<JavaClass> having =
              owners.stream().filter(owner -> scripts.contains(pathOf(owner, name))).toList();
          assertThat(having).as("the owner of %s in %s", name, source).isNotEmpty();
          assertThat(HostScripts.text(having.get(0).reflect(), name)).isNotBlank();
          loaded.add(pathOf(having.get(0), name));
        }
      }
    }

    if (module.equals("ssh")) {
      // These names are computed, and the enum loads them all when it is initialized.
      assertThat(Script.values()).allSatisfy(script -> assertThat(script.text()).isNotBlank());
      Path folder = Path.of(Script.class.getPackageName().replace('.', '/'));
      scripts.stream().filter(script -> script.startsWith(folder)).forEach(loaded::add);
    }

    assertThat(loaded).isNotEmpty().containsExactlyInAnyOrderElementsOf(scripts);
  }

  private static List<JavaClass> findOwners(String source) {
    List<String> names = groups(OWNER, source);
    return BuiltClasses.ALL.stream().filter(type -> names.contains(type.getSimpleName())).toList();
  }

  private static Path pathOf(JavaClass owner, String script) {
    return Path.of(owner.getPackageName().replace('.', '/'), script);
  }

  private static List<String> groups(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1)).toList();
  }

  private static List<Path> find(Path folder, String ending) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(ending)).toList();
    }
  }
}
