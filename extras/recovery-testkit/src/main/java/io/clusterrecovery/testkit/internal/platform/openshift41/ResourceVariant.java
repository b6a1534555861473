package io.clusterrecovery.testkit.internal.platform.openshift41;

import io.clusterrecovery.testkit.internal.lab.HostSeed;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the files that the labs of OpenShift 4.1 and 4.2 share. The lines between {@code #only
 * NAME} and {@code #end} are only for a lab that has this name.
 */
record ResourceVariant(Set<String> names) {
  private static final Pattern SECTION = Pattern.compile("(?ms)^ *#only (\\S+)\\n(.*?)^ *#end\\n");

  String read(String resource, Map<String, String> values) {
    return SECTION
        .matcher(HostSeed.filled("openshift41/" + resource, values))
        .replaceAll(section ->
            names.contains(section.group(1)) ? Matcher.quoteReplacement(section.group(2)) : "");
  }

  String read(String resource) {
    return read(resource, Map.of());
  }
}
