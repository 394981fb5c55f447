package hotline.node.message;

import hotline.api.view.AnswerWord;
import hotline.api.view.MessagingViews;
import hotline.line.body.MessageBody;
import hotline.line.message.Addressees;
import hotline.line.message.Delivery;
import hotline.line.message.LineMessage;
import hotline.node.base.Micros;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.Header;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A message and the progress of its delivery. This node may know the message from the record, from
 * direct delivery between nodes, or from both.
 *
 * @param addressed the parties to which the message is addressed
 * @param steps each addressee's receipts and answers, from whichever route delivered them first
 * @param index the message's index in the record, or null if it is not recorded yet
 */
public record MessageStatus(
    StatementId id,
    String party,
    MessageBody.Message body,
    Lane lane,
    Mode mode,
    long signedAtUs,
    List<String> addressed,
    List<PartyProgress> steps,
    @Nullable Long index) {

  /**
   * The receipts and answers that one addressee has sent for a message. A time is null if the
   * addressee has not sent that receipt.
   */
  public record PartyProgress(
      String party,
      @Nullable Long deliveredUs,
      @Nullable Long displayedUs,
      @Nullable Long acceptedUs,
      @Nullable String acceptedBy,
      List<AnswerDetails> answers) {

    static PartyProgress fromDelivery(Delivery delivery) {
      return new PartyProgress(
          delivery.party(),
          stepTimeUs(delivery.delivered()),
          stepTimeUs(delivery.displayed()),
          stepTimeUs(delivery.accepted()),
          officerOfStep(delivery.accepted()),
          delivery.answers().stream()
              .map(each ->
                  new AnswerDetails(
                      each.statement(),
                      each.timeUs(),
                      AnswerWord.valueOf(each.word().name()),
                      each.text()))
              .toList());
    }

    private static @Nullable Long stepTimeUs(Delivery.@Nullable Step step) {
      return step == null ? null : step.timeUs();
    }

    private static @Nullable String officerOfStep(Delivery.@Nullable Step step) {
      return step == null ? null : formatOfficer(step.officer(), step.post());
    }

    private static @Nullable String formatOfficer(@Nullable String officer, @Nullable String post) {
      return officer == null ? post : post == null ? officer : officer + " (" + post + ")";
    }

    /**
     * Returns a copy of this progress that includes the given receipt or answer. A receipt is
     * ignored if the party has already sent one of the same type.
     */
    PartyProgress withReply(Statement statement, MessageBody.Reply reply) {
      long timeUs = statement.header().timeUs();
      return switch (reply) {
        case MessageBody.Delivered _ ->
            deliveredUs != null
                ? this
                : new PartyProgress(party, timeUs, displayedUs, acceptedUs, acceptedBy, answers);
        case MessageBody.Displayed _ ->
            displayedUs != null
                ? this
                : new PartyProgress(party, deliveredUs, timeUs, acceptedUs, acceptedBy, answers);
        case MessageBody.Accepted(StatementId _, String post, String officer) ->
            acceptedUs != null
                ? this
                : new PartyProgress(
                    party, deliveredUs, displayedUs, timeUs, formatOfficer(officer, post), answers);
        case MessageBody.Answer answer -> withAnswer(statement, answer);
      };
    }

    private PartyProgress withAnswer(Statement statement, MessageBody.Answer answer) {
      boolean known = answers.stream().anyMatch(each -> each.statement().equals(statement.id()));
      if (known || answers.size() >= Delivery.ANSWERS_PER_PARTY_MAX) {
        return this;
      }
      List<AnswerDetails> updated = new ArrayList<>(answers);
      updated.add(
          new AnswerDetails(
              statement.id(),
              statement.header().timeUs(),
              AnswerWord.valueOf(answer.word().name()),
              answer.text().orElse(null)));
      updated.sort(Comparator.comparingLong(AnswerDetails::timeUs));
      return new PartyProgress(party, deliveredUs, displayedUs, acceptedUs, acceptedBy, updated);
    }

    /**
     * Returns whether the party has acknowledged or answered the message. An answer implies
     * acknowledgement.
     */
    public boolean isAcknowledged() {
      return acceptedUs != null || finalAnswer().isPresent();
    }

    @Nullable Long finalAnswerTimeUs() {
      return finalAnswer().map(AnswerDetails::timeUs).orElse(null);
    }

    /**
     * Returns the time at which the party acknowledged the message or, failing that, answered it.
     * Returns null if it has done neither.
     */
    @Nullable Long acknowledgedOrAnsweredAtUs() {
      return acceptedUs != null ? acceptedUs : finalAnswerTimeUs();
    }

    /**
     * Returns how far the message has progressed at this party: 0 if it is not delivered, 1 if
     * delivered, 2 if displayed, 3 if acknowledged, and 4 if answered.
     */
    public int furthestStepNumber() {
      if (isAcknowledged()) {
        return finalAnswer().isPresent() ? 4 : 3;
      }
      return displayedUs != null ? 2 : deliveredUs != null ? 1 : 0;
    }

    /** Returns the first answer other than "stand by", if there is one. */
    public Optional<AnswerDetails> finalAnswer() {
      return answers.stream().filter(each -> each.word() != AnswerWord.STANDBY).findFirst();
    }
  }

  /** One answer to a message. */
  public record AnswerDetails(
      StatementId statement, long timeUs, AnswerWord word, @Nullable String text) {}

  /**
   * Returns the status of a recorded message, including any replies that have arrived in the urgent
   * lane but are not recorded yet.
   */
  static MessageStatus ofRecorded(
      LineMessage message, List<UrgentLane.ReceivedReply> urgentReplies) {
    return new MessageStatus(
            message.id(),
            message.party(),
            message.body(),
            message.lane(),
            message.mode(),
            message.saidUs(),
            message.addressed().stream().map(each -> each.party()).distinct().toList(),
            message.deliveries().stream()
                .map(each -> PartyProgress.fromDelivery(each.filterByMode(message.mode())))
                .toList(),
            message.index())
        .withReplies(urgentReplies);
  }

  /** Returns the status of a message that is not recorded yet. */
  static MessageStatus ofUnrecorded(
      Statement statement,
      MessageBody.Message body,
      Addressees addressees,
      List<UrgentLane.ReceivedReply> urgentReplies) {
    Header header = statement.header();
    String from = header.chain().party();
    return new MessageStatus(
            statement.id(),
            from,
            body,
            header.chain().lane(),
            header.mode(),
            header.timeUs(),
            addressees.parties(),
            List.of(),
            null)
        .withReplies(urgentReplies);
  }

  /**
   * Returns a copy of this status with the given parties added as addressees, and with the replies
   * that they sent in the urgent lane.
   */
  MessageStatus withAddedAddressees(
      List<String> parties, List<UrgentLane.ReceivedReply> urgentReplies) {
    List<String> all =
        Stream.concat(addressed.stream(), parties.stream()).distinct().sorted().toList();
    return new MessageStatus(id, party, body, lane, mode, signedAtUs, all, steps, index)
        .withReplies(urgentReplies);
  }

  /**
   * Returns a copy of this status that includes the given replies. A reply is ignored if its mode
   * (live, exercise or test) differs from the message's, so that an exercise cannot end a live
   * alarm.
   */
  MessageStatus withReplies(List<UrgentLane.ReceivedReply> urgentReplies) {
    TreeMap<String, PartyProgress> all = new TreeMap<>();
    for (String each : addressed) {
      all.put(each, new PartyProgress(each, null, null, null, null, List.of()));
    }
    steps.forEach(each -> all.put(each.party(), each));
    for (UrgentLane.ReceivedReply each : urgentReplies) {
      Header header = each.statement().header();
      if (header.mode() == mode) {
        all.computeIfPresent(
            header.chain().party(), (_, known) -> known.withReply(each.statement(), each.reply()));
      }
    }
    return new MessageStatus(
        id, party, body, lane, mode, signedAtUs, addressed, List.copyOf(all.values()), index);
  }

  /**
   * Returns the addressees that are furthest behind in the sequence delivered, displayed,
   * acknowledged. Parties that have answered the message are never included.
   */
  List<String> addresseesWithLeastProgress() {
    int minProgress = steps.stream().mapToInt(PartyProgress::furthestStepNumber).min().orElse(0);
    return steps.stream()
        .filter(each -> each.finalAnswer().isEmpty() && each.furthestStepNumber() == minProgress)
        .map(PartyProgress::party)
        .toList();
  }

  List<MessagingViews.PartyAnswer> answerViews() {
    List<MessagingViews.PartyAnswer> all = new ArrayList<>();
    for (PartyProgress each : steps) {
      for (AnswerDetails answer : each.answers()) {
        all.add(
            new MessagingViews.PartyAnswer(
                each.party(), answer.word(), answer.text(), Micros.toInstant(answer.timeUs())));
      }
    }
    all.sort(Comparator.comparing(MessagingViews.PartyAnswer::said));
    return all;
  }

  /** Returns a party's receipts and answers, or empty if the message is not addressed to it. */
  public Optional<PartyProgress> progressOf(String addressee) {
    return steps.stream().filter(each -> each.party().equals(addressee)).findFirst();
  }
}
