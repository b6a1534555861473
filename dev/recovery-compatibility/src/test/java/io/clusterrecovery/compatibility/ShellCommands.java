package io.clusterrecovery.compatibility;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the names of the commands in a shell script. It knows as much of the shell's grammar as the
 * SDK's scripts use; a command whose name is in a variable has no name.
 */
final class ShellCommands {
  private static final Set<String> BEFORE_A_COMMAND =
      Set.of("if", "then", "elif", "else", "while", "until", "do", "!", "{");
  private static final Set<String> RUN_ANOTHER =
      Set.of("exec", "timeout", "xargs", "env", "setsid", "unshare", "command");
  private static final Set<String> BUILT_IN =
      Set.of(
          "break",
          "cd",
          "command",
          "continue",
          "done",
          "echo",
          "esac",
          "eval",
          "exec",
          "exit",
          "export",
          "false",
          "fi",
          "for",
          "kill",
          "local",
          "printf",
          "pwd",
          "read",
          "return",
          "set",
          "shift",
          "test",
          "trap",
          "true",
          "umask",
          "unset",
          "wait");
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_-]*");
  private static final Pattern REDIRECTION = Pattern.compile("\\d*(<<-?|>>|[<>]&|<>|[<>]) *");

  /** The names that are run, and those that are defined as functions. */
  final Set<String> run = new TreeSet<>();

  final Set<String> functions = new TreeSet<>();

  private final String text;
  private int at;

  private ShellCommands(String text) {
    this.text = text.replace("\\\n", " ");
  }

  static ShellCommands in(String script) {
    ShellCommands found = new ShellCommands(script);
    while (found.at < found.text.length()) {
      found.readList();
    }

    return found;
  }

  private enum Next {
    COMMAND,
    WRAPPED_COMMAND,
    ARGUMENT,
    CASE_WORD,
    PATTERN
  }

  /** Reads up to a closing parenthesis that belongs to the caller. */
  private void readList() {
    Next next = Next.COMMAND;
    String hereEnd = "";
    while (at < text.length()) {
      char c = text.charAt(at);
      Matcher redirection = REDIRECTION.matcher(text).region(at, text.length());
      if (c == '#') {
        skipTo("\n");
      } else if (c == '\n' && !hereEnd.isEmpty()) {
        skipTo("\n" + hereEnd + "\n");
        at += hereEnd.length() + 1;
        hereEnd = "";
      } else if (redirection.lookingAt()) {
        at = redirection.end();
        String target = readWord();
        hereEnd = redirection.group(1).startsWith("<<") ? target.replace("'", "") : hereEnd;
      } else if (text.startsWith(";;", at)) {
        at += 2;
        next = Next.PATTERN;
      } else if (" \t\n;&|()".indexOf(c) < 0) {
        next = after(readWord(), next);
      } else {
        at++;
        if (next == Next.PATTERN) {
          next = c == ')' ? Next.COMMAND : next;
        } else if (c == ')') {
          return;
        } else if (c == '(') {
          readList();
          next = Next.COMMAND;
        } else if (c != ' ' && c != '\t') {
          next = Next.COMMAND;
        }
      }
    }
  }

  private Next after(String word, Next next) {
    return switch (next) {
      case ARGUMENT -> word.equals("-exec") ? Next.WRAPPED_COMMAND : next;
      case CASE_WORD -> word.equals("in") ? Next.PATTERN : next;
      case PATTERN -> word.equals("esac") ? Next.ARGUMENT : next;
      case WRAPPED_COMMAND -> word.matches("-.*|\\d+\\w?") ? next : afterCommand(word, Set.of());
      case COMMAND -> afterCommand(word, BUILT_IN);
    };
  }

  /** Where another program runs the command, even {@code echo} is a program. */
  private Next afterCommand(String word, Set<String> builtIn) {
    if (BEFORE_A_COMMAND.contains(word) || word.matches("(?s)\\w+=.*")) {
      return Next.COMMAND;
    }
    if (text.startsWith("()", at)) {
      functions.add(word);
    } else if (word.equals("case")) {
      return Next.CASE_WORD;
    } else if (NAME.matcher(word).matches() && !builtIn.contains(word)) {
      run.add(word);
    }
    return RUN_ANOTHER.contains(word) ? Next.WRAPPED_COMMAND : Next.ARGUMENT;
  }

  private String readWord() {
    int begin = at;
    boolean quoted = false;
    int braces = 0;
    while (at < text.length()
        && (quoted || braces > 0 || " \t\n;&|()<>".indexOf(text.charAt(at)) < 0)) {
      char c = text.charAt(at++);
      if (c == '\\') {
        at++;
      } else if (c == '"') {
        quoted = !quoted;
      } else if (c == '\'' && !quoted) {
        skipTo("'");
        at++;
      } else if (c == '$' && text.startsWith("((", at)) {
        skipArithmetic();
      } else if (c == '$' && text.startsWith("(", at)) {
        at++;
        readList();
      } else if (c == '$' && text.startsWith("{", at)) {
        braces++;
      } else if (c == '}' && braces > 0) {
        braces--;
      }
    }
    at = Math.min(at, text.length());
    return text.substring(begin, at);
  }

  private void skipArithmetic() {
    int depth = 0;
    do {
      depth += text.charAt(at) == '(' ? 1 : text.charAt(at) == ')' ? -1 : 0;
      at++;
    } while (depth > 0 && at < text.length());
  }

  private void skipTo(String end) {
    int found = text.indexOf(end, at);
    at = found < 0 ? text.length() : found;
  }
}
