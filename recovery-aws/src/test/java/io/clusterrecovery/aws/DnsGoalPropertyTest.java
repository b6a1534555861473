package io.clusterrecovery.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.testkit.FakeClock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.route53.model.ResourceRecord;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;

/**
 * Generated zones. The oracle reads the raw records, and resolves names as a VPC's resolver does.
 */
@Tag("rounds")
@Tag("rest")
class DnsGoalPropertyTest {
  private static final int ZONES = Boolean.getBoolean("allRounds") ? 3_000 : 300;
  private static final String LOST = "10.0.0.11";
  private static final String NEW = "10.0.1.13";
  private static final List<String> ADDRESSES = List.of("10.0.0.10", LOST, NEW, "10.0.0.50");
  private static final List<String> NAMES =
      Stream.of("api", "etcd-1", "www", "api.kube")
          .map(name -> name + "." + FakeRoute53.ZONE)
          .toList();

  @Test
  void update_anyZone_succeedsPlainlyOnlyIfNothingLeadsToTheLostHost() {
    long plain = LongStream.range(0, ZONES).filter(DnsGoalPropertyTest::succeedsPlainly).count();

    assertThat(plain).isBetween(ZONES / 10L, ZONES * 9L / 10);
  }

  private static boolean succeedsPlainly(long seed) {
    Random random = new Random(seed * 7919);
    FakeRoute53 aws = zone(random);
    Map<String, Set<String>> before = answers(aws);
    String drawn = NAMES.get(random.nextInt(NAMES.size()));
    Optional<String> named = random.nextBoolean() ? Optional.of(drawn) : Optional.empty();
    DnsUpdaterBuilder updater = DnsUpdater.on(aws).zone("Z1");
    named.ifPresentOrElse(
        name -> updater.lost(LOST).record(name, NEW), () -> updater.replace(LOST, NEW));
    DnsResult result;
    try {
      result = RunContext.builder().clock(new FakeClock()).build().carryOut(updater.build());
    } catch (RefusedException e) {
      assertThat(answers(aws)).as("seed %s", seed).isEqualTo(before);
      return false;
    }
    Map<String, Set<String>> after = answers(aws);
    before.forEach((name, old) ->
        assertThat(after.get(name))
            .as("seed %s: other hosts stay", seed)
            .containsAll(old.stream().filter(address -> !address.equals(LOST)).toList()));
    if (!result.remaining().isEmpty()) {
      return false;
    }
    List<String> wanted =
        named
            .map(List::of)
            .orElse(
                NAMES.stream()
                    .filter(n -> before.getOrDefault(n, Set.of()).contains(LOST))
                    .toList());
    assertThat(wanted)
        .as("seed %s", seed)
        .allMatch(
            name -> answersHere(aws, name) && after.getOrDefault(name, Set.of()).contains(NEW));
    assertThat(aws.records).as("seed %s", seed).noneMatch(set -> values(set).contains(LOST));
    assertThat(aws.checks).as("seed %s", seed).doesNotContainValue(LOST);
    return true;
  }

  private static FakeRoute53 zone(Random random) {
    FakeRoute53 aws = new FakeRoute53();
    for (String name : NAMES) {
      List<String> some = ADDRESSES.stream().filter(address -> random.nextInt(4) == 0).toList();
      if (random.nextInt(5) == 0) {
        some.forEach(
            address -> aws.records.add(weighted(aws, name, address, random.nextBoolean())));
      } else if (!some.isEmpty()) {
        aws.records.add(ZoneSetup.set(name, "A", some.toArray(String[]::new)).build());
      }
      if (random.nextInt(10) == 0) {
        aws.records.add(ZoneSetup.set("a-" + name, "TXT", "\"heritage=external-dns\"").build());
      }
    }
    switch (random.nextInt(5)) {
      case 0 -> aws.otherZones.add("kube." + FakeRoute53.ZONE);
      case 1 ->
          aws.records.add(
              ZoneSetup.set("kube." + FakeRoute53.ZONE, "NS", "ns.example.net").build());
      default -> aws.otherZones.add("elsewhere.test");
    }
    return aws;
  }

  private static ResourceRecordSet weighted(
      FakeRoute53 aws, String name, String address, boolean checked) {
    if (checked) {
      aws.checks.put(name + address, address);
    }
    return ZoneSetup.set(name, "A", address)
        .setIdentifier(address)
        .weight(1L)
        .healthCheckId(checked ? name + address : null)
        .build();
  }

  private static boolean answersHere(FakeRoute53 aws, String name) {
    return aws.otherZones.stream().noneMatch(name::endsWith)
        && aws.records.stream()
            .noneMatch(set -> set.typeAsString().equals("NS") && (name + ".").endsWith(set.name()));
  }

  private static Map<String, Set<String>> answers(FakeRoute53 aws) {
    Map<String, Set<String>> answers = new TreeMap<>();
    for (String name : NAMES) {
      answers.put(
          name,
          aws.records.stream()
              .filter(set -> set.name().equals(name + "."))
              .flatMap(set -> values(set).stream())
              .collect(Collectors.toSet()));
    }
    return answers;
  }

  private static List<String> values(ResourceRecordSet set) {
    return set.resourceRecords().stream().map(ResourceRecord::value).toList();
  }
}
