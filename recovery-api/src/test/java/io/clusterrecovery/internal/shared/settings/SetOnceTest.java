package io.clusterrecovery.internal.shared.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SetOnceTest {
  private final SetOnce<String> user = new SetOnce<>("user");

  @Test
  void unset_hasTheFallbackAndNamesTheSetter() {
    assertThat(user.isSet()).isFalse();
    assertThat(user.or("root")).isEqualTo("root");
    assertThat(user.optional()).isEmpty();
    assertThatThrownBy(user::required)
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("missing setting: call user(…)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"core", "admin"})
  void set_again_keepsAndNamesTheFirstValue(String second) {
    user.set("core");

    assertThatThrownBy(() -> user.set(second))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("user was already set to 'core'");
    assertThat(user.required()).isEqualTo("core");
    assertThat(user.or("root")).isEqualTo("core");
  }

  @Test
  @SuppressWarnings("NullAway")
  void set_null_namesTheSetter() {
    assertThatThrownBy(() -> user.set(null))
        .isInstanceOf(NullPointerException.class)
        .hasMessage("user");
  }
}
