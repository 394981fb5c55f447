package hotline.node.service.common;

import hotline.api.view.SequencerState;
import hotline.api.view.Views;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;

/** Finds the reasons why this node's copy of the record may lack another party's flights. */
public final class RecordGaps {
  private RecordGaps() {}

  /** Returns the reasons why the record may lack flights, so that no flight can be called clear. */
  public static List<Sentence> blindSpotsOf(Views.Line line, ViewContext context) {
    List<Sentence> reasons = new ArrayList<>();
    if (isNotRecording(line)) {
      reasons.add(Sentence.of("notice.check.not-recording"));
    }
    List<String> unreachable = unreachableParties(line, context.parties());
    if (!unreachable.isEmpty()) {
      reasons.add(Sentence.of("notice.check.silent", unreachable));
    }
    context.config().urgentProfile().ifPresent(profile -> reasons.add(profile.sentence()));
    return reasons;
  }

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
