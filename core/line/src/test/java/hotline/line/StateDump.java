package hotline.line;

import hotline.line.body.ThirdPartyBody;
import hotline.line.casefile.breach.Breach;
import hotline.line.message.LineMessage;
import hotline.line.notice.Notice;
import hotline.line.status.ChannelStatus;
import hotline.line.status.Contradiction;
import hotline.line.status.Offer;
import hotline.line.watch.Watch;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.stream.Stream;

/**
 * Renders the observable content of a line's state as text, so that tests can compare two states.
 */
public final class StateDump {
  private StateDump() {}

  public static String render(LineState state) {
    return state.appliedEntryCount() + "\n" + state.heads().toCbor() + "\n" + render(state.rules());
  }

  static String render(Rules rules) {
    List<String> parties = rules.terms.parties();
    return String.join(
        "\n",
        "mode " + rules.terms.mode(),
        "in force " + rules.terms.termsInForce().map(now -> now.hash() + " " + now.index()),
        "proposals "
            + rules.terms.proposals().stream()
                .map(each ->
                    each.hash()
                        + " "
                        + each.party()
                        + " "
                        + each.signedBy()
                        + each.lapsesUs()
                        + each.agreedIndex())
                .toList(),
        "ended " + rules.terms.endedProposals().stream().map(each -> each.end().encoded()).toList(),
        "keys "
            + parties.stream()
                .map(
                    party -> rules.keys.nodeEnrolments(party) + " " + rules.keys.revocations(party))
                .toList(),
        "statuses "
            + parties.stream()
                .flatMap(party -> rules.statuses.statusesDeclaredBy(party).stream())
                .map(ChannelStatus::encoded)
                .toList(),
        "contradictions "
            + parties.stream()
                .flatMap(party -> rules.statuses.contradictoryStatusesOf(party).stream())
                .map(Contradiction::encoded)
                .toList(),
        "offers " + rules.statuses.offers().stream().map(Offer::encoded).toList(),
        "notices " + rules.notices.liveNotices().stream().map(Notice::encoded).toList(),
        "over "
            + parties.stream().map(party -> rules.notices.recentlyEndedBy(party, 1000)).toList(),
        "messages " + rules.messages.retainedMessages().stream().map(LineMessage::encoded).toList(),
        "proven " + parties.stream().map(rules.messages::latestAnsweredLineCheck).toList(),
        "watches " + rules.watches.allWatches().stream().map(Watch::encoded).toList(),
        "breaches " + rules.breaches.allClaims().stream().map(Breach::encoded).toList(),
        "incidents "
            + rules.incidents.allIncidents().stream()
                .map(each -> renderIncident(rules, each.id()))
                .toList(),
        "loose "
            + parties.stream()
                .map(party -> rules.incidents.unattachedExhibits(party, 1000))
                .toList(),
        "cases "
            + rules.cases.allCases().stream().map(each -> rules.cases.caseFile(each.id())).toList(),
        "hand-offs " + rules.cases.unassignedHandOffs(),
        "reaches " + rules.thirdParties.reachabilityReports(),
        "relays "
            + Stream.concat(
                    rules.messages.retainedMessages().stream()
                        .map(each -> new ThirdPartyBody.What.Message(each.id())),
                    rules.notices.liveNotices().stream()
                        .map(each -> new ThirdPartyBody.What.Declared(each.versionRef())))
                .map(rules.thirdParties::relaysOf)
                .toList());
  }

  private static String renderIncident(Rules rules, StatementId id) {
    return rules.incidents.incidentFile(id).orElseThrow().toString();
  }
}
