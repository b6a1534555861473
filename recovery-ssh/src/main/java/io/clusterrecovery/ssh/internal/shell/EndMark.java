package io.clusterrecovery.ssh.internal.shell;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the mark with which a shell ends a command's output, also if it arrives in pieces. Not
 * thread-safe.
 */
public final class EndMark {
  private final Pattern mark;
  private String held = "";
  private int status = -1;

  /** The name has only letters, digits and hyphens. */
  public EndMark(String name) {
    this.mark = Pattern.compile("%" + name + ":(\\d{1,3});");
  }

  /** {@return the shell command that prints the mark, with the exit status in the variable s} */
  public static String command(String name) {
    return "printf %s \"%" + name + ":$s;\"";
  }

  /**
   * {@return the text without the mark} Holds back an end that may be the first part of the mark.
   */
  @SuppressWarnings("JdkObsolete") // hitEnd is meant for streams such as this
  public String filter(String more) {
    held += more;
    Matcher end = mark.matcher(held);
    if (end.find()) {
      status = Integer.parseInt(end.group(1));
      held = end.replaceFirst("");
    }
    int last = Math.max(0, held.lastIndexOf('%'));
    Matcher part = mark.matcher(held.substring(last));
    String plain = status < 0 && !part.matches() && part.hitEnd() ? held.substring(0, last) : held;
    held = held.substring(plain.length());
    return plain;
  }

  /** {@return the exit status in the mark, or -1 before it} */
  public int status() {
    return status;
  }
}
