package io.clusterrecovery.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The schema that editors use says what the program takes. */
class SiteSchemaTest {
  private static final Path SCHEMA = Checkout.file("docs/site.schema.json");
  private static final Path MANUAL = Checkout.file("docs/recover.md");

  @Test
  void schema_keysOfEachSection_areThoseOfTheProgram() throws Exception {
    JsonNode schema = new ObjectMapper().readTree(SCHEMA.toFile());
    List<PlatformType> platforms = ClusterDescription.reader().platforms();
    List<String> names = platforms.stream().map(PlatformType::name).toList();
    List<String> top = new ArrayList<>(SiteDocument.KEYS);
    top.addAll(names);

    assertKeys(schema, top);
    JsonNode sections = schema.path("properties");
    assertKeys(sections.path("ssh"), SiteDocument.SSH);
    assertKeys(sections.path("etcd"), SiteDocument.ETCD);
    assertKeys(sections.path("kubernetes"), SiteDocument.KUBERNETES);
    assertKeys(sections.path("aws"), SiteDocument.AWS);
    assertKeys(sections.path("backup"), SiteDocument.BACKUP);
    assertKeys(
        sections.path("masters").path("additionalProperties").path("anyOf").path(1),
        SiteDocument.MASTER);
    for (PlatformType platform : platforms) {
      assertKeys(sections.path(platform.name()), platform.settings());
    }
    assertThat(sections.path("platform").path("enum"))
        .extracting(JsonNode::asText)
        .containsExactlyInAnyOrderElementsOf(names);
  }

  @Test
  void manual_itsExample_isValidForSchemaAndProgram(@TempDir Path folder) throws Exception {
    String example = Files.readString(MANUAL).split("```yaml\n", -1)[1].split("```", -1)[0];
    Schema schema =
        SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
            .getSchema(Files.readString(SCHEMA), InputFormat.JSON);

    assertThat(schema.validate(example, InputFormat.YAML)).isEmpty();
    assertThat(schema.validate(example + "lost: master-1\n", InputFormat.YAML)).isNotEmpty();
    assertThat(ClusterDescription.read(Files.writeString(folder.resolve("s"), example)).hosts())
        .hasSize(3);
  }

  private static void assertKeys(JsonNode section, Collection<String> keys) {
    assertThat(section.path("properties").fieldNames())
        .toIterable()
        .containsExactlyInAnyOrderElementsOf(keys);
  }
}
