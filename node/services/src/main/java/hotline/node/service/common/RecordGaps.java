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
  public static List<Sentence> blindSpotsOf(
      SequencerState sequencer, List<Views.Trouble> warnings, ViewContext context) {
    List<Sentence> reasons = new ArrayList<>();
    if (sequencer == SequencerState.WAITING || sequencer == SequencerState.STOPPED) {
      reasons.add(Sentence.of("notice.check.not-recording"));
    }
    List<String> unreachable =
        context.parties().stream()
            .filter(party ->
                (sequencer == SequencerState.UNREACHED && party.equals(context.keyring().host()))
                    || warnings.stream().anyMatch(it -> it.code().equals("not-reachable-" + party)))
            .toList();
    if (!unreachable.isEmpty()) {
      reasons.add(Sentence.of("notice.check.silent", unreachable));
    }
    context.config().urgentProfile().ifPresent(profile -> reasons.add(profile.sentence()));
    return reasons;
  }
}
