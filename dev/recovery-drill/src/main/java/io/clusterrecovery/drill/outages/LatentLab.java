package io.clusterrecovery.drill.outages;

import io.clusterrecovery.testkit.Lab;
import java.util.List;
import java.util.function.Function;

/**
 * A platform's lab for {@code --latent}.
 *
 * @param section the platform's section in a site file
 * @param siteLines the lines that its recovery needs in the site file
 * @param tools the programs that only this platform needs
 */
public record LatentLab(
    Outage.Kind kind, String section, Function<Lab, String> siteLines, List<String> tools) {}
