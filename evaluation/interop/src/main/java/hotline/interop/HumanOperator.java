package hotline.interop;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.function.Predicate;

/** Asks the user, who relays each step to whoever sits at the peer's terminal. */
final class HumanOperator implements PeerOperator {
  private final BufferedReader in;
  private final PrintWriter out;

  HumanOperator(BufferedReader in, PrintWriter out) {
    this.in = in;
    this.out = out;
  }

  @Override
  public boolean perform(String command, String instruction) throws IOException {
    return ask("At the peer: " + instruction, "Did the program do it?");
  }

  @Override
  public boolean confirms(String claim, Predicate<PeerScreen> check) throws IOException {
    return ask("Look at the peer: " + claim, "Is that so?");
  }

  @Override
  public void restart() throws IOException {
    DutyFailure.require(
        perform("", "End the program without an orderly shutdown, and start it again."),
        "The peer did not start again.");
  }

  private boolean ask(String text, String question) throws IOException {
    out.println("    " + text);
    while (true) {
      out.print("    " + question + " [y/n] ");
      out.flush();
      String answer = in.readLine();
      if (answer == null) {
        throw new IOException("The input has ended. To test without a person, give --script.");
      }
      String word = answer.strip().toLowerCase(Locale.ROOT);
      if (word.matches("y|yes|n|no")) {
        return word.startsWith("y");
      }
    }
  }

  @Override
  public void close() {}
}
