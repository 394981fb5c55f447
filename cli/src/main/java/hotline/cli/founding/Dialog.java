package hotline.cli.founding;

import hotline.cli.print.Output;
import hotline.node.keys.LineFolder;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Asks the user questions. Prompts go to standard error, so that standard output can be JSON. */
final class Dialog {
  private static final int ANSWER_BYTES_MAX = 1_024;
  private static final int ATTEMPTS_MAX = 5;

  private final InputStream in;
  private final PrintWriter writer;
  private final Output output;
  private final @Nullable Terminal terminal;

  /** A terminal, which can read an answer without displaying it. */
  interface Terminal {
    /** Returns the answer, or null at the end of the input. */
    char @Nullable [] readSecret(String question);
  }

  /**
   * Converts an answer, or throws {@link IllegalArgumentException} with the reason why it is
   * invalid.
   */
  interface AnswerParser<T> {
    T parse(String answer) throws IOException;
  }

  /** Creates a dialog that uses this process's terminal, if it has one, for passwords. */
  Dialog(InputStream in, PrintWriter writer) {
    this(in, writer, findTerminal());
  }

  Dialog(InputStream in, PrintWriter writer, @Nullable Terminal terminal) {
    this.terminal = terminal;
    this.in = in;
    this.writer = writer;
    this.output = new Output(writer, false);
  }

  private static @Nullable Terminal findTerminal() {
    return Output.isOnTerminal() ? Objects.requireNonNull(System.console())::readPassword : null;
  }

  /** Returns whether a person answers the questions, rather than a script. */
  boolean isOnTerminal() {
    return terminal != null;
  }

  Output output() {
    return output;
  }

  /**
   * Asks a question, and repeats it after an invalid answer, up to a limit. An empty answer means
   * {@code defaultAnswer}.
   */
  <T> T ask(String question, String defaultAnswer, AnswerParser<T> check) throws IOException {
    for (int tries = 0; tries < ATTEMPTS_MAX; tries++) {
      writer.print(question + (defaultAnswer.isEmpty() ? " " : " [" + defaultAnswer + "] "));
      writer.flush();
      String answer = readLine().strip();
      try {
        return check.parse(answer.isEmpty() ? defaultAnswer : answer);
      } catch (IllegalArgumentException e) {
        output.printLine("  " + e.getMessage());
      }
    }
    throw new IOException("Too many invalid answers. Nothing was changed.");
  }

  /**
   * Asks a question that may be left unanswered. The end of the input also counts as no answer, so
   * a script that supplies only the required answers keeps working.
   */
  <T> Optional<T> askOptional(String question, AnswerParser<T> check) throws IOException {
    try {
      return ask(
          question,
          "",
          answer -> answer.isEmpty() ? Optional.<T>empty() : Optional.of(check.parse(answer)));
    } catch (EOFException e) {
      return Optional.empty();
    }
  }

  /**
   * Asks for a new password and for its confirmation, and returns the result of {@code check} for
   * it. If {@code check} rejects the password or the confirmation differs, prints the reason and
   * starts again, for at most {@link #ATTEMPTS_MAX} attempts in all.
   *
   * @throws IOException if every attempt fails, the input ends, or there is no terminal from which
   *     a password can be read without displaying it
   */
  <T> T askForNewPassword(AnswerParser<T> check) throws IOException {
    for (int tries = 0; tries < ATTEMPTS_MAX; tries++) {
      try {
        String password = readSecret("Password: ");
        T result = check.parse(password);
        if (password.equals(readSecret("Password again: "))) {
          return result;
        }
        output.printLine("  The two passwords differ.");
      } catch (IllegalArgumentException e) {
        output.printLine("  " + e.getMessage());
      }
    }
    throw new IOException("Too many invalid answers. Nothing was changed.");
  }

  private String readSecret(String question) throws EOFException {
    char[] answer = terminal == null ? null : terminal.readSecret(question);
    if (answer == null) {
      throw new EOFException("No password was received. Nothing was changed.");
    }
    return new String(answer);
  }

  private String readLine() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0 && line.size() > 0) {
        break;
      }
      if (next < 0 || line.size() >= ANSWER_BYTES_MAX) {
        writer.println();
        String message =
            "No answer was received. Nothing was changed. In scripts, use flags: see hotline setup"
                + " --help.";
        throw next < 0 ? new EOFException(message) : new IOException(message);
      }
      line.write(next);
    }
    return line.toString(StandardCharsets.UTF_8);
  }

  /**
   * Checks that a file's fingerprint phrase matches the one that its sender reads aloud, and throws
   * an exception if it does not.
   *
   * @param givenPhrases the phrases from the command line; if there are none, the user is asked
   * @param sender the party that reads the phrase aloud
   */
  void confirmFingerprint(byte[] file, List<String> givenPhrases, String sender)
      throws IOException {
    String phrase = LineFolder.fingerprint(file);
    boolean matches;
    if (givenPhrases.isEmpty()) {
      output.printLine(
          "Call "
              + sender
              + " and speak to someone whose voice you know. The phrase of this file is:");
      printPhrase(output, phrase);
      matches = ask("Did you hear the same 16 groups? (yes or no)", "", Dialog::isYes);
    } else {
      matches =
          givenPhrases.stream()
              .map(Dialog::normalisePhrase)
              .anyMatch(normalisePhrase(phrase)::equals);
    }
    if (!matches) {
      throw new IOException(
          "The phrase differs, so this is not the file that was sent. Nothing was changed. Tell "
              + sender
              + ", and get the file again in person.");
    }
  }

  /** Prints a phrase with four groups per line, so that it is easy to read aloud. */
  static void printPhrase(Output output, String phrase) {
    List<String> groups = List.of(phrase.split(" ", -1));
    for (int i = 0; i < groups.size(); i += 4) {
      output.printLine("    " + String.join(" ", groups.subList(i, i + 4)));
    }
  }

  private static String normalisePhrase(String phrase) {
    return phrase.replaceAll("[\\s-]", "").toLowerCase(Locale.ROOT);
  }

  private static boolean isYes(String answer) {
    if (!answer.equalsIgnoreCase("yes") && !answer.equalsIgnoreCase("no")) {
      throw new IllegalArgumentException("Type yes or no.");
    }
    return answer.equalsIgnoreCase("yes");
  }
}
