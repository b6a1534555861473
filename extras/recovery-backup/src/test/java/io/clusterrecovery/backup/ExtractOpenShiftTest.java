package io.clusterrecovery.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.etcdfiles.ProtobufBytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ExtractOpenShiftTest extends ExtractFixture {

  private static ProtobufBytes in(int field, ProtobufBytes inner) {
    return new ProtobufBytes().message(field, inner);
  }

  private static ProtobufBytes in(int field, String text) {
    return new ProtobufBytes().text(field, text);
  }

  static Stream<Arguments> kinds() {
    return Stream.of(
        Arguments.of("route", "Route", 2, in(1, "shop.test"), "'spec':{'host':'shop.test'}"),
        Arguments.of(
            "apps",
            "DeploymentConfig",
            2,
            in(2, in(1, in(1, "ConfigChange"))),
            "'triggers':[{'type':'ConfigChange'}]"),
        Arguments.of("apps", "DeploymentConfig", 2, in(2, ""), "'triggers':[]"),
        Arguments.of(
            "image", "ImageStream", 2, in(2, in(1, "latest")), "'tags':[{'name':'latest'}]"),
        Arguments.of(
            "build",
            "BuildConfig",
            2,
            in(3, in(9, in(1, in(1, "k").text(2, "v")))),
            "'spec':{'nodeSelector':{'k':'v'}}"),
        Arguments.of(
            "build",
            "BuildConfig",
            2,
            in(3, in(2, in(4, in(3, in(5, "n"))))),
            "'git':{'noProxy':'n'}"),
        Arguments.of(
            "template", "Template", 3, in(1, "{\"kind\":\"${K}\"}"), "'objects':[{'kind':'${K}'}]"),
        Arguments.of("user", "Group", 2, in(1, "ann"), "'users':['ann']"));
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void writeTo_kindOfOpenShift_isDecoded(
      String group, String kind, int field, ProtobufBytes value, String expected)
      throws IOException {
    put(
        "things/a/x",
        protobuf(group + ".openshift.io/v1", kind, named("x").message(field, value).done()));

    assertThat(first(write(extractor()))).contains(expected);
  }

  @Test
  void writeTo_routeWithKeyAndOAuthClient_countAsSecrets() throws IOException {
    putKind("routes/a/open", "route.openshift.io/v1", "Route", ",'spec':{'tls':{'key':''}}");
    putKind("routes/a/keyed", "route.openshift.io/v1", "Route", ",'spec':{'tls':{'key':'k'}}");
    putKind("oauth/clients/client", "oauth.openshift.io/v1", "OAuthClient", "");

    assertThat(names(write(extractor().keepEverything()))).containsExactly("open");
    assertThat(names(write(extractor().includeSecrets()))).hasSize(3);
  }

  @Test
  void writeTo_tokensBuildsAndGeneratedSecrets_areLeftOutWithTheirReferences() throws IOException {
    put("oauth/accesstokens/hidden", new byte[1]);
    put("builds/a/web-1", new byte[1]);
    String type = ",'type':'kubernetes.io/dockercfg'";
    put("secrets/a/mine", "", type);
    put(
        "secrets/a/web-dockercfg-bcdfg",
        ",'annotations':{'kubernetes.io/service-account.name':'web'}",
        type);
    put(
        "secrets/a/tls",
        ownedBy("v1", "Service")
            + ",'annotations':{'service.beta.openshift.io/originating-service-name':'owner'}",
        "");
    put(
        "serviceaccounts/a/web",
        "",
        ",'imagePullSecrets':[{'name':'web-dockercfg-bcdfg'},{'name':'mine'}]");

    ExtractedObjects result = write(extractor().includeSecrets());

    assertThat(result.problems()).isEmpty();
    assertThat(names(result)).containsExactly("web", "mine");
    assertThat(first(result)).contains("'imagePullSecrets':[{'name':'mine'}]");
    assertThat(result.leftOutObjects().toString())
        .contains("builds a/web-1", "oauthaccesstokens")
        .doesNotContain("hidden");
  }

  @Test
  void writeTo_imageStream_namesTheTagsThatOnlyItsStatusHas() throws IOException {
    String stream =
        ",'spec':{'tags':[{'name':'base','from':{'kind':'DockerImage','name':'r/b'}}]},'status':{'tags':[{'tag':'base','items':[{}]}";
    put("imagestreams/a/web", "", stream + "]}");
    put(
        "imagestreams/a/alias",
        "",
        ",'spec':{'tags':[{'from':{'kind':'ImageStreamTag','name':'web:base'}}]}");
    ExtractedObjects imported = write(extractor());
    assertThat(imported.problems()).isEmpty();
    assertThat(names(imported)).containsExactly("web", "alias");
    Path older = snapshot();
    put(
        "imagestreams/a/web",
        "",
        stream + ",{'tag':'pushed','items':[{'dockerImageReference':'r/a/web@1'}]}]}");
    put(
        "imagestreams/a/prod",
        "",
        ",'spec':{'tags':[{'name':'t','from':{'kind':'ImageStreamImage','name':'web@1'}}]}");

    ExtractedObjects result = write(extractor().since(older));

    assertThat(result.problems().toString())
        .contains("tags: pushed (r/a/web@1).", "tags: t (web@1).");
    assertThat(text(result)).doesNotContain("ImageStreamImage");
  }
}
