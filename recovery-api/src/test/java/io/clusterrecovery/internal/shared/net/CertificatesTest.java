package io.clusterrecovery.internal.shared.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.cert.CertificateException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CertificatesTest {
  private static final String ONE =
      """
      -----BEGIN CERTIFICATE-----
      MIIBMDCB46ADAgECAhQNBvNUIMvNM9rHeCuGPqpxE65mJDAFBgMrZXAwDjEMMAoG
      A1UEAwwDb25lMB4XDTI2MTIyNjAxMjAzOFoXDTI2MTIyNzAxMjAzOFowDjEMMAoG
      A1UEAwwDb25lMCowBQYDK2VwAyEAaKlcKTEOf/o60eLw967fgazCYgQ7wz4464OM
      hexAJKijUzBRMB0GA1UdDgQWBBSaAeygE+ogvbEPQm6AztmsedpOzjAfBgNVHSME
      GDAWgBSaAeygE+ogvbEPQm6AztmsedpOzjAPBgNVHRMBAf8EBTADAQH/MAUGAytl
      cANBAAtRKfV+xPrJUORZ5pRf8nXJzO1T84PxLs1liIE+KPK7M/0Rul0iFFExOVPg
      +Juqd1xe8+qbgFvJz1WfxqO0UgU=
      -----END CERTIFICATE-----
      """;
  private static final String TWO =
      """
      -----BEGIN CERTIFICATE-----
      MIIBMDCB46ADAgECAhQkaeCt9WRGeEL8APPuP+zNM5i/2jAFBgMrZXAwDjEMMAoG
      A1UEAwwDdHdvMB4XDTI2MTIyNjAxMjAzOVoXDTI2MTIyNzAxMjAzOVowDjEMMAoG
      A1UEAwwDdHdvMCowBQYDK2VwAyEAJPErUhOxaoyLWvk35V4igk618OL3iiu8I9pk
      SaznolmjUzBRMB0GA1UdDgQWBBTmnPWq0GGNUgkWsY8340//2791RjAfBgNVHSME
      GDAWgBTmnPWq0GGNUgkWsY8340//2791RjAPBgNVHRMBAf8EBTADAQH/MAUGAytl
      cANBANV6r/KkNuM+3XROhPLnAwnaYznL1EkNAVCt6o7MnFIXGn2F+upikfTWGy/7
      uVQMV6+pKbgr4n/B0+Ygh6q3YAc=
      -----END CERTIFICATE-----
      """;

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void bundle_isReadInOrder(String lineEnd) throws CertificateException {
    byte[] bundle = (ONE + TWO).replace("\n", lineEnd).getBytes(UTF_8);

    assertThat(Certificates.all(bundle))
        .extracting(each -> each.getSubjectX500Principal().getName())
        .containsExactly("CN=one", "CN=two");
    assertThat(Certificates.first(bundle)).isEqualTo(Certificates.all(bundle).get(0));
  }

  @Test
  void first_readsDerAndIgnoresOtherText() throws CertificateException {
    var one = Certificates.first(("subject=one\n" + ONE + "a key").getBytes(UTF_8));

    assertThat(Certificates.first(one.getEncoded()).getSubjectX500Principal())
        .hasToString("CN=one");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "text", "-----BEGIN CERTIFICATE-----\nAAAA\n"})
  void noCertificate_isAFailure(String text) {
    byte[] bytes = text.getBytes(UTF_8);

    assertThatThrownBy(() -> Certificates.first(bytes)).isInstanceOf(CertificateException.class);
    assertThatThrownBy(() -> Certificates.all(bytes)).isInstanceOf(CertificateException.class);
  }
}
