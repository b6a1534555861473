package io.clusterrecovery;

import static java.util.Map.entry;

import io.clusterrecovery.internal.text.TlsWords;
import java.io.EOFException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Turns a failure into words for people: on one line, without names of Java's exceptions, and never
 * empty. The words end a sentence such as {@code "The file cannot be read: " + FailureText.of(e) +
 * "."}.
 *
 * <p>Public only for the SDK's own modules; callers do not need it.
 */
public final class FailureText {
  private static final int LONGEST = 500;
  private static final int DEEPEST = 20;
  private static final String UNKNOWN = "no reason was given";
  private static final String UNEXPECTED = "the program met a state that it does not expect";
  private static final String OWN_PACKAGE = FailureText.class.getPackageName() + ".";

  /** Such as {@code java.net.ConnectException: }, and what stands for one in gRPC's messages. */
  private static final Pattern EXCEPTION_NAME =
      Pattern.compile(
          "(?:\\b[a-z][\\w$]*\\.)+[A-Z][\\w$]*(?:Exception|Error)\\b:? ?|\\bio exception\\b");

  private static final Pattern UNPRINTABLE = Pattern.compile("[^\\p{L}\\p{M}\\p{N}\\p{P}\\p{S}]+");
  private static final Pattern LOOSE_END =
      Pattern.compile("^[:;,. ]*(?:[:;, ]|$)|(?:[:;, ]|(?<!\\.)\\.)+$");

  /** Java's own message is then the path alone. */
  private static final List<Map.Entry<Class<?>, String>> FILES =
      List.of(
          entry(NoSuchFileException.class, "no such file or folder"),
          entry(AccessDeniedException.class, "permission denied"),
          entry(FileAlreadyExistsException.class, "the file exists already"),
          entry(DirectoryNotEmptyException.class, "the folder is not empty"),
          entry(NotDirectoryException.class, "the path is not a folder"),
          entry(FileSystemLoopException.class, "symbolic links form a circle"));

  /** Java's own message is then empty, or says nothing to people. */
  private static final List<Map.Entry<Class<?>, String>> KINDS =
      List.of(
          entry(ClosedByInterruptException.class, "the program was interrupted"),
          entry(InterruptedException.class, "the program was interrupted"),
          entry(ClosedChannelException.class, "the connection was closed"),
          entry(CharacterCodingException.class, "the text is not in the expected encoding"),
          entry(NullPointerException.class, UNEXPECTED),
          entry(ClassCastException.class, UNEXPECTED),
          entry(IndexOutOfBoundsException.class, UNEXPECTED),
          entry(LinkageError.class, "a part of the program is missing or does not fit"),
          entry(OutOfMemoryError.class, "the program has too little memory"),
          entry(StackOverflowError.class, UNEXPECTED));

  /** The texts for exceptions without a message. */
  private static final List<Map.Entry<Class<?>, String>> SILENT =
      List.of(
          entry(EOFException.class, "the data ended too early"),
          entry(TimeoutException.class, "there was no answer in time"),
          entry(CancellationException.class, "the call was cancelled"),
          entry(UnsupportedOperationException.class, "this is not supported"));

  private FailureText() {}

  /**
   * {@return why something failed, with the reasons behind it, each once}
   *
   * @param failure null if nothing is known
   */
  public static String of(@Nullable Throwable failure) {
    return of(failure, null);
  }

  /**
   * {@return the same, for a message that names a file already} Only other files are named again.
   *
   * @param file as the message names it: a path or a text
   */
  public static String of(@Nullable Throwable failure, @Nullable Object file) {
    StringBuilder words = new StringBuilder();
    Throwable each = failure;
    for (int depth = 0; each != null && depth < DEEPEST; depth++) {
      String own = own(each, file);
      if (!own.isEmpty() && words.indexOf(own) < 0) {
        words.append(words.isEmpty() ? "" : ": ").append(own);
      }
      // This project's own exceptions have said all of what is behind them.
      each = each.getClass().getName().startsWith(OWN_PACKAGE) ? null : each.getCause();
    }
    if (words.isEmpty()) {
      return UNKNOWN;
    }
    String plain = TlsWords.translate(words.toString());
    return plain.length() <= LONGEST ? plain : plain.substring(0, LONGEST) + "…";
  }

  private static String own(Throwable failure, @Nullable Object file) {
    if (failure instanceof RecoveryException told) {
      return clean(told.found());
    }
    if (failure instanceof FileSystemException of) {
      return ofFile(of, file);
    }
    if (failure instanceof UnknownHostException && failure.getMessage() != null) {
      return "the name " + clean(failure.getMessage().replaceFirst(":.*", "")) + " is unknown";
    }
    String kind = first(KINDS, failure);
    if (!kind.isEmpty()) {
      return kind;
    }
    Throwable cause = failure.getCause();
    String said = failure.getMessage();
    if (said == null || (cause != null && said.equals(cause.toString()))) {
      said = "";
    }
    String words = clean(said);
    return words.isEmpty() || words.equals("null") ? first(SILENT, failure) : words;
  }

  private static String ofFile(FileSystemException failure, @Nullable Object named) {
    String why = first(FILES, failure);
    if (why.isEmpty()) {
      why = clean(failure.getReason() == null ? "" : failure.getReason());
    }
    if (why.isEmpty()) {
      why = "the file system refuses the call";
    }
    String file = failure.getFile();
    return file == null || file.equals(String.valueOf(named)) ? why : why + ": " + clean(file);
  }

  private static String first(List<Map.Entry<Class<?>, String>> words, Throwable failure) {
    return words.stream()
        .filter(each -> each.getKey().isInstance(failure))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse("");
  }

  private static String clean(String text) {
    String line = UNPRINTABLE.matcher(text).replaceAll(" ");
    return LOOSE_END.matcher(EXCEPTION_NAME.matcher(line).replaceAll("")).replaceAll("");
  }
}
