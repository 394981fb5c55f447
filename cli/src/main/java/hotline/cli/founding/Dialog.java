package hotline.cli.founding;

import hotline.cli.print.Output;
import hotline.node.keys.LineFolder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** Asks a person. Questions go to standard error, so that standard output can be JSON. */
final class Dialog {
  private static final int ANSWER_BYTES_MAX = 1_024;
  private static final int TRIES = 5;

  private final InputStream in;
  private final PrintWriter writer;
  private final Output output;

  /** Takes an answer, or throws {@link IllegalArgumentException} with the reason. */
  interface Check<T> {
    T take(String answer) throws IOException;
  }

  Dialog(InputStream in, PrintWriter writer) {
    this.in = in;
    this.writer = writer;
    this.output = new Output(writer, false);
  }

  Output output() {
    return output;
  }

  /** Asks again after a wrong answer. An empty answer means {@code usual}. */
  <T> T ask(String question, String usual, Check<T> check) throws IOException {
    for (int tries = 0; tries < TRIES; tries++) {
      writer.print(question + (usual.isEmpty() ? " " : " [" + usual + "] "));
      writer.flush();
      String answer = readLine().strip();
      try {
        return check.take(answer.isEmpty() ? usual : answer);
      } catch (IllegalArgumentException wrong) {
        output.line("  " + wrong.getMessage());
      }
    }
    throw new IOException("No answer could be used. Nothing was changed.");
  }

  private String readLine() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0 && line.size() > 0) {
        break;
      }
      if (next < 0 || line.size() >= ANSWER_BYTES_MAX) {
        writer.println();
        throw new IOException(
            "No answer came. Nothing was changed. Scripts give flags: see hotline setup --help.");
      }
      line.write(next);
    }
    return line.toString(StandardCharsets.UTF_8);
  }

  /**
   * Returns only if the phrase of a file is confirmed.
   *
   * @param given phrases from the command line; without any, the person is asked
   * @param sender who reads the phrase aloud
   */
  void confirm(byte[] file, List<String> given, String sender) throws IOException {
    String phrase = LineFolder.fingerprint(file);
    boolean same;
    if (given.isEmpty()) {
      output.line("Call " + sender + ", by a voice that you know. The phrase of this file is:");
      print(output, phrase);
      same = ask("Did you hear the same 16 groups? (yes or no)", "", Dialog::isYes);
    } else {
      same = given.stream().map(Dialog::digits).anyMatch(digits(phrase)::equals);
    }
    if (!same) {
      throw new IOException(
          "The phrase differs, so this is not the file that was sent. Nothing was changed. Tell "
              + sender
              + ", and get the file again in person.");
    }
  }

  /** Four groups a line, to be read aloud line by line. */
  static void print(Output output, String phrase) {
    List<String> groups = List.of(phrase.split(" ", -1));
    for (int i = 0; i < groups.size(); i += 4) {
      output.line("    " + String.join(" ", groups.subList(i, i + 4)));
    }
  }

  private static String digits(String phrase) {
    return phrase.replaceAll("[\\s-]", "").toLowerCase(Locale.ROOT);
  }

  private static boolean isYes(String answer) {
    if (!answer.equalsIgnoreCase("yes") && !answer.equalsIgnoreCase("no")) {
      throw new IllegalArgumentException("Type yes or no.");
    }
    return answer.equalsIgnoreCase("yes");
  }
}
