package io.clusterrecovery.aws.internal.credentials;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.utils.StringInputStream;

class RoleProfilesTest {
  @Test
  void correct_roleThatRepeatsTheSession_losesOnlyThatSetting() {
    String config =
        """
        [default]
        credential_process = "/opt/get keys" --tag=a#b
        s3 =
          addressing_style = path
        [sso-session corp]
        sso_region = eu-west-1
        [profile sso]
        sso_session = corp
        [profile role]
        role_arn = arn:aws:iam::123456789012:role/r
        source_profile = sso
        """;

    assertThat(RoleProfiles.correct(parse(config + "sso_session = corp"))).isEqualTo(parse(config));
  }

  private static ProfileFile parse(String text) {
    return ProfileFile.builder()
        .content(new StringInputStream(text))
        .type(ProfileFile.Type.CONFIGURATION)
        .build();
  }
}
