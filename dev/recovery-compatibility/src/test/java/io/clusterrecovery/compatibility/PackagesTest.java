package io.clusterrecovery.compatibility;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.platform.EtcdRuntime;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.site.PlatformType;
import io.clusterrecovery.site.SitePlatform;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Where classes belong: what callers use is in a module's own package, all else below {@code
 * internal}, and there dependencies point one way.
 */
// Takes about 45 s: it reads the classes of all modules.
class PackagesTest {
  private static final String BASE = "io.clusterrecovery";

  private static final String SITE = BASE + ".site";

  private static final JavaClasses CLASSES = BuiltClasses.ALL;

  /** Where an operation of this SDK begins; a caller's code, not the SDK's own inside. */
  private static final DescribedPredicate<JavaClass> ENTRY_POINTS =
      DescribedPredicate.describe(
          "are entry points",
          type ->
              !isInside(type)
                  && !type.isInterface()
                  && Stream.of(
                          RecoveryStep.class,
                          RemoteHost.class,
                          RestoreMethod.class,
                          MemberStarter.class)
                      .anyMatch(type::isAssignableTo));

  @ParameterizedTest
  @ValueSource(strings = {"", ".ssh", ".etcd", ".k8s", ".aws", ".site", ".backup", ".testkit"})
  void internalPackages_ofAModule_haveNoCircles(String module) {
    slices().matching(BASE + module + ".internal.(**)").should().beFreeOfCycles().check(CLASSES);
  }

  /**
   * A new platform is a package of its own, and changes nothing that all platforms share. The
   * package {@code shared} has entry points for other modules.
   */
  @ParameterizedTest
  @ValueSource(strings = {".etcd", ".testkit"})
  void sharedCode_knowsNoPlatform(String module) {
    String inside = BASE + module + ".internal.";
    noClasses()
        .that()
        .resideInAPackage(BASE + module + ".internal..")
        .and()
        .resideOutsideOfPackages(inside + "platform..", inside + "shared")
        .should()
        .dependOnClassesThat()
        .resideInAPackage(inside + "platform.*..")
        .check(CLASSES);
  }

  /**
   * Code that needs a difference asks the platform for it, so that a further platform can answer
   * too.
   */
  @Test
  void library_testsForNoPlatformsClass() {
    List<String> found =
        CLASSES.stream()
            .flatMap(type -> type.getInstanceofChecks().stream())
            .filter(check -> isPlatform(check.getRawType()))
            .map(check ->
                check.getOwner().getOwner().getSimpleName()
                    + ": "
                    + check.getRawType().getSimpleName())
            .toList();

    // These get the internal side of a public interface, which cannot name it.
    assertThat(found)
        .containsOnly(
            "PlatformTraits: PlatformTraits",
            "SupervisedEtcd: SupervisedEtcd",
            "EtcdServices: Supervised");
  }

  /** {@return whether it is a platform, or a type that only platforms have} */
  private static boolean isPlatform(JavaClass type) {
    if (Set.of("PlatformTraits", "Supervised").contains(type.getSimpleName())) {
      return true;
    }
    List<Class<?>> ports =
        List.of(
            PlatformType.class,
            SitePlatform.class,
            RestoreMethod.class,
            MemberStarter.class,
            EtcdService.class,
            EtcdRuntime.class);
    Predicate<JavaClass> plugsIn = one -> ports.stream().anyMatch(one::isAssignableTo);
    Set<JavaClass> below = type.getAllSubclasses();
    return ports.stream().noneMatch(type::isEquivalentTo)
        && (plugsIn.test(type) || (!below.isEmpty() && below.stream().allMatch(plugsIn)));
  }

  /** No other module needs the classes of an add-on. */
  @Test
  void core_knowsNoAddOn() {
    noClasses()
        .that()
        .resideOutsideOfPackages(BASE + ".site..", BASE + ".otel..", BASE + ".backup..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(BASE + ".site..", BASE + ".otel..")
        .check(CLASSES);
  }

  @Test
  void backup_isKnownToNoOtherLibraryModule() {
    noClasses()
        .that()
        .resideOutsideOfPackage(BASE + ".backup..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage(BASE + ".backup..")
        .check(CLASSES);
  }

  @Test
  void otherModules_useOnlyTheSharedInternalsOfTheApi() {
    noClasses()
        .that()
        .resideOutsideOfPackages(BASE, BASE + ".internal..")
        .should()
        .dependOnClassesThat(
            JavaClass.Predicates.resideInAPackage(BASE + ".internal..")
                .and(
                    JavaClass.Predicates.resideOutsideOfPackages(
                        BASE + ".internal.shared..",
                        BASE + ".internal.screen",
                        BASE + ".internal.stored")))
        .check(CLASSES);
  }

  @Test
  void site_usesOnlyTheRankingAndTheSharedOfEtcdsInternals() {
    noClasses()
        .that()
        .resideInAPackage(SITE + "..")
        .should()
        .dependOnClassesThat(
            JavaClass.Predicates.resideInAPackage(BASE + ".etcd.internal..")
                .and(
                    JavaClass.Predicates.resideOutsideOfPackages(
                        BASE + ".etcd.internal.ranking", BASE + ".etcd.internal.shared")))
        .check(CLASSES);
  }

  /** So nothing can edit a diagnosis after its findings were ranked. */
  @Test
  void diagnosis_isMadeOnlyByTheRanking() {
    assertThat(
            CLASSES.get(BASE + ".etcd.internal.ranking.EtcdDiagnosis").getConstructorCallsToSelf())
        .extracting(call -> call.getOriginOwner().getSimpleName())
        .containsExactly("Ranking");
  }

  /** The insides of {@code recovery-site} compose the operations of the modules below it. */
  @Test
  void internalClasses_useNoEntryPoint() {
    noClasses()
        .that()
        .resideInAPackage(BASE + "..internal..")
        .and()
        .resideOutsideOfPackage(SITE + "..")
        .should()
        .dependOnClassesThat(ENTRY_POINTS)
        .check(CLASSES);
    noClasses()
        .that()
        .resideInAPackage(SITE + ".internal..")
        .should()
        .dependOnClassesThat(ENTRY_POINTS.and(JavaClass.Predicates.resideInAPackage(SITE)))
        .check(CLASSES);
  }

  /** Each list begins with the lowest layer. */
  @ParameterizedTest
  @CsvSource({
    "site.internal, shared sitefile cluster discovery scope nodes recovery remedy platform diagnosis check operations",
    "internal.shared, failure files text settings threads net plan host master",
    "etcd.internal, host memberdata status members ranking diagnosis"
  })
  void layers_useOnlyEarlierOnes(String parent, String order) {
    List<String> layers =
        Stream.of(order.split(" ")).map(name -> BASE + "." + parent + "." + name).toList();
    for (int i = 0; i < layers.size() - 1; i++) {
      noClasses()
          .that()
          .resideInAPackage(layers.get(i))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(layers.subList(i + 1, layers.size()).toArray(String[]::new))
          .check(CLASSES);
    }
  }

  /**
   * So a new package has to be given its place. {@code internal.shared} itself has {@code Setting}.
   */
  @ParameterizedTest
  @CsvSource({"site.internal, 12", "internal.shared, 10"})
  void layeredClasses_areAllInALayer(String parent, int layers) {
    assertThat(
            CLASSES.stream()
                .filter(type -> !type.getSimpleName().equals("package-info"))
                .map(JavaClass::getPackageName)
                .filter(name -> name.startsWith(BASE + "." + parent))
                .distinct())
        .hasSize(layers);
  }

  @Test
  void sitesPublicPackage_hidesNoClass() {
    classes()
        .that()
        .resideInAPackage(SITE)
        .and()
        .areTopLevelClasses()
        .and()
        .doNotHaveSimpleName("package-info")
        .should()
        .bePublic()
        .check(CLASSES);
  }

  /** A signature does not show such state. Pass a value or the {@code RunContext} instead. */
  @Test
  void threadLocals_areOnlyTheKnownOnes() {
    assertThat(
            CLASSES.stream()
                .flatMap(type -> type.getFields().stream())
                .filter(field -> field.getRawType().isAssignableTo(ThreadLocal.class))
                .map(field -> field.getOwner().getSimpleName() + "." + field.getName()))
        .containsExactlyInAnyOrder(
            "DefaultClock.IN_USE",
            "LockProof.ACTIVE",
            "LockProof.WATCH",
            "PortWatch.CURRENT",
            "QuickObservation.CURRENT",
            "ReadOnlyWork.ACTIVE",
            "Replanning.ACCEPTED",
            "SignerStep.ACTIVE",
            "TimeOuts.CURRENT",
            "UnreadNotes.CURRENT",
            "WaitWatch.CURRENT");
  }

  @Test
  void publicSignatures_showNothingInternal() {
    classes()
        .that()
        .resideOutsideOfPackage(BASE + "..internal..")
        .and()
        .arePublic()
        .and(DescribedPredicate.describe("can be named by callers", BuiltClasses::isVisible))
        .should(showNothingInternal())
        .check(CLASSES);
  }

  private static ArchCondition<JavaClass> showNothingInternal() {
    return new ArchCondition<>("show no type of a package named internal") {
      @Override
      public void check(JavaClass type, ConditionEvents events) {
        Stream<JavaClass> above =
            Stream.concat(type.getRawInterfaces().stream(), type.getRawSuperclass().stream());
        above
            .filter(PackagesTest::isInside)
            .forEach(shown -> events.add(SimpleConditionEvent.violated(type, told(type, shown))));
        type.getMembers().stream()
            .filter(PackagesTest::isSeenByCallers)
            .forEach(member ->
                shownBy(member)
                    .filter(PackagesTest::isInside)
                    .forEach(shown ->
                        events.add(SimpleConditionEvent.violated(member, told(member, shown)))));
      }
    };
  }

  private static String told(Object who, JavaClass shown) {
    return who + " shows " + shown.getName();
  }

  private static Stream<JavaClass> shownBy(JavaMember member) {
    return member instanceof JavaCodeUnit unit
        ? Stream.concat(
            unit.getReturnType().getAllInvolvedRawTypes().stream(),
            unit.getParameterTypes().stream().flatMap(t -> t.getAllInvolvedRawTypes().stream()))
        : member.getAllInvolvedRawTypes().stream();
  }

  private static boolean isSeenByCallers(JavaMember member) {
    return member.getModifiers().contains(JavaModifier.PUBLIC)
        || member.getModifiers().contains(JavaModifier.PROTECTED);
  }

  private static boolean isInside(JavaClass type) {
    return (type.getPackageName() + ".").contains(".internal.");
  }
}
