package io.clusterrecovery.internal.shared.failure;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Turns the failure of libraries that do not fit each other into a refusal that names their jars.
 * It goes by what has failed, not by version numbers, so it refuses no combination that works.
 */
public final class LibraryConflicts {
  /**
   * Matched as text, because after a failed initialiser the JVM keeps only the text of its failure.
   */
  private static final Pattern MISFIT =
      Pattern.compile(
          "\\b(?:NoClassDefFound|NoSuchMethod|NoSuchField|AbstractMethod|IllegalAccess|Instantiation|IncompatibleClassChange|Verify|UnsupportedClassVersion)Error: (?!Could not initialize)|ProtobufRuntimeVersionException");

  private static final Pattern CLASS_NAME = Pattern.compile("(?:[a-z]\\w*[./])+[A-Z][\\w$]*");
  private static final Pattern JAR = Pattern.compile("[^/!]+\\.jar");

  /** The BOM of each library that has several jars, by the beginning of its packages. */
  private static final Map<String, String> BOMS =
      Map.of(
          "software.amazon.awssdk.", "software.amazon.awssdk:bom",
          "io.grpc.", "io.grpc:grpc-bom",
          "io.netty.", "io.netty:netty-bom",
          "com.google.protobuf.", "com.google.protobuf:protobuf-bom",
          "com.fasterxml.jackson.", "com.fasterxml.jackson:jackson-bom",
          "okhttp3.", "com.squareup.okhttp3:okhttp-bom");

  private LibraryConflicts() {}

  /**
   * {@return the result of the work} Every plan and every step runs in this.
   *
   * @throws RefusedException with {@link Code#LIBRARY_CONFLICT} if a conflict has ended the work
   */
  public static <T> T refusing(Supplier<T> work) {
    try {
      return work.get();
    } catch (RuntimeException | Error e) {
      Optional<LinkageError> conflict = find(e);
      if (conflict.isEmpty()
          || (e instanceof RecoveryException told && told.code() == Code.LIBRARY_CONFLICT)) {
        throw e;
      }
      throw refusal(conflict.get());
    }
  }

  /** Throws a conflict that another thread has met, so that nobody takes it for a silent server. */
  public static void rethrow(Throwable failure) {
    find(failure)
        .ifPresent(conflict -> {
          throw conflict;
        });
  }

  private static Optional<LinkageError> find(Throwable failure) {
    return Causes.chain(failure)
        .filter(LinkageError.class::isInstance)
        .map(LinkageError.class::cast)
        .findFirst()
        .filter(error -> misfit(error).isPresent());
  }

  private static Optional<Throwable> misfit(LinkageError error) {
    return Causes.chain(error).filter(cause -> MISFIT.matcher(cause.toString()).find()).findFirst();
  }

  private static RefusedException refusal(LinkageError error) {
    Throwable misfit = misfit(error).orElseThrow();
    String detail =
        String.valueOf(misfit.getMessage())
            .split("\n| \\[in thread", -1)[0]
            .replaceFirst("^Exception \\S+: ", "");
    Stream<String> caller =
        Stream.of(misfit.getStackTrace())
            .map(StackTraceElement::getClassName)
            .filter(LibraryConflicts::isOfLibrary)
            .limit(1);
    Stream<String> called =
        CLASS_NAME
            .matcher(detail)
            .results()
            .map(name -> name.group().replace('/', '.'))
            .filter(LibraryConflicts::isOfLibrary);
    List<String> classes = Stream.concat(caller, called).toList();
    List<String> jars = classes.stream().flatMap(LibraryConflicts::jarsOf).distinct().toList();
    return Refusals.refused(
        Code.LIBRARY_CONFLICT,
        "Libraries of this program do not work together%s. This is missing or different: %s."
            .formatted(jars.isEmpty() ? "" : ": " + String.join(", ", jars), detail),
        cure(classes),
        error);
  }

  /** Leaves out Java itself, and what only loads a class for another. */
  private static boolean isOfLibrary(String type) {
    return Stream.of("java.", "jdk.", "sun.").noneMatch(type::startsWith)
        && !type.contains("ClassLoader");
  }

  private static String cure(List<String> classes) {
    List<String> boms =
        BOMS.entrySet().stream()
            .filter(bom -> classes.stream().anyMatch(type -> type.startsWith(bom.getKey())))
            .map(Map.Entry::getValue)
            .sorted()
            .toList();
    return "In your build, raise the older library or add the missing one; 'mvn dependency:tree -Dverbose' shows the versions that are asked for."
        + (boms.isEmpty()
            ? ""
            : " To keep a library's jars at one version, import %s."
                .formatted(String.join(" and ", boms)));
  }

  /** {@return the jars with this class; for a missing class, those with its package} */
  private static Stream<String> jarsOf(String type) {
    ClassLoader loader =
        Objects.requireNonNullElse(
            Thread.currentThread().getContextClassLoader(),
            LibraryConflicts.class.getClassLoader());
    String path = type.replace('.', '/');
    String resource =
        loader.getResource(path + ".class") != null
            ? path + ".class"
            : path.substring(0, path.lastIndexOf('/') + 1);
    return loader.resources(resource).flatMap(url -> jarOf(url).stream());
  }

  /** The last name counts, because Spring Boot packs jars into a jar. */
  private static Optional<String> jarOf(URL resource) {
    return JAR.matcher(resource.toString())
        .results()
        .map(MatchResult::group)
        .reduce((outer, inner) -> inner);
  }
}
