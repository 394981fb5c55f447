package hotline.line.arrangement;

import hotline.line.base.EntityId;
import hotline.line.body.MessageBody;
import hotline.line.body.Word;
import hotline.line.message.Arrangement;
import hotline.line.message.Delivery;
import hotline.line.message.LineMessage;
import hotline.line.message.MessageMeaning;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The proposals and endings among the recorded messages. A proposal is filed under the flights
 * together with the parties that it presents as their owners, so one that names another party's
 * flight as its own is never found.
 *
 * <p>This class is immutable.
 */
public final class ArrangementLog {

  /** A flight and its party. */
  public record OwnedFlight(String party, EntityId flight) {}

  /** A recorded proposal, which is addressed to {@code addressee}. */
  public record Proposal(LineMessage message, Arrangement arrangement, String addressee) {

    public long lapseTimeUs() {
      return arrangement.lapseTimeUs(message.saidUs());
    }

    /** Returns the addressee's recorded final answer. */
    public Optional<Delivery.Answered> answer() {
      return message.deliveryTo(addressee).filterByMode(message.mode()).finalAnswer();
    }

    /** Returns that answer if it is an AFFIRM. */
    public Optional<Delivery.Answered> affirm() {
      return answer().filter(each -> each.word() == Word.AFFIRM);
    }
  }

  /** A message of {@code party} that claims to end an arrangement. */
  public record Ending(
      StatementId proposal, String party, Mode mode, Arrangement.EndReason reason) {

    /** Returns the ending that a party's message claims, if any. */
    public static Optional<Ending> of(MessageBody.Message message, String party, Mode mode) {
      return MessageMeaning.aboutArrangement(message).orElse(null)
              instanceof MessageMeaning.ArrangementEnd end
          ? Optional.of(new Ending(end.proposal(), party, mode, end.reason()))
          : Optional.empty();
    }

    /** Returns whether this message does end a proposal. */
    public boolean ends(Proposal other) {
      return proposal.equals(other.message().id())
          && mode == other.message().mode()
          && (party.equals(other.message().party()) || party.equals(other.addressee()));
    }
  }

  private record Key(Mode mode, Set<OwnedFlight> flights) {}

  private final Map<Key, List<Proposal>> proposalsByPair = new HashMap<>();
  private final Map<StatementId, List<Ending>> endingsByProposal = new HashMap<>();

  public ArrangementLog(Stream<LineMessage> messages) {
    messages
        .filter(each -> MessageMeaning.aboutArrangement(each.body()).isPresent())
        .sorted(Comparator.comparingLong(LineMessage::index))
        .forEachOrdered(this::add);
  }

  private void add(LineMessage message) {
    switch (message.meaning()) {
      case MessageMeaning.ArrangementProposal(Arrangement arrangement, String party) ->
          proposalsByPair
              .computeIfAbsent(
                  new Key(
                      message.mode(),
                      Set.of(
                          new OwnedFlight(message.party(), arrangement.proposer().entity()),
                          new OwnedFlight(party, arrangement.addressee().entity()))),
                  _ -> new ArrayList<>())
              .add(new Proposal(message, arrangement, party));
      case MessageMeaning.ArrangementEnd(StatementId proposal, Arrangement.EndReason reason) ->
          endingsByProposal
              .computeIfAbsent(proposal, _ -> new ArrayList<>())
              .add(new Ending(proposal, message.party(), message.mode(), reason));
      default -> {}
    }
  }

  /** Returns the proposals of either party for two different flights, in record order. */
  public List<Proposal> proposalsFor(Mode mode, OwnedFlight one, OwnedFlight other) {
    return List.copyOf(proposalsByPair.getOrDefault(new Key(mode, Set.of(one, other)), List.of()));
  }

  /** Returns the first recorded message that has ended a proposal. */
  public Optional<Ending> endingOf(Proposal proposal) {
    return endingsByProposal.getOrDefault(proposal.message().id(), List.of()).stream()
        .filter(each -> each.ends(proposal))
        .findFirst();
  }
}
