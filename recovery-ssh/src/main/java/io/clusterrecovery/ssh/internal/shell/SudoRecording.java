package io.clusterrecovery.ssh.internal.shell;

import io.clusterrecovery.ssh.internal.Warnings;

/**
 * Notices that sudo records input or output. To record a stream, sudo puts a pipe of its own before
 * the command: {@code interpose_pipes} in its exec_nopty.c. With a terminal it may do so anyway;
 * SSH commands have none.
 */
final class SudoRecording {
  private static final String MARK = "@cluster-recovery-recorded@";

  /** For the shell that sudo starts. */
  static final String PROBE =
      "p=/proc/$PPID; read -r _ n _ _ _ _ t _ <$p/stat; [ \"$n$t\" != '(sudo)0' ] || [ ! -e $p/fd/1 ] ||"
          + " { [ $p/fd/0 -ef /proc/$$/fd/0 ] && [ $p/fd/1 -ef /proc/$$/fd/1 ]; } || printf %s "
          + MARK
          + "\n";

  private SudoRecording() {}

  /** {@return whether the output before a command has the probe's mark} If so, it warns. */
  static boolean warnIfSeen(String preamble, String host, String login) {
    boolean seen = preamble.contains(MARK);
    if (seen) {
      Warnings.logOnce(
          ("%s: sudo records input or output. etcd's data, and keys for this host,\n"
                  + "     pass through that record. To keep them out, add this line to sudoers:\n       Defaults:%s !log_input, !log_output")
              .formatted(host, inSudoers(login)));
    }
    return seen;
  }

  /** {@return a user's name as sudoers(5) wants it} */
  static String inSudoers(String login) {
    return login.replaceAll("[^\\w.@-]", "\\\\$0");
  }
}
