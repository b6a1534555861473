package io.clusterrecovery.cli;

import io.clusterrecovery.internal.shared.threads.Questions;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.ssh.SshHost;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.Optional;

/** The command's options for SSH, as settings of the prompt. This class is not API. */
public final class PromptAccess {
  private final SshOptions options = new SshOptions();

  /** Has no setting yet. */
  public PromptAccess() {}

  /** As {@code --system-ssh}. */
  public void useSystemSsh() {
    options.system = true;
  }

  /** As {@code --no-forwarding}. */
  public void avoidForwarding() {
    options.noForwarding = true;
  }

  /** As {@code --ask-sudo-password}. */
  public void askSudoPassword() throws InterruptedException {
    Questions.ask(() -> {
      options.askSudoPassword("askSudoPassword()");
      return true;
    });
  }

  /** {@return the cluster of a site file or a master} */
  public ClusterDescription open(String site) {
    return new SiteArgument(site, OptionValues.path(site)).read(options.reader(), Optional.empty());
  }

  /** {@return a host as the SSH configuration describes it} */
  public SshHost host(String name) {
    return options.host(name);
  }

  /** Shows what a long diagnosis or plan waits for, and returns the action that ends this. */
  @SuppressWarnings("SystemOut") // a prompt is read where it is printed
  public static Runnable showWaits() {
    return new WaitingLine(new PrintWriter(System.err, true, Charset.defaultCharset()), false)
        .showWhileWaiting();
  }
}
