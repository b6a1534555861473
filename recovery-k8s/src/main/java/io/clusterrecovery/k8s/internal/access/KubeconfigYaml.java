package io.clusterrecovery.k8s.internal.access;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.files.EditedText;
import io.clusterrecovery.internal.shared.files.InputLimit;
import io.kubernetes.client.util.KubeConfig;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.ReaderException;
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
  static KubeConfig parse(byte[] content, String name) {
    requireShortLines(content, name);
    String text;
    try {
      text = EditedText.decodeYaml(content);
    } catch (IOException e) {
      throw noKubeconfig(name, FailureText.of(e));
    }
    try {
      requireFewValues(text, name);
      return load(text, name);
    } catch (RefusedException e) {
      throw e;
    } catch (MarkedYAMLException e) {
      throw noKubeconfig(name, KubeconfigFaults.explain(e));
    } catch (ReaderException e) {
      throw noKubeconfig(name, KubeconfigFaults.explain(e, text));
    } catch (YAMLException e) {
      throw noKubeconfig(name, "it is nested too deeply, or has too many aliases");
    } catch (RuntimeException e) {
      throw noKubeconfig(
          name,
          KubeconfigFaults.findWrongForm(yaml().compose(new StringReader(text)))
              .orElse("a value does not fit its tag or alias"));
    }
  }

  /** A part in the wrong form fails here, in a cast of this class or of the library. */
  private static KubeConfig load(String text, String name) {
    Map<String, Object> top = yaml().load(text);
    if (top == null) {
      throw noKubeconfig(name, "it is empty");
    }
    KubeConfig config =
        new KubeConfig(entries(top, "contexts"), entries(top, "clusters"), entries(top, "users"));
    config.setContext((String) top.get("current-context"));
    return config;
  }

  @SuppressWarnings("NonApiType") // the library takes this type
  private static ArrayList<Object> entries(Map<String, Object> top, String key) {
    ArrayList<Object> entries = new ArrayList<>();
    for (Object entry : (List<?>) Objects.requireNonNullElse(top.get(key), List.of())) {
      entries.add(new LinkedHashMap<>((Map<?, ?>) entry));
    }
    return entries;
  }

  /** The parser's own words quote the file, which holds secrets. */
  static RefusedException noKubeconfig(String name, String why) {
    return AccessSource.unreadable(
        "%s is not a kubeconfig: %s.".formatted(name, why),
        "Use another file, or correct this file.",
        null);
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

  private static void requireFewValues(String text, String name) {
    Iterator<?> events = yaml().parse(new StringReader(text)).iterator();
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
