package hotline.node.service.status;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.LineQueries;
import hotline.api.request.StatusRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessagingViews;
import hotline.api.view.OfferState;
import hotline.api.view.PartyState;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.line.body.ChannelState;
import hotline.line.body.Condition;
import hotline.line.body.Scope;
import hotline.line.body.StatusBody;
import hotline.line.rule.Refusals;
import hotline.line.status.ChannelStatus;
import hotline.line.status.Offer;
import hotline.node.base.Micros;
import hotline.node.message.StatementText;
import hotline.node.service.common.InputParser;
import hotline.node.service.common.SigningContext;
import hotline.node.service.common.StatementService;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the views of the parties' statuses and of offers to restore a suspended line, and executes
 * the requests about them.
 */
public final class StatusService implements LineQueries.OfferQueries {
  private static final long OFFER_LIFETIME_MAX_SECONDS = 30L * 24 * 3600;

  private final SigningContext context;

  public StatusService(SigningContext context) {
    this.context = context;
  }

  /**
   * Returns the status of each party. Parties that joined after the line was founded come last, so
   * that the founders retain their colours in the console.
   */
  public List<Views.PartyStatus> partyStatuses(
      Function<String, Optional<Instant>> lastContactByParty) {
    Instant now = context.view().instant();
    List<Views.PartyStatus> all = new ArrayList<>();
    List<String> founders = context.genesis().parties();
    List<String> parties =
        Stream.concat(
                founders.stream().filter(context.parties()::contains),
                context.parties().stream().filter(each -> !founders.contains(each)))
            .toList();
    for (String party : parties) {
      Optional<ChannelStatus> status =
          context.read(state ->
              state
                  .statuses()
                  .currentStatus(party, Micros.fromInstant(now))
                  .or(() -> state.statuses().latestStatus(party)));
      all.add(
          toView(party, status.orElse(null), lastContactByParty.apply(party).orElse(null), now));
    }
    return all;
  }

  private Views.PartyStatus toView(
      String party, @Nullable ChannelStatus status, @Nullable Instant lastContact, Instant now) {
    boolean own = party.equals(context.party());
    List<TermsViews.PartStatus> parts =
        zoneAndCategoryStatuses(party, status, Micros.fromInstant(now));
    Instant lineReopenedAt = lineReopenedAt(party, Micros.fromInstant(now));
    String telephone = context.keyring().telephone(party).orElse(null);
    Instant lastLineCheckAt =
        context
            .read(state -> state.messages().latestAnsweredLineCheck(party, context.config().mode()))
            .map(proof -> Micros.toInstant(proof.timeUs()))
            .orElse(null);
    if (status == null) {
      return new Views.PartyStatus(
          party,
          own,
          PartyState.UNKNOWN,
          null,
          null,
          null,
          "has said nothing",
          null,
          false,
          lastContact,
          parts,
          lineReopenedAt,
          telephone,
          lastLineCheckAt);
    }
    return new Views.PartyStatus(
        party,
        own,
        PartyState.valueOf(status.state().name()),
        Micros.toInstant(status.effectiveUs()),
        Micros.toInstant(status.saidUs()),
        ConditionText.toView(status.condition()),
        status.words(),
        status.statement().toString(),
        context.view().isConfirmed(status.index()),
        lastContact,
        parts,
        lineReopenedAt,
        telephone,
        lastLineCheckAt);
  }

  /**
   * Returns the time at which the party reopened the line after a suspension. Returns null unless
   * its latest status is the one that ended the suspension.
   */
  private @Nullable Instant lineReopenedAt(String party, long nowUs) {
    List<ChannelStatus> inEffect =
        context.read(state -> state.statuses().statusesInEffectNow(party, nowUs));
    if (inEffect.isEmpty() || inEffect.getLast().state() != ChannelState.IN_FORCE) {
      return null;
    }
    ChannelStatus latest = inEffect.getLast();
    boolean endsSuspension =
        context
            .read(state -> state.statuses().statusesInEffectAt(party, latest.effectiveUs() - 1))
            .stream()
            .filter(before -> before.state() == ChannelState.SUSPENDED)
            .anyMatch(before -> before.scope().isWholeLine() || !inEffect.contains(before));
    return endsSuspension ? Micros.toInstant(latest.effectiveUs()) : null;
  }

  /**
   * Returns the party's statuses that apply only to a zone or category, and that differ from its
   * status for the whole line.
   */
  private List<TermsViews.PartStatus> zoneAndCategoryStatuses(
      String party, @Nullable ChannelStatus wholeLineStatus, long nowUs) {
    return context.read(state -> state.statuses().statusesInEffectNow(party, nowUs)).stream()
        .filter(each -> !each.scope().isWholeLine())
        .filter(each -> wholeLineStatus == null || each.state() != wholeLineStatus.state())
        .map(each ->
            new TermsViews.PartStatus(
                ConditionText.toView(each.scope()), PartyState.valueOf(each.state().name())))
        .toList();
  }

  public Reply submit(StatusRequest request) {
    return switch (request) {
      case StatusRequest.State state -> submitStatus(state);
      case StatusRequest.Offer offer -> submitOffer(offer);
      case StatusRequest.Decide decision -> decideOnOffer(decision);
    };
  }

  private Reply submitStatus(StatusRequest.State request) {
    Instant now = context.clock().instant();
    ChannelState state = ChannelState.valueOf(request.state().name());
    if (context.terms().isEmpty()) {
      return StatementService.refused(Refusals.NO_TERMS);
    }
    if (request.after() != null && !isLatestOwnStatus(request.after(), Micros.fromInstant(now))) {
      return Reply.refused(RefusalCodes.VERSION_OUTDATED, Sentence.of("status.outdated"));
    }
    try {
      Optional<Long> enteredEffectiveUs =
          InputParser.nonBlankText(request.effective()).map(context.inputReader()::startUs);
      Optional<Condition> condition =
          ConditionText.parseCondition(request.condition(), context.terms());
      Scope scope = ConditionText.parseScope(request.scope(), context.terms());
      // By default, the status takes effect at the signing time. An earlier time would backdate it,
      // and contradict the status that this party had at that time.
      return context
          .statements()
          .submit(signedUs ->
              new StatusBody.State(
                  state, enteredEffectiveUs.orElse(signedUs), condition, request.words(), scope));
    } catch (IllegalArgumentException e) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.from(e));
    }
  }

  /**
   * Returns whether the status with the given statement ID is this party's newest, among those that
   * are in effect or announced for the future.
   */
  private boolean isLatestOwnStatus(String statusStatementId, long nowUs) {
    List<ChannelStatus> own =
        context.read(state ->
            Stream.concat(
                    state.statuses().statusesInEffectNow(context.party(), nowUs).stream(),
                    state.statuses().statusesDeclaredBy(context.party()).stream()
                        .filter(each -> each.effectiveUs() > nowUs))
                .toList());
    long seenUs =
        own.stream()
            .filter(each -> each.statement().toString().equals(statusStatementId))
            .mapToLong(ChannelStatus::saidUs)
            .max()
            .orElse(Long.MIN_VALUE);
    return own.stream().allMatch(each -> each.saidUs() <= seenUs);
  }

  private Reply submitOffer(StatusRequest.Offer request) {
    if (context.terms().isEmpty()) {
      return StatementService.refused(Refusals.NO_TERMS);
    }
    if (request.lapsesInSeconds() < 1 || request.lapsesInSeconds() > OFFER_LIFETIME_MAX_SECONDS) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.of("reply.offer-lapse"));
    }
    Optional<StatementId> counteredOfferId =
        InputParser.nonBlankText(request.counters()).flatMap(StatementText::parseId);
    if (counteredOfferId.isEmpty() && InputParser.nonBlankText(request.counters()).isPresent()) {
      return StatementService.refused(Refusals.OFFER_UNKNOWN);
    }
    try {
      Instant lapsesAt = context.clock().instant().plusSeconds(request.lapsesInSeconds());
      return context
          .statements()
          .submit(
              new StatusBody.Offer(
                  ConditionText.parseCondition(request.condition(), context.terms()),
                  request.words(),
                  Micros.fromInstant(lapsesAt),
                  counteredOfferId,
                  ConditionText.parseScope(request.scope(), context.terms())));
    } catch (IllegalArgumentException e) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.from(e));
    }
  }

  private Reply decideOnOffer(StatusRequest.Decide request) {
    Optional<StatementId> id = StatementText.parseId(request.offer());
    if (id.isEmpty()) {
      return StatementService.refused(Refusals.OFFER_UNKNOWN);
    }
    StatusBody body =
        switch (request.verb()) {
          case ACCEPT -> new StatusBody.Accept(id.get());
          case REFUSE ->
              new StatusBody.Refuse(id.get(), Objects.requireNonNullElse(request.reason(), ""));
          case WITHDRAW -> new StatusBody.Withdraw(id.get());
        };
    return context.statements().submit(body);
  }

  @Override
  public List<Views.Offer> offers() {
    long nowUs = Micros.fromInstant(context.view().instant());
    List<Offer> offers =
        new ArrayList<>(context.read(state -> List.copyOf(state.statuses().offers())));
    Collections.reverse(offers);
    return offers.stream().map(offer -> toView(offer, nowUs)).toList();
  }

  private Views.Offer toView(Offer offer, long nowUs) {
    List<MessagingViews.PartyAnswer> answers = new ArrayList<>();
    offer
        .acceptances()
        .forEach(each ->
            answers.add(
                new MessagingViews.PartyAnswer(
                    each.party(), AnswerWord.ACCEPT, null, Micros.toInstant(each.timeUs()))));
    Offer.End end = offer.end();
    if (end != null && end.ending() == Offer.Ending.REFUSED) {
      answers.add(
          new MessagingViews.PartyAnswer(
              end.by(), AnswerWord.REFUSE, end.reason(), Micros.toInstant(end.timeUs())));
    }
    OfferState state =
        offer.hasLapsedUnanswered(nowUs)
            ? OfferState.LAPSED
            : end == null ? OfferState.OPEN : OfferState.valueOf(end.ending().name());
    StatementId counteredOfferId = offer.counters();
    return new Views.Offer(
        offer.id().toString(),
        offer.party(),
        offer.party().equals(context.party()),
        ConditionText.toView(offer.condition()),
        offer.words(),
        Micros.toInstant(offer.saidUs()),
        Micros.toInstant(offer.lapsesUs()),
        state,
        answers,
        ConditionText.toView(offer.scope()),
        counteredOfferId == null ? null : counteredOfferId.toString());
  }
}
