package hotline.interop;

import hotline.record.statement.Statement;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The person or script that works the peer's own terminal during the test. */
interface PeerOperator extends AutoCloseable {
  /**
   * Performs an action at the peer, and returns whether the peer accepted it.
   *
   * @param command the action for a script, as spec/test-script.md defines it
   * @param instruction the same action for a person
   */
  boolean perform(String command, String instruction) throws IOException;

  /**
   * Returns whether the peer's screen agrees with a claim.
   *
   * @param claim the claim for a person
   * @param check the same claim for a script
   */
  boolean confirms(String claim, Predicate<PeerScreen> check) throws IOException;

  /**
   * Explains why the last action was refused or the last claim was false. The result is a sentence
   * with a leading space, or is empty if the operator is a person, who has seen the screen.
   */
  default String explainFailure() {
    return "";
  }

  /** Ends the peer without an orderly shutdown, and starts it again. */
  void restart() throws IOException;

  @Override
  void close();

  /**
   * What a scripted peer shows.
   *
   * @param list its response to the command {@code list}
   * @param alarms every line beginning with {@code ALARM} that it has printed
   * @param findings receives the result of each query as a sentence, so that the last one explains
   *     a failed check
   */
  record PeerScreen(List<String> list, List<String> alarms, Consumer<String> findings) {
    long countAlarms(Statement message) {
      String start = "ALARM " + message.id();
      long count = alarms.stream().filter(line -> line.startsWith(start)).count();
      findings.accept("The number of lines that begin with %s is %d.".formatted(start, count));
      return count;
    }

    boolean shows(Statement message, String words) {
      return hasLine(message.id() + " ", words);
    }

    boolean showsUnreachable() {
      return hasLine("LINK", "unreachable");
    }

    private boolean hasLine(String start, String words) {
      boolean isFound =
          list.stream().anyMatch(line -> line.startsWith(start) && line.contains(words));
      findings.accept(
          "The response to list has %s line that begins with %s and contains %s."
              .formatted(
                  isFound ? "a" : "no",
                  start.strip(),
                  PeerSession.quote(words, PeerSession.QUOTED_TEXT_LENGTH_MAX)));
      return isFound;
    }
  }
}
