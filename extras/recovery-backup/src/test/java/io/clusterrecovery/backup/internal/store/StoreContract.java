package io.clusterrecovery.backup.internal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.backup.BackupStore;
import io.clusterrecovery.backup.BackupStore.Draft;
import io.clusterrecovery.backup.BackupStore.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

abstract class StoreContract {
  /** A length that S3 takes in two parts. */
  static final int LONG = S3Part.LIMIT + 1;

  /** {@return the store of this test} It is empty at first. */
  abstract BackupStore store();

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 100_000, S3Part.LIMIT, LONG, 2 * S3Part.LIMIT + 5})
  void publish_anyLength_isListedAndRead(int length) throws IOException {
    put(store(), "a.age", content(length));

    assertThat(store().list()).containsExactly(new Entry("a.age", length, false));
    assertThat(get(store(), "a.age")).isEqualTo(content(length));
    assertThat(store().lock("a.age")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, LONG})
  void close_withoutPublish_leavesNothing(int length) throws IOException {
    try (Draft draft = store().create("a.age")) {
      draft.stream().write(content(length));
      draft.stream().close();
      assertRefused(() -> get(store(), "a.age"), Code.BACKUP_MISSING, "a.age");
    }

    assertThat(store().list()).isEmpty();
  }

  @Test
  void close_inAnInterruptedThread_leavesNothing() throws IOException {
    try (Draft draft = store().create("a.age")) {
      draft.stream().write(content(LONG));
      Thread.currentThread().interrupt();
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }

    assertThat(store().list()).isEmpty();
  }

  @Test
  void publish_afterTheStreamWasClosed_endsTheDraft() throws IOException {
    try (Draft draft = store().create("a.age")) {
      draft.stream().write(200);
      draft.stream().close();
      draft.publish();
      assertThatIllegalStateException().isThrownBy(() -> draft.stream().write(1));
    }

    try (InputStream content = store().read("a.age")) {
      assertThat(List.of(content.read(), content.read())).containsExactly(200, -1);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, LONG})
  void publish_nameTakenMeanwhile_replacesNothing(int length) throws IOException {
    try (Draft late = store().create("a.age")) {
      late.stream().write(content(length));
      put(store(), "a.age", content(7));
      assertRefused(late::publish, Code.FILE_UNWRITABLE, "exists already");
    }

    assertRefused(() -> store().create("a.age"), Code.FILE_UNWRITABLE, "another name");
    put(store(), "b.age", content(1));
    assertThat(get(store(), "a.age")).isEqualTo(content(7));
    assertThat(store().list()).extracting(Entry::name).containsExactlyInAnyOrder("a.age", "b.age");
  }

  @Test
  void delete_unfinishedFile_keepsTheFinishedOneOfThatName() throws IOException {
    try (Draft left = store().create("a.age")) {
      left.stream().write(content(LONG));
      put(store(), "a.age", content(7));
      List<Entry> unfinished = store().list().stream().filter(Entry::unfinished).toList();
      assertThat(unfinished).extracting(Entry::name).containsExactly("a.age");

      store().delete(unfinished.get(0));
      store().delete(unfinished.get(0));

      assertThat(store().list()).containsExactly(new Entry("a.age", 7, false));
    }
  }

  @Test
  void delete_twice_keepsALongerName() throws IOException {
    put(store(), "a:1+ b.age", content(7));
    put(store(), "a:1+ b.age.sig", content(3));

    store().delete(new Entry("a:1+ b.age", 7, false));
    store().delete(new Entry("a:1+ b.age", 7, false));

    assertThat(store().list()).containsExactly(new Entry("a:1+ b.age.sig", 3, false));
    assertThat(store().lock("a:1+ b.age")).isEmpty();
    assertRefused(() -> get(store(), "a:1+ b.age"), Code.BACKUP_MISSING, "List the backups");
    assertThat(get(store(), store().list().get(0).name())).isEqualTo(content(3));
  }

  @Test
  void anyCall_nameThatIsAPath_isRejected() {
    for (String name : List.of("", "..", "../a", "a/b", "/a", "a..b", ".a", "a\nb")) {
      assertThatIllegalArgumentException().isThrownBy(() -> store().create(name));
      assertThatIllegalArgumentException().isThrownBy(() -> store().read(name));
      assertThatIllegalArgumentException()
          .isThrownBy(() -> store().delete(new Entry(name, 0, false)));
    }
  }

  static byte[] content(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  /** Writes in pieces that cross the borders of parts. */
  static void put(BackupStore store, String name, byte[] content) throws IOException {
    try (Draft draft = store.create(name)) {
      for (int at = 0; at < content.length; at += 50_001) {
        draft.stream().write(content, at, Math.min(50_001, content.length - at));
      }
      draft.publish();
    }
  }

  static byte[] get(BackupStore store, String name) throws IOException {
    try (InputStream content = store.read(name)) {
      return content.readAllBytes();
    }
  }

  static void assertRefused(ThrowingCallable call, Code code, String words) {
    assertThatThrownBy(call)
        .hasMessageContaining(words)
        .isInstanceOfSatisfying(RefusedException.class, e -> assertThat(e.code()).isEqualTo(code));
  }
}
