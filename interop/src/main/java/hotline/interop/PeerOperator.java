package hotline.interop;

import hotline.record.statement.Statement;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/** The person or script that works the peer's own terminal during the test. */
interface PeerOperator extends AutoCloseable {
  /**
   * Performs an action at the peer, and returns whether the peer accepted it.
   *
   * @param command the action for a script, as docs/operations/test-peer.md defines it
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

  /** Ends the peer without an orderly shutdown, and starts it again. */
  void restart() throws IOException;

  @Override
  void close();

  /**
   * What a scripted peer shows.
   *
   * @param list its response to the command {@code list}
   * @param alarms every line beginning with {@code ALARM} that it has printed
   */
  record PeerScreen(List<String> list, List<String> alarms) {
    long countAlarms(Statement message) {
      return alarms.stream().filter(line -> line.startsWith("ALARM " + message.id())).count();
    }

    boolean shows(Statement message, String words) {
      return list.stream()
          .anyMatch(line -> line.startsWith(message.id() + " ") && line.contains(words));
    }

    boolean showsUnreachable() {
      return list.stream()
          .anyMatch(line -> line.startsWith("LINK") && line.contains("unreachable"));
    }
  }
}
