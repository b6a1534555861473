package io.clusterrecovery.site.internal.nodes;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.net.Certificates;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import java.security.cert.CertificateException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The Node as which a host's kubelet logs in. The host tells this itself, because the SDK cannot
 * ask another cluster's API whether a Node is Ready, nor its own before a restore.
 *
 * @param runs whether the kubelet runs, and has a login
 * @param node empty if no certificate names it
 */
public record KubeletLogin(boolean runs, Optional<String> node) {
  private static final String SCRIPT = HostScripts.load(KubeletLogin.class, "kubelet-login.sh");

  /** See "Using Node Authorization" on kubernetes.io. */
  private static final Pattern USER = Pattern.compile("CN=system:node:([\\w.-]+)");

  public static KubeletLogin read(RemoteHost host) {
    HostAnswers seen = HostAnswers.ask(host, "reading the kubelet's login", HostScripts.sh(SCRIPT));
    return new KubeletLogin(
        seen.is("runs") && seen.is("login"), findNode(seen.text("certificate")));
  }

  /** {@return the refusal of a host that nothing will reset} So a doubt is only a note. */
  public static Optional<Refusal> check(Master master, RemoteHost host, List<String> ownNames) {
    String question = "whether %s works as another Node".formatted(master.name());
    Optional<KubeletLogin> login = Reading.of(() -> read(host)).orNote(question);
    if (login.filter(found -> found.runs && found.node.isEmpty()).isPresent()) {
      UnreadNotes.add(question, "No certificate of its kubelet names a Node.");
      return Optional.empty();
    }
    return login.flatMap(found -> found.refusal(master, ownNames));
  }

  /** {@return the refusal of a kubelet that runs, unless its Node has one of these names} */
  Optional<Refusal> refusal(Master master, List<String> ownNames) {
    if (!runs || isOneOf(ownNames)) {
      return Optional.empty();
    }
    return Optional.of(
        new Refusal(
            Code.MEMBER_ALREADY_THERE,
            node.map(name ->
                    "%s is in use: its kubelet runs as the Node %s.".formatted(master, name))
                .orElse(
                    "%s may be in use: its kubelet runs, and the SDK cannot tell as which Node."
                        .formatted(master)),
            "Check that this is the right host. If so, drain and delete that Node. Then run 'kubeadm reset' there; without kubeadm, stop the kubelet, and set the host up as a new master. Then plan again."));
  }

  boolean isOneOf(List<String> names) {
    return node.filter(name -> names.stream().anyMatch(name::equalsIgnoreCase)).isPresent();
  }

  private static Optional<String> findNode(String certificate) {
    try {
      String subject =
          Certificates.first(Base64.getDecoder().decode(certificate))
              .getSubjectX500Principal()
              .getName();
      return USER.matcher(subject).results().map(found -> found.group(1)).findFirst();
    } catch (CertificateException | IllegalArgumentException e) {
      // The callers say that the Node is unknown.
      return Optional.empty();
    }
  }
}
