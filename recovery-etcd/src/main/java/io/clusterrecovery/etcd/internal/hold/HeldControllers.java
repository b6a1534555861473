package io.clusterrecovery.etcd.internal.hold;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.Code;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.internal.JsonText;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.etcd.internal.host.ManifestMoves;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The record of controllers that wait on a host. While its file is there, they do not start, also
 * after a reboot.
 *
 * @param run the run that holds them
 * @param since when it began to, ISO-8601, UTC
 * @param units the services of systemd that wait
 * @param folder where the kubelet looks for manifests
 * @param manifests the file names of the static pods that wait
 * @param lost what the restored state lacks, in words
 * @param extractAdvice tells how to get the lost objects back; null until the restore has ended,
 *     and without a safety snapshot
 * @param workers the workers whose Nodes that advice corrects; null if there are none
 * @param dangers why they wait for a person
 * @param port the API server's; null if the host has none, or an earlier release has written this
 */
record HeldControllers(
    String run,
    String since,
    List<String> units,
    String folder,
    List<String> manifests,
    List<String> lost,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String extractAdvice,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable WorkerChanges workers,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<HeldDanger> dangers,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer port) {
  static final String RECORD = RunFolder.ROOT + "/controllers-held.json";

  /** Where the manifests wait. */
  static final String ASIDE = RunFolder.ROOT + "/held";

  /** A later version may know more of them. */
  private static final ObjectMapper JSON =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  HeldControllers {
    units = List.copyOf(units);
    manifests = List.copyOf(manifests);
    lost = List.copyOf(lost);
    dangers = dangers == null ? List.of() : List.copyOf(dangers);
  }

  /** {@return those that wait on a host, if any do} */
  static Optional<HeldControllers> on(RemoteHost host) {
    return host.read(RECORD).map(bytes -> parse(host, new String(bytes, UTF_8)));
  }

  private static HeldControllers parse(RemoteHost host, String text) {
    try {
      return JSON.readValue(text, HeldControllers.class);
    } catch (IOException e) {
      throw refused(
          Code.FILE_UNREADABLE,
          "%s on %s is damaged. It tells which controllers wait there."
              .formatted(RECORD, labelOf(host)),
          "Move the manifests in %s back to the kubelet's folder, then delete that file."
              .formatted(ASIDE),
          e);
    }
  }

  HeldControllers withExtractAdvice(String advice, @Nullable WorkerChanges changed) {
    return new HeldControllers(
        run, since, units, folder, manifests, lost, advice, changed, dangers, port);
  }

  void writeTo(RemoteHost host) {
    HostFile.write(host, RECORD, Secret.of(JsonText.of(JSON, this)));
  }

  ManifestMoves moves(RemoteHost host) {
    return new ManifestMoves(host, folder, ASIDE);
  }

  boolean isEmpty() {
    return units.isEmpty() && manifests.isEmpty();
  }

  /** {@return their names: units as systemd has them, pods by their files} */
  String names() {
    return String.join(
        ", ",
        Stream.concat(units.stream(), manifests.stream().map(m -> m.replaceFirst("\\.[^.]*$", "")))
            .toList());
  }
}
