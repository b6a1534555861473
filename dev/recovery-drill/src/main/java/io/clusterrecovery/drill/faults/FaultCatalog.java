package io.clusterrecovery.drill.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.drill.faults.SingleFault.Change;
import io.clusterrecovery.drill.faults.SingleFault.Kind;
import io.clusterrecovery.testkit.internal.lab.CertificateAuthority;
import io.clusterrecovery.testkit.internal.lab.KeyAndCertificate;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Derives all single faults of a master from its settings. */
final class FaultCatalog {
  private static final Pattern ADDRESS =
      Pattern.compile("(?<=https?://)[\\w.-]+|^\\d+(?:\\.\\d+){3}$");
  private static final Pattern PORT = Pattern.compile("(?<=:)\\d{4,5}(?=,|$)");
  private static final int PORT_SHIFT = 20;

  /** Linux hands out ports from here on, so they differ at each start; see ip(7). */
  private static final int FIRST_EPHEMERAL_PORT = 32768;

  static final String MISSING =
      "missing|absent|not[- ]found|not loaded|not there|not exist|no (such|manifest|unit)|is gone";
  private static final String INVALID =
      "empty|invalid|not valid|pars(e|ing)|no (valid )?(pod|YAML)|not (a pod|YAML)|bad[- ](unit|setting)";

  private final Installation installed;
  private final String wrongAddress;
  private final CertificateAuthority foreign = CertificateAuthority.create("another-ca");
  private final KeyAndCertificate stranger = foreign.issue("another-host", List.of(), List.of());
  private final List<SingleFault> faults = new ArrayList<>();

  private FaultCatalog(Installation installed, String wrongAddress) {
    this.installed = installed;
    this.wrongAddress = wrongAddress;
  }

  /**
   * {@return the faults, sorted by id}
   *
   * @param listeners the output of {@code ss -Hltnp}
   * @param wrongAddress an address of the lab's network that no host has
   */
  static List<SingleFault> derive(
      List<Installation> master, String listeners, String wrongAddress) {
    Map<String, SingleFault> all = new TreeMap<>();
    for (Installation installed : master) {
      FaultCatalog catalog = new FaultCatalog(installed, wrongAddress);
      installed.files().forEach(catalog::breakFile);
      installed.settings().forEach(catalog::breakSetting);
      listeners.lines().forEach(catalog::blockPort);
      catalog.faults.forEach(fault -> all.merge(fault.id(), fault, SingleFault::sharedWith));
    }
    return List.copyOf(all.values());
  }

  private void breakFile(String path, String text) {
    if (!path.equals(installed.definition())) {
      add(Kind.FILE_REMOVED, path, Change.remove(path), word(path));
      add(Kind.FILE_EMPTIED, path, Change.write(path, ""), word(path));
      if (text.contains("BEGIN CERTIFICATE")) {
        swapCertificate(path, text);
      }
    } else if (installed.isPod()) {
      breakManifest(path, text);
    } else {
      breakUnit(path, text);
    }
  }

  /** A certificate alone does not fit its key; with its key, the other side rejects it. */
  private void swapCertificate(String path, String text) {
    boolean authority = path.endsWith("ca.crt");
    String certificate = authority ? foreign.certificate() : stranger.certificate();
    Change swap =
        Change.write(path, certificate + (text.contains("PRIVATE KEY") ? stranger.key() : ""));
    add(Kind.CERTIFICATE_SWAPPED, path, swap, word(path));
    String key = path.replaceFirst("\\.\\w+$", ".key");
    if (!authority && installed.files().containsKey(key)) {
      faults.add(
          new SingleFault(
              Kind.CERTIFICATE_SWAPPED,
              path + "+key",
              List.of(installed.component()),
              List.of(swap, Change.write(key, stranger.key())),
              List.of(word(path))));
    }
  }

  private void breakManifest(String path, String text) {
    String name = installed.component().program() + ".yaml";
    add(Kind.MANIFEST_UNUSABLE, name + ":removed", Change.remove(path), "manifest", MISSING);
    add(Kind.MANIFEST_UNUSABLE, name + ":emptied", Change.write(path, ""), word(name), INVALID);
    add(
        Kind.MANIFEST_UNUSABLE,
        name + ":tab",
        Change.write(path, text.replace("\n  containers:", "\n\tcontainers:")),
        word(name),
        INVALID + "|\\btab\\b");
  }

  private void breakUnit(String path, String text) {
    String name = installed.component().program() + ".service";
    String unit = "\\bunit\\b|" + word(name);
    add(Kind.UNIT_UNUSABLE, name + ":removed", Change.remove(path), unit, MISSING);
    add(Kind.UNIT_UNUSABLE, name + ":masked", Change.mask(name), "masked");
    add(
        Kind.UNIT_UNUSABLE,
        name + ":section",
        Change.write(path, text.replace("[Service]", "[Servce]")),
        unit,
        INVALID + "|Servce|no ExecStart");
  }

  private void breakSetting(Setting setting) {
    String name = setting.name();
    String value = setting.value();
    if (setting.isFlag()) {
      String unknown = name + (name.startsWith("--") ? "x" : "X");
      add(
          Kind.FLAG_UNKNOWN,
          setting.toString(),
          Change.write(setting.file(), setting.withName(unknown)),
          word(unknown.replaceFirst("^--", "")));
    }
    if (setting.isFlag() || !setting.file().equals(installed.definition())) {
      breakAddress(setting);
    }
    switch (name) {
      case "image", "sandbox_image" -> changeTag(setting);
      case "ExecStart" -> set(Kind.UNIT_UNUSABLE, setting, value + "-new", value + "-new");
      case "staticPodPath" -> set(Kind.MANIFEST_UNUSABLE, setting, value + ".d", value + ".d");
      case "certificate-authority-data" ->
          set(Kind.CERTIFICATE_SWAPPED, setting, base64(foreign.certificate()), setting.file());
      case "client-certificate-data" ->
          set(Kind.CERTIFICATE_SWAPPED, setting, base64(stranger.certificate()), setting.file());
      case "mountPath" -> moveMount(setting);
      default -> {}
    }
  }

  private void changeTag(Setting image) {
    String absent = image.value() + "9";
    add(
        Kind.IMAGE_UNUSABLE,
        image.toString(),
        Change.write(image.file(), image.withValue(absent)),
        word(absent),
        MISSING + "|pull|failed to get|not have");
  }

  private void breakAddress(Setting setting) {
    String value = setting.value();
    if (value.startsWith("unix://")) {
      set(Kind.ADDRESS_WRONG, setting, value + "et", value.substring("unix://".length()) + "et");
    } else if (ADDRESS.matcher(value).find()) {
      set(
          Kind.ADDRESS_WRONG,
          setting,
          ADDRESS.matcher(value).replaceAll(wrongAddress),
          wrongAddress);
    }
    Matcher port =
        (setting.name().matches(".*(-p|P)ort") ? Pattern.compile("^[1-9]\\d*$") : PORT)
            .matcher(value);
    if (port.find()) {
      String wrong = String.valueOf(Integer.parseInt(port.group()) + PORT_SHIFT);
      set(Kind.PORT_WRONG, setting, port.replaceAll(wrong), wrong);
    }
  }

  /** The named files stay on the host, and the pod no longer sees them. */
  private void moveMount(Setting mount) {
    String path = mount.value();
    if (installed.files().keySet().stream().anyMatch(file -> Path.of(file).startsWith(path))) {
      add(
          Kind.MANIFEST_UNUSABLE,
          mount + ":" + path,
          Change.write(mount.file(), mount.withValue("/mnt/moved")),
          word(path),
          "mount|in the pod");
    }
  }

  private void blockPort(String listener) {
    Matcher port =
        Pattern.compile(":(\\d+) .*\"" + installed.component().processName() + "\"")
            .matcher(listener);
    if (port.find() && Integer.parseInt(port.group(1)) < FIRST_EPHEMERAL_PORT) {
      add(
          Kind.PORT_BLOCKED,
          port.group(1),
          Change.block(port.group(1)),
          word(port.group(1)),
          "firewall|block|drop|filter");
    }
  }

  private void set(Kind kind, Setting setting, String value, String clue) {
    add(
        kind,
        setting.toString(),
        Change.write(setting.file(), setting.withValue(value)),
        word(clue));
  }

  private void add(Kind kind, String subject, Change change, String... clues) {
    faults.add(
        new SingleFault(
            kind, subject, List.of(installed.component()), List.of(change), List.of(clues)));
  }

  static String word(String text) {
    return "(?<!\\w)" + Pattern.quote(text) + "(?!\\w)";
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }
}
