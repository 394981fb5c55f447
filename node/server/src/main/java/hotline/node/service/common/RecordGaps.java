package hotline.node.service.common;

import hotline.api.view.SequencerState;
import hotline.api.view.Views;
import java.util.List;

/** Finds the reasons why this node's copy of the record may lack another party's flights. */
public final class RecordGaps {
  private RecordGaps() {}

  /** Returns whether this node is the host, and is not ordering statements. */
  public static boolean isNotRecording(Views.Line line) {
    SequencerState sequencer = line.record().sequencer();
    return sequencer == SequencerState.WAITING || sequencer == SequencerState.STOPPED;
  }

  /**
   * Returns the parties that this node currently cannot reach. The host's party is among them if
   * its sequencer cannot be reached.
   */
  public static List<String> unreachableParties(Views.Line line, List<String> parties) {
    boolean hostUnreachable = line.record().sequencer() == SequencerState.UNREACHED;
    return parties.stream()
        .filter(party ->
            (hostUnreachable && party.equals(line.host()))
                || line.troubles().stream()
                    .anyMatch(each -> each.code().equals("not-reachable-" + party)))
        .toList();
  }
}
