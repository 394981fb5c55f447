package hotline.line.status;

import hotline.line.agreement.Agreement;
import hotline.line.base.Correction;
import hotline.line.base.UtcText;
import hotline.line.body.Activity;
import hotline.line.body.ChannelState;
import hotline.line.body.Scope;
import hotline.line.body.StatusBody;
import hotline.line.rule.Effect;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Refusals;
import hotline.line.rule.Ruling;
import hotline.line.rule.SignedTimes;
import hotline.line.status.StatusEffect.Contradicted;
import hotline.line.status.StatusEffect.Decided;
import hotline.line.status.StatusEffect.OfferChanged;
import hotline.line.status.StatusEffect.OfferDecided;
import hotline.line.status.StatusEffect.StatusChanged;
import hotline.line.terms.Terms;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The rules for the parties' statuses (open or suspended), and the resulting state.
 *
 * <p>A party sets its own status for the whole line or a part of it. {@link StatusHistory}
 * determines which status applies, and {@link OfferRules} handles offers to restore a suspended
 * line. A party's later status overrides its earlier acceptance of an offer.
 *
 * <p>This class is not thread-safe.
 */
public final class StatusRules implements Statuses {
  /**
   * The maximum number of contradictions that are retained per party. A contradiction is a pair of
   * that party's statuses that disagree about the same period.
   */
  static final int CONTRADICTIONS_PER_PARTY_MAX = 32;

  /**
   * The maximum number of scopes (combinations of zone and category) for which a party's latest
   * status change is remembered. Beyond this limit, all of the party's changes are treated as one
   * change to the whole line.
   */
  private static final int TRACKED_SCOPES_PER_PARTY_MAX = 64;

  private final Map<String, StatusHistory> statusHistoriesByParty = new TreeMap<>();
  private final Map<String, Deque<Contradiction>> contradictionsByParty = new TreeMap<>();
  private final OfferRules offerRules;

  /** The index of the entry with the most recent status change, by party and scope. */
  private final Map<String, Map<Scope, Long>> lastChangeIndexByPartyAndScope = new TreeMap<>();

  private final Agreement agreement;
  private final SignedTimes signedTimes;

  public StatusRules(Agreement agreement, SignedTimes signedTimes) {
    this.agreement = agreement;
    this.signedTimes = signedTimes;
    this.offerRules = new OfferRules(signedTimes);
  }

  /** Decides whether to accept a statement, without changing any state. */
  public Ruling decide(OrderedStatement ordered, StatusBody body, Terms terms) {
    return switch (body) {
      case StatusBody.State state -> decideStatus(ordered, state, terms);
      case StatusBody.Offer offer -> offerRules.decideOffer(ordered, offer, terms);
      case StatusBody.Accept accept ->
          offerRules.decideAcceptance(
              ordered, accept.offer(), terms, status -> historyWithStatusAdded(status).isPresent());
      case StatusBody.Refuse refuse -> offerRules.decideRefusal(ordered, refuse, terms);
      case StatusBody.Withdraw withdraw -> offerRules.decideWithdrawal(ordered, withdraw.offer());
    };
  }

  private Ruling decideStatus(OrderedStatement ordered, StatusBody.State body, Terms terms) {
    Optional<Ruling.Refused> unknownNameRefusal =
        body.state() == ChannelState.IN_FORCE
            ? Scopes.checkZoneAndCategoryDefined(body.condition(), terms)
            : Optional.empty();
    unknownNameRefusal =
        unknownNameRefusal.or(() -> Scopes.checkZoneAndCategoryDefined(body.scope(), terms));
    if (unknownNameRefusal.isPresent()) {
      return unknownNameRefusal.get();
    }
    ChannelStatus status =
        new ChannelStatus(
            ordered.party(),
            body.scope(),
            body.state(),
            body.effectiveUs(),
            Math.max(body.effectiveUs(), ordered.signedAtUs()),
            ordered.signedAtUs(),
            body.condition().orElse(null),
            body.words(),
            ordered.id(),
            ordered.index(),
            List.of());
    StatusHistory history = historyOf(ordered.party());
    if (historyWithStatusAdded(status).isEmpty()) {
      return Refusals.STATUSES_FULL.refuse(Sentence.of("refused.your-party"));
    }
    List<Contradiction> contradicted =
        history.findContradictions(
            status,
            earlier -> doesSuspensionApplyOnceRecorded() && hasBegunByOwnPartysClock(earlier),
            (one, other) -> Scopes.mayOverlap(one, other, terms));
    ChannelStatus declared =
        status.withContradictedStatements(
            contradicted.stream().map(each -> each.earlier().statement()).toList());
    List<Effect> effects =
        new ArrayList<>(offerRules.effectsOfNewStatus(ordered, body.scope(), terms));
    effects.add(new StatusChanged(declared));
    for (Contradiction each : contradicted) {
      effects.add(
          new Contradicted(
              new Contradiction(each.earlier(), declared, each.fromUs(), each.toUs())));
    }
    if (!ordered.rules().has(Correction.STALE)) {
      effects.add(new Decided(ordered.party(), ordered.index(), Scope.WHOLE_LINE));
    } else if (!history.isUnchangedBy(
        status, (one, other) -> Scopes.mayOverlap(one, other, terms))) {
      effects.add(new Decided(ordered.party(), ordered.index(), body.scope()));
    }
    return new Ruling.Granted(effects);
  }

  /** Returns the effects that end every open offer when new terms come into force. */
  public List<Effect> effectsOfNewTerms(OrderedStatement ordered) {
    return offerRules.effectsOfNewTerms(ordered);
  }

  private Optional<StatusHistory> historyWithStatusAdded(ChannelStatus status) {
    return historyOf(status.party()).withStatus(status, agreement.rules());
  }

  /**
   * Returns whether the rules in force include {@link Correction#SUSPENSION_FROM_ENTRY}, which
   * prevents a signer from avoiding a suspension by signing with an earlier time.
   */
  private boolean doesSuspensionApplyOnceRecorded() {
    return agreement.rules().has(Correction.SUSPENSION_FROM_ENTRY);
  }

  /**
   * Returns whether a status has begun, judging by the timestamps on its own party's statements.
   * This is always true unless the status was announced for a future time.
   */
  private boolean hasBegunByOwnPartysClock(ChannelStatus status) {
    return !status.isAnnouncedInAdvance()
        || signedTimes.maxSignedUsSince(status.party(), status.index()) >= status.effectiveUs();
  }

  /**
   * Returns whether a status applies to a statement that {@code signer} signed at the given time.
   * From rules version 2, a suspension that another party announced applies as soon as the signer's
   * clock reaches its start. The signer's clock can never end another party's suspension.
   */
  private boolean isInEffect(ChannelStatus status, String signer, long timeUs) {
    boolean isDue = status.effectiveUs() <= timeUs;
    return doesSuspensionApplyOnceRecorded()
        ? hasBegunByOwnPartysClock(status)
            || (isDue
                && (status.state() == ChannelState.SUSPENDED || status.party().equals(signer)))
        : isDue;
  }

  /**
   * Returns a refusal if the flights that a statement concerns lie entirely within a suspended part
   * of the line. The suspension must have been declared by the signer's own party, or by every
   * other party.
   *
   * @param activity the flights that the statement concerns; if empty, only statuses for the whole
   *     line apply
   */
  public Optional<Ruling.Refused> checkNotSuspended(
      OrderedStatement ordered, List<Activity> activity, Terms terms) {
    List<ChannelStatus> blocking =
        blockingSuspensions(ordered.party(), ordered.signedAtUs(), activity, terms);
    if (blocking.isEmpty()) {
      return Optional.empty();
    }
    ChannelStatus first = blocking.getFirst();
    return Optional.of(
        Refusals.SUSPENDED.refuse(
            first.party().equals(ordered.party())
                ? Sentence.of(
                    "refused.suspended-own",
                    UtcText.toInstant(first.effectiveUs()),
                    first.scope().describe())
                : Sentence.of(
                    "refused.suspended-others",
                    blocking.stream()
                        .map(each ->
                            Sentence.of(
                                "refused.party-for-scope", each.party(), each.scope().describe()))
                        .toList())));
  }

  @Override
  public List<ChannelStatus> blockingSuspensions(
      String signer, long timeUs, List<Activity> flights, Terms terms) {
    return selectBlocking(
        signer,
        terms,
        party ->
            findStatusThatAppliesToSigner(party, signer, timeUs, flights, terms)
                .filter(StatusRules::isSuspension));
  }

  @Override
  public BlockedFlights blockedFlights(String signer, long timeUs, Terms terms) {
    Function<String, Stream<ChannelStatus>> inEffect =
        party ->
            historyOf(party)
                .statusesInEffect(status -> isInEffect(status, signer, timeUs))
                .stream();
    if (selectBlocking(
            signer,
            terms,
            party -> inEffect.apply(party).filter(StatusRules::isSuspension).findAny())
        .isEmpty()) {
      return BlockedFlights.NONE;
    }
    List<ChannelStatus> withoutException =
        selectBlocking(
            signer,
            terms,
            party ->
                inEffect
                    .apply(party)
                    .filter(status -> status.scope().isWholeLine())
                    .findAny()
                    .filter(_ -> inEffect.apply(party).allMatch(StatusRules::isSuspension)));
    return withoutException.isEmpty() ? BlockedFlights.SOME : BlockedFlights.ALL;
  }

  /**
   * Returns the signer's own suspension, or else those of the other parties if each of them has
   * one.
   */
  private static List<ChannelStatus> selectBlocking(
      String signer, Terms terms, Function<String, Optional<ChannelStatus>> suspensionOf) {
    Optional<ChannelStatus> own = suspensionOf.apply(signer);
    if (own.isPresent()) {
      return List.of(own.get());
    }
    List<ChannelStatus> others = new ArrayList<>();
    for (String party : terms.partyNames()) {
      if (!party.equals(signer)) {
        Optional<ChannelStatus> suspension = suspensionOf.apply(party);
        if (suspension.isEmpty()) {
          return List.of();
        }
        others.add(suspension.get());
      }
    }
    return others;
  }

  private static boolean isSuspension(ChannelStatus status) {
    return status.state() == ChannelState.SUSPENDED;
  }

  /** Applies the test of {@link #checkNotSuspended}. */
  @Override
  public OptionalLong blockedSinceIndex(String signer, long timeUs, Activity flight, Terms terms) {
    long own = Long.MAX_VALUE;
    long lastOfOthers = -1;
    for (String party : terms.partyNames()) {
      long index =
          findStatusThatAppliesToSigner(party, signer, timeUs, List.of(flight), terms)
              .filter(status -> status.state() == ChannelState.SUSPENDED)
              .map(ChannelStatus::index)
              .orElse(Long.MAX_VALUE);
      if (party.equals(signer)) {
        own = index;
      } else {
        lastOfOthers = Math.max(lastOfOthers, index);
      }
    }
    long since = Math.min(own, lastOfOthers);
    return since == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(since);
  }

  private Optional<ChannelStatus> findStatusThatAppliesToSigner(
      String party, String signer, long timeUs, List<Activity> activity, Terms terms) {
    return historyOf(party)
        .lastMatchingStatus(status ->
            isInEffect(status, signer, timeUs)
                && Scopes.containsFlights(status.scope(), activity, terms));
  }

  /** Updates the statuses and offers according to the given effect. */
  public void applyEffect(StatusEffect effect) {
    switch (effect) {
      case StatusChanged(ChannelStatus status) ->
          statusHistoriesByParty.put(status.party(), historyWithStatusAdded(status).orElseThrow());
      case Contradicted(Contradiction contradiction) -> {
        Deque<Contradiction> partyContradictions =
            contradictionsByParty.computeIfAbsent(contradiction.party(), _ -> new ArrayDeque<>());
        partyContradictions.add(contradiction);
        if (partyContradictions.size() > CONTRADICTIONS_PER_PARTY_MAX) {
          partyContradictions.remove();
        }
      }
      case OfferChanged(Offer offer) -> offerRules.storeOffer(offer);
      case OfferDecided(Offer offer) -> offerRules.storeOffer(offer);
      case Decided(String signer, long index, Scope scope) ->
          recordStatusChange(signer, index, scope);
    }
  }

  private void recordStatusChange(String signer, long index, Scope scope) {
    Map<Scope, Long> lastChangeIndexByScope =
        lastChangeIndexByPartyAndScope.computeIfAbsent(signer, _ -> new LinkedHashMap<>());
    Scope trackedScope =
        lastChangeIndexByScope.size() < TRACKED_SCOPES_PER_PARTY_MAX ? scope : Scope.WHOLE_LINE;
    lastChangeIndexByScope.keySet().removeIf(trackedScope::includes);
    lastChangeIndexByScope.put(trackedScope, index);
  }

  private StatusHistory historyOf(String party) {
    return statusHistoriesByParty.getOrDefault(party, StatusHistory.EMPTY);
  }

  @Override
  public Optional<ChannelStatus> latestStatus(String party) {
    return historyOf(party).statusAt(Long.MAX_VALUE, Scope::isWholeLine);
  }

  @Override
  public Optional<ChannelStatus> statusAt(String party, long timeUs) {
    return historyOf(party).statusAt(timeUs, Scope::isWholeLine);
  }

  @Override
  public Optional<ChannelStatus> statusAt(
      String party, long timeUs, List<Activity> activity, Terms terms) {
    return historyOf(party)
        .statusAt(timeUs, scope -> Scopes.containsFlights(scope, activity, terms));
  }

  @Override
  public Optional<ChannelStatus> currentStatus(
      String party, long nowUs, List<Activity> activity, Terms terms) {
    return findStatusThatAppliesToSigner(party, "", nowUs, activity, terms);
  }

  @Override
  public Optional<ChannelStatus> currentStatus(String party, long nowUs) {
    return historyOf(party)
        .lastMatchingStatus(
            status -> isInEffect(status, "", nowUs) && status.scope().isWholeLine());
  }

  @Override
  public List<ChannelStatus> statusesInEffectNow(String party, long nowUs) {
    return historyOf(party).statusesInEffect(status -> isInEffect(status, "", nowUs));
  }

  @Override
  public boolean hasAnnouncedStatusAwaitingOwnStatement(String party, long timeUs) {
    return doesSuspensionApplyOnceRecorded()
        && statusesDeclaredBy(party).stream()
            .anyMatch(
                status -> status.effectiveUs() <= timeUs && !hasBegunByOwnPartysClock(status));
  }

  @Override
  public List<ChannelStatus> statusesInEffectAt(String party, long timeUs) {
    return historyOf(party).statusesInEffect(timeUs);
  }

  @Override
  public List<ChannelStatus> statusesDeclaredBy(String party) {
    return historyOf(party).said();
  }

  @Override
  public boolean isSuspended(String party, long timeUs) {
    return statusAt(party, timeUs)
        .filter(status -> status.state() == ChannelState.SUSPENDED)
        .isPresent();
  }

  @Override
  public List<Contradiction> contradictoryStatusesOf(String party) {
    Deque<Contradiction> partyContradictions = contradictionsByParty.get(party);
    return partyContradictions == null ? List.of() : List.copyOf(partyContradictions);
  }

  @Override
  public Optional<Offer> offer(StatementId id) {
    return offerRules.findOffer(id);
  }

  @Override
  public List<Offer> offers() {
    return offerRules.retainedOffers();
  }

  @Override
  public List<String> partiesRequiredToAccept(Offer offer, Terms terms) {
    return OfferRules.requiredParties(offer, terms);
  }

  @Override
  public Optional<StatusChange> findStatusChangeSince(
      long fromIndex, String excludedParty, Activity activity, Terms terms) {
    return lastChangeIndexByPartyAndScope.entrySet().stream()
        .filter(party -> !party.getKey().equals(excludedParty))
        .flatMap(party ->
            party.getValue().entrySet().stream()
                .filter(each -> each.getValue() >= fromIndex)
                .filter(each -> Scopes.containsFlights(each.getKey(), List.of(activity), terms))
                .map(each -> new StatusChange(party.getKey(), each.getValue())))
        .findFirst();
  }
}
