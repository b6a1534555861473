package io.clusterrecovery.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Master;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Member;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetHealthStateEnum;

/** Users who do not need {@link Ec2Witness} do not need the AWS SDK's large library for EC2. */
class WithoutEc2Test {
  private static final Path CLASSES = Path.of("target/classes");
  private static final Pattern NEEDS_EC2 = Pattern.compile(".*(\\.Ec2Witness|\\.instances\\..*)");

  private URLClassLoader loader;

  @BeforeEach
  void start() throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (!Path.of(entry).getFileName().toString().matches("ec2-[0-9.]+\\.jar")) {
        urls.add(Path.of(entry).toUri().toURL());
      }
    }
    loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  @AfterEach
  void stop() throws IOException {
    loader.close();
  }

  // Frameworks look at all methods of a class, which loads every type in their signatures.
  @Test
  void everyOtherClass_withoutTheLibrary_canBeLoadedAndInspected() throws Exception {
    assertThatThrownBy(() -> loader.loadClass("software.amazon.awssdk.services.ec2.Ec2Client"))
        .isInstanceOf(ClassNotFoundException.class);
    List<String> others = classes().filter(c -> !NEEDS_EC2.matcher(c).matches()).toList();

    assertThat(others).contains(LoadBalancerWitness.class.getName(), DnsUpdater.class.getName());
    assertThat(others)
        .allSatisfy(name -> assertThatCode(() -> members(name)).doesNotThrowAnyException());
  }

  private List<Member> members(String name) throws ClassNotFoundException {
    Class<?> type = Class.forName(name, true, loader);
    List<Member> members = new ArrayList<>(List.of(type.getDeclaredMethods()));
    members.addAll(List.of(type.getDeclaredFields()));
    members.addAll(List.of(type.getDeclaredConstructors()));
    return members;
  }

  @Test
  void loadBalancerWitness_withoutTheLibrary_answers() throws Exception {
    Object asking =
        loader.loadClass(AskingWitness.class.getName()).getDeclaredConstructor().newInstance();

    assertThat(((Callable<?>) asking).call()).asString().contains(": on (target 10.0.0.11:6443");
  }

  public static final class AskingWitness implements Callable<String> {
    @Override
    public String call() {
      FakeElb elb = new FakeElb(1);
      FakeGroup group = elb.group("api");
      group.put(new Target("10.0.0.11", 6443), TargetHealthStateEnum.HEALTHY);
      return LoadBalancerWitness.of(elb)
          .targetGroup(group.arn())
          .of(new Master("master-1", "10.0.0.11"))
          .toString();
    }
  }

  private static Stream<String> classes() throws IOException {
    try (Stream<Path> files = Files.walk(CLASSES)) {
      return files
          .map(file -> CLASSES.relativize(file).toString())
          .filter(file -> file.endsWith(".class") && !file.contains("package-info"))
          .map(file -> file.replaceFirst("\\.class$", "").replace(File.separatorChar, '.'))
          .toList()
          .stream();
    }
  }
}
