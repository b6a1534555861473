package io.clusterrecovery.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each case is a made-up type as it was, and as it is. */
class SurvivorComparisonTest {
  @TempDir Path folder;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          type removed                     | public class A {} | class B {} | made.up.A
          type no longer public            | public class A {} | class A {} | made.up.A
          type now final                   | public class A {} | public final class A {} | made.up.A
          type now sealed                  | public interface A {} | public sealed interface A { record B() implements A {} } | made.up.A
          method removed                   | public class A { public void m() {} } | public class A {} | made.up.A.m()
          inherited method removed         | class B { public void m() {} } public class A extends B {} | class B {} public class A extends B {} | made.up.A
          method no longer public          | public class A { public void m() {} } | public class A { void m() {} } | made.up.A.m()
          method now static                | public class A { public void m() {} } | public class A { public static void m() {} } | made.up.A.m()
          parameter wider                  | public class A { public void m(String s) {} } | public class A { public void m(Object s) {} } | made.up.A.m(java.lang.String)
          parameter of other generics      | public class A { public void m(List<String> s) {} } | public class A { public void m(List<Integer> s) {} } | made.up.A.m(java.util.List)
          result narrower                  | public class A { public Object m() { return ""; } } | public class A { public String m() { return ""; } } | made.up.A.m()
          result of other generics         | public class A { public List<String> m() { return null; } } | public class A { public List<Integer> m() { return null; } } | made.up.A.m()
          throws a checked exception       | public class A { public void m() {} } | public class A { public void m() throws Exception {} } | made.up.A.m()
          protected method removed         | public class A { protected void m() {} } | public class A {} | made.up.A.m()
          constructor removed              | public class A { public A(int i) {} } | public class A { public A(long i) {} } | made.up.A(int)
          constructor hidden               | public class A { public A() {} } | public class A { A() {} } | made.up.A()
          abstract method in interface     | public interface A { void m(); } | public interface A { void m(); void n(); } | made.up.A.n()
          abstract method in a parent      | public interface A { void m(); } | interface B { void n(); } public interface A extends B { void m(); } | made.up.A
          abstract method in class         | public abstract class A {} | public abstract class A { public abstract void m(); } | made.up.A.m()
          default method now abstract      | public interface A { default void m() {} } | public interface A { void m(); } | made.up.A.m()
          no longer implements             | public class A implements Runnable { public void run() {} } | public class A { public void run() {} } | made.up.A
          component added                  | public record A(int a) {} | public record A(int a, int b) { public A(int a) { this(a, 0); } } | made.up.A
          components swapped               | public record A(int a, int b) {} | public record A(int b, int a) {} | made.up.A
          component removed                | public record A(int a, int b) {} | public record A(int a) {} | made.up.A
          component of another type        | public record A(int a) {} | public record A(long a) {} | made.up.A
          record now a class               | public record A(int a) {} | public final class A { public A(int a) {} public int a() { return 0; } } | made.up.A
          constant of an enum removed      | public enum A { X, Y } | public enum A { X } | made.up.A.Y
          result now null                  | public interface A { String m(); } | public interface A { @Nullable String m(); } | made.up.A.m()
          null no longer taken             | public class A { public A(int i, @Nullable String s) {} } | public class A { public A(int i, String s) {} } | made.up.A(int, java.lang.String)
          null passed to an implementation | public interface A { void m(String s); } | public interface A { void m(@Nullable String s); } | made.up.A.m(java.lang.String)
          moved to an internal package     | public class A {} | package made.up.internal; public class A {} | made.up.A
          nested type removed              | public class A { public static class B {} } | public class A {} | made.up.A$B
          """)
  void of_callerBreaks_isFound(String name, String released, String today, String member)
      throws IOException {
    List<Broken> broken = compare(released, today);

    assertThat(broken).as(name).extracting(Broken::member).contains(member);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          nothing changed               | public record A(int a) {} | public record A(int a) {}
          type added                    | public class A {} | public class A {} interface B {}
          method added                  | public class A {} | public class A { public void m() {} }
          default method added          | public interface A { void m(); } | public interface A { void m(); default void n() {} }
          method moved up               | public class A { public void m() {} } | class B { public void m() {} } public class A extends B {}
          method deprecated             | public class A { public void m() {} } | public class A { @Deprecated public void m() {} }
          parameter renamed             | public class A { public void m(int a) {} } | public class A { public void m(int b) {} }
          constructor added to a record | public record A(int a) {} | public record A(int a) { public A() { this(0); } }
          constant added to an enum     | public enum A { X } | public enum A { W, X }
          abstract method where sealed  | public sealed interface A { record B() implements A {} } | public sealed interface A { int m(); record B() implements A { public int m() { return 0; } } }
          record added where sealed     | public sealed interface A { record B() implements A {} } | public sealed interface A { record B() implements A {} record C() implements A {} }
          result no longer null         | public class A { public @Nullable String m() { return ""; } } | public class A { public String m() { return ""; } }
          null now taken                | public class A { public void m(String s) {} } | public class A { public void m(@Nullable String s) {} }
          null within a result          | public class A { public @Nullable List<@Nullable String> m() { return null; } } | public class A { public @Nullable List<@Nullable String> m() { return null; } }
          hidden type removed           | class B { public void m() {} } | class A {}
          in an internal package        | package made.up.internal; public class A { public void m() {} } | package made.up.internal; public class A {}
          within a hidden type          | class B { public static class C {} } | class A {}
          private constructor changed   | public class A { private A(int i) {} } | public class A { private A(long i) {} }
          """)
  void of_callersGoOn_findsNothing(String name, String released, String today) throws IOException {
    assertThat(compare(released, today)).as(name).isEmpty();
  }

  private List<Broken> compare(String released, String today) throws IOException {
    return Comparison.of(
        Compiled.of(released, Files.createDirectory(folder.resolve("released"))),
        Compiled.of(today, Files.createDirectory(folder.resolve("today"))));
  }
}
