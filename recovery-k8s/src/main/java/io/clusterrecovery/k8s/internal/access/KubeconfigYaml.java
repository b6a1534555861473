package io.clusterrecovery.k8s.internal.access;

import static io.clusterrecovery.internal.shared.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.InputLimit;
import io.clusterrecovery.RefusedException;
import io.kubernetes.client.util.KubeConfig;
import java.io.ByteArrayInputStream;
import java.io.Reader;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.Map;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.reader.UnicodeReader;
import org.yaml.snakeyaml.representer.Representer;

/** Parses one kubeconfig within limits of time and memory. */
final class KubeconfigYaml {
  /** A cluster with its user and context has about 50. */
  private static final int MOST_VALUES = 200_000;

  /** The parser's time grows with the square of a line's length. */
  private static final int LONGEST_LINE = 1 << 20;

  private KubeconfigYaml() {}

  /**
   * {@return the kubeconfig}
   *
   * @param name how messages call it
   * @throws RefusedException if it is none, or is over a limit
   */
  @SuppressWarnings("unchecked") // what the parser makes of YAML
  static KubeConfig parse(byte[] content, String name) {
    requireShortLines(content, name);
    try {
      requireFewValues(content, name);
      Map<String, Object> top = yaml().load(reader(content));
      KubeConfig config =
          new KubeConfig(
              (ArrayList<Object>) top.get("contexts"),
              (ArrayList<Object>) top.get("clusters"),
              (ArrayList<Object>) top.get("users"));
      config.setContext((String) top.get("current-context"));
      return config;
    } catch (RefusedException e) {
      throw e;
    } catch (MarkedYAMLException e) {
      int line = e.getProblemMark() == null ? 1 : e.getProblemMark().getLine() + 1;
      boolean tab = String.valueOf(e.getProblem()).contains("(TAB)");
      throw noKubeconfig(
          name,
          ": line %s %s"
              .formatted(line, tab ? "has a tab in place of blanks" : "is not valid YAML"));
    } catch (RuntimeException e) {
      throw noKubeconfig(name, "");
    }
  }

  /** The parser's own words quote the file, which holds secrets. */
  static RefusedException noKubeconfig(String name, String why) {
    return AccessSource.unreadable(
        name + " is not a kubeconfig" + why + ".", "Use another file, or correct this file.", null);
  }

  private static void requireShortLines(byte[] content, String name) {
    int length = 0;
    for (byte each : content) {
      length = each == '\n' || each == '\r' ? 0 : length + 1;
      if (length > LONGEST_LINE) {
        throw tooLarge(name, "a line of more than 1 MiB");
      }
    }
  }

  private static void requireFewValues(byte[] content, String name) {
    Iterator<?> events = yaml().parse(reader(content)).iterator();
    for (int count = 0; events.hasNext(); count++) {
      events.next();
      if (count == MOST_VALUES) {
        throw tooLarge(name, "more than " + MOST_VALUES + " keys and values");
      }
    }
  }

  private static RefusedException tooLarge(String name, String what) {
    return refused(
        Code.FILE_TOO_LARGE,
        "The kubeconfig %s has %s, which is the limit.".formatted(name, what),
        "Use a copy with one context: kubectl config view --minify --flatten writes one.");
  }

  /** As kubectl does it, a mark at the beginning tells UTF-16, which PowerShell writes. */
  private static Reader reader(byte[] content) {
    return new UnicodeReader(new ByteArrayInputStream(content));
  }

  private static Yaml yaml() {
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(InputLimit.KUBECONFIG.bytes());
    return new Yaml(
        new SafeConstructor(options),
        new Representer(new DumperOptions()),
        new DumperOptions(),
        options);
  }
}
