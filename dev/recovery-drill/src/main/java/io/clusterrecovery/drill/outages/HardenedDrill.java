package io.clusterrecovery.drill.outages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.drill.Check;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.testkit.LabHost;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recovers masters that accept only logins from a jump host, want a second factor and a password
 * for sudo, forbid forwarding, and allow two sessions. A program answers the questions of ssh, and
 * counts them.
 */
public final class HardenedDrill {
  private static final String HARDEN = HostScripts.text(HardenedDrill.class, "harden.sh");
  private static final String CONFIG = " --ssh-config ssh_config";

  /** Notes each question, and the socket of the ssh that asks it. */
  private static final String ASKPASS =
      """
      #!/bin/sh
      echo "$1" >> questions
      tr '\\0' '\\n' < /proc/$PPID/cmdline | sed -n 's/^-oControlPath=//p' >> sockets
      echo %s
      """;

  private final OutageLab lab;
  private final LabHost jump;
  private final String code = UUID.randomUUID().toString();
  private final String password = UUID.randomUUID().toString();
  private final List<Check> checks = new ArrayList<>();

  private HardenedDrill(OutageLab lab) {
    this.lab = lab;
    this.jump = lab.lab().createBare("jump");
  }

  /** {@return whether all checks have held} */
  public static boolean run(Outage.Kind kind, int objects, Path reports, PrintStream out) {
    return OutageLab.drill(kind, reports, out, lab -> new HardenedDrill(lab).run(objects));
  }

  private List<Check> run(int objects) throws IOException {
    WrittenObjects written = WrittenObjects.write(lab, objects);
    harden(jump);
    hardenMasters(lab.members().stream().map(lab.lab()::host).toList());
    answerQuestions();
    describe();
    type("recover backup take site.yaml");
    for (String name : List.of("master-1", "master-2")) {
      lab.lab().host(name).powerOff();
      lab.lab().host(name).wipe();
    }
    recover(List.of(lab.lab().create("master-3"), lab.lab().create("master-4")));
    checks.add(
        new Check(
            "ssh ended",
            !sockets().isEmpty() && leftovers(sockets()).isEmpty(),
            "no process or socket is left of %s connections".formatted(sockets().size())));
    List<String> masters = List.of("master-0", "master-3", "master-4");
    checks.addAll(written.check(masters));
    checks.add(Check.equal("secrets left here", List.of(), BackupSite.unencrypted(lab, password)));
    checks.addAll(lab.cutPower(masters));
    return checks;
  }

  /** Each obstacle must name its setting. */
  private void describe() throws IOException {
    requireAdvice("recover diagnose master-0", "--system-ssh");
    requireAdvice("recover diagnose master-0 --system-ssh", "RECOVER_SUDO_PASSWORD");
    lab.export("RECOVER_SUDO_PASSWORD", password);
    requireAdvice("recover diagnose master-0 --system-ssh", "--no-forwarding");
    type("recover init master-0 -o site.yaml --system-ssh --no-forwarding");
    BackupSite.append(
        lab,
        BackupSite.uid(lab),
        BackupSite.aws(lab.lab()) + "  zone: " + lab.lab().zoneId() + "\n");
  }

  private void recover(List<LabHost> added) throws IOException {
    hardenMasters(added);
    requireAdvice("recover diagnose site.yaml", "--own-data");
    String masters =
        added.stream()
            .map(host -> " --new " + host.name() + "=" + host.address())
            .collect(Collectors.joining());
    String resume =
        lab.killAt(
            "start etcd",
            "recover run site.yaml --own-data --lost master-1,master-2" + masters + CONFIG);
    checkTraces("the killed run");
    type(resume);
    type("recover backup verify site.yaml --age-key key.txt");
  }

  private void hardenMasters(List<LabHost> masters) throws IOException {
    masters.forEach(master ->
        harden(
            master, "DisableForwarding yes", "MaxSessions 2", "AllowUsers core@" + jump.address()));
    Files.writeString(
        lab.folder().resolve("ssh_config"),
        "BatchMode no\nHost master-*\n  ProxyJump jump\n"
            + Files.readString(lab.lab().sshConfig()));
  }

  private void harden(LabHost host, String... sshd) {
    host.write("/root/secrets", (code + "\n" + password + "\n").getBytes(UTF_8), "0600");
    host.run(HostScripts.sh(HARDEN, List.of(sshd)).arguments().toArray(String[]::new)).orThrow();
  }

  private void answerQuestions() throws IOException {
    Path program = Files.writeString(lab.folder().resolve("askpass"), ASKPASS.formatted(code));
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    Files.writeString(lab.folder().resolve("questions"), "");
    Files.writeString(lab.folder().resolve("sockets"), "");
    lab.export("SSH_ASKPASS", program.toString());
    lab.export("SSH_ASKPASS_REQUIRE", "force");
  }

  private void requireAdvice(String command, String setting) throws IOException {
    OutageLab.Typed typed = lab.type(command + CONFIG);
    checks.add(
        new Check(
            "advice",
            typed.status() != 0 && typed.screen().contains(setting),
            "the screen names " + setting));
    checkTraces(command);
  }

  private void type(String command) throws IOException {
    OutageLab.require(lab.type(command + CONFIG));
    checkTraces(command);
  }

  /** ssh puts the host before each question, so a repeated line is a second login. */
  private void checkTraces(String command) throws IOException {
    Path file = lab.folder().resolve("questions");
    List<String> questions = Files.readAllLines(file);
    Files.writeString(file, "");
    checks.add(
        new Check(
            "asked once",
            Set.copyOf(questions).size() == questions.size(),
            "%s questions, %s hosts: %s"
                .formatted(questions.size(), Set.copyOf(questions).size(), command)));
    List<String> sockets = sockets();
    lab.await(
        "the end of each ssh and socket of " + command,
        () -> {
          List<String> left = leftovers(sockets);
          if (!left.isEmpty()) {
            throw new IllegalStateException("left: " + left);
          }
        });
  }

  private List<String> sockets() throws IOException {
    return Files.readAllLines(lab.folder().resolve("sockets"));
  }

  /** Each ssh of the SDK names the socket of its host, or of the jump host. */
  private static List<String> leftovers(List<String> sockets) {
    return Stream.concat(
            sockets.stream().filter(socket -> Files.exists(Path.of(socket).resolveSibling("."))),
            ProcessHandle.allProcesses()
                .flatMap(process -> process.info().commandLine().stream())
                .filter(line -> sockets.stream().anyMatch(line::contains)))
        .toList();
  }
}
