package hotline.alarms;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.traffic.BackstopFinding;
import hotline.text.Sentence;
import java.util.List;

/** Creates the items of the backstop. It is a rule of its own, so no other rule can delay it. */
final class BackstopItems {
  private BackstopItems() {}

  static List<TodoItem> of(RuleContext context) {
    return context.api().traffic().backstopFindings().stream().map(BackstopItems::toItem).toList();
  }

  private static TodoItem toItem(BackstopFinding finding) {
    var own = new TitleNames.Identifier(finding.ownName());
    var name = new TitleNames.Identifier(TitleNames.flightCode(finding.trafficName()));
    String party = finding.reportedBy();
    Object traffic =
        party == null ? name : Sentence.of("positions.aircraft", name, TitleNames.party(party));
    boolean isPast = finding.collision() == null;
    return TodoItem.of(
            isPast ? ItemKind.PAST_BACKSTOP : ItemKind.BACKSTOP,
            finding.key(),
            finding,
            isPast
                ? Sentence.of("todo.traffic.past", own, traffic)
                : Sentence.of("backstop.title", own, traffic))
        .withParty(party)
        .withRaised(finding.raised())
        .withTime(finding.collision());
  }
}
