package hotline.line.status;

import hotline.line.base.Correction;
import hotline.line.base.UtcText;
import hotline.line.body.ChannelState;
import hotline.line.body.Scope;
import hotline.line.body.StatusBody;
import hotline.line.rule.Effect;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Refusals;
import hotline.line.rule.Ruling;
import hotline.line.rule.SignedTimes;
import hotline.line.status.Offer.Acceptance;
import hotline.line.status.Offer.End;
import hotline.line.status.Offer.Ending;
import hotline.line.status.StatusEffect.Decided;
import hotline.line.status.StatusEffect.OfferChanged;
import hotline.line.status.StatusEffect.OfferDecided;
import hotline.line.status.StatusEffect.StatusChanged;
import hotline.line.terms.ConsentSubject;
import hotline.line.terms.Terms;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rules for offers to restore a suspended line, and the resulting state.
 *
 * <p>An offer becomes binding when every required party has accepted it. The offering party and
 * each accepting party then have the status "open", with the offer's condition and scope, each on
 * the basis of its own statement. Their other open offers with the same scope end. A refusal by any
 * required party ends the offer.
 */
final class OfferRules {
  /** The maximum number of open offers per party. */
  static final int OPEN_OFFERS_PER_PARTY_MAX = 8;

  /** The maximum number of one party's offers, open or ended, that are held in memory. */
  static final int RETAINED_OFFERS_PER_PARTY_MAX = 64;

  private final Map<StatementId, Offer> offers = new LinkedHashMap<>();
  private final SignedTimes signedTimes;

  OfferRules(SignedTimes signedTimes) {
    this.signedTimes = signedTimes;
  }

  Ruling decideOffer(OrderedStatement ordered, StatusBody.Offer body, Terms terms) {
    Optional<Ruling.Refused> refused =
        Scopes.checkZoneAndCategoryDefined(body.condition(), terms)
            .or(() -> Scopes.checkZoneAndCategoryDefined(body.scope(), terms))
            .or(() -> body.counters().flatMap(id -> checkCounteredOffer(ordered, id)));
    if (refused.isPresent()) {
      return refused.get();
    }
    if (body.lapsesUs() <= ordered.signedAtUs()) {
      return Refusals.OFFER_LAPSED.refuse(UtcText.toInstant(body.lapsesUs()));
    }
    List<Effect> effects = new ArrayList<>();
    int openOfferCount = 0;
    for (Offer earlierOffer : openOffersOf(ordered.party())) {
      if (earlierOffer.isLapsedAt(ordered.signedAtUs())) {
        effects.add(new OfferDecided(earlierOffer.withEnd(createEnd(Ending.LAPSED, ordered, ""))));
      } else {
        openOfferCount++;
      }
    }
    if (openOfferCount >= OPEN_OFFERS_PER_PARTY_MAX) {
      return Refusals.OFFERS_FULL.refuse();
    }
    effects.add(
        new OfferChanged(
            new Offer(
                ordered.id(),
                ordered.party(),
                body.condition().orElse(null),
                body.words(),
                ordered.signedAtUs(),
                body.lapsesUs(),
                body.counters().orElse(null),
                body.scope(),
                ordered.index(),
                List.of(),
                null)));
    return new Ruling.Granted(effects);
  }

  /**
   * Returns a refusal unless the offer that a counter-offer answers was made by another party. That
   * offer may already have ended.
   */
  private Optional<Ruling.Refused> checkCounteredOffer(OrderedStatement ordered, StatementId id) {
    return checkIsOtherPartysOffer(ordered, id) instanceof Ruling.Refused refused
        ? Optional.of(refused)
        : Optional.empty();
  }

  /**
   * Returns a refusal if the id does not identify an offer by another party. Otherwise returns a
   * successful ruling without effects.
   */
  private Ruling checkIsOtherPartysOffer(OrderedStatement ordered, StatementId id) {
    Offer offer = offers.get(id);
    if (offer == null) {
      return Refusals.OFFER_UNKNOWN.refuse();
    }
    return offer.party().equals(ordered.party()) ? Refusals.OWN_OFFER.refuse() : Ruling.grant();
  }

  /**
   * Decides whether a party's acceptance of an offer is valid, and whether it makes the offer
   * binding.
   *
   * @param fitsStatusLimit tests whether a new status can be stored without exceeding its party's
   *     limit
   */
  Ruling decideAcceptance(
      OrderedStatement ordered,
      StatementId id,
      Terms terms,
      Predicate<ChannelStatus> fitsStatusLimit) {
    if (checkIsOtherPartysOffer(ordered, id) instanceof Ruling.Refused refused) {
      return refused;
    }
    Offer offer = requireOffer(id);
    Optional<Ruling.Refused> refusal =
        checkNotEnded(offer).or(() -> checkNotLapsed(offer, ordered));
    if (refusal.isPresent()) {
      return refusal.get();
    }
    if (offer.acceptanceBy(ordered.party()).isPresent()) {
      return Refusals.OFFER_ACCEPTED.refuse();
    }
    Offer accepted =
        offer.withAcceptance(new Acceptance(ordered.party(), ordered.id(), ordered.signedAtUs()));
    List<String> requiredParties = requiredParties(offer, terms);
    if (!requiredParties.stream().allMatch(each -> accepted.acceptanceBy(each).isPresent())) {
      return Ruling.grant(new OfferChanged(accepted));
    }
    List<ChannelStatus> statuses = restoredStatuses(accepted, ordered);
    if (ordered.rules().has(Correction.UNASKED_BLOCK_NO_OFFER)) {
      statuses =
          statuses.stream()
              .filter(status ->
                  status.party().equals(offer.party())
                      || requiredParties.contains(status.party())
                      || fitsStatusLimit.test(status))
              .toList();
    }
    return decideFinalAcceptance(accepted, statuses, ordered, fitsStatusLimit);
  }

  private Ruling decideFinalAcceptance(
      Offer accepted,
      List<ChannelStatus> statuses,
      OrderedStatement ordered,
      Predicate<ChannelStatus> fitsStatusLimit) {
    return statuses.stream()
        .filter(fitsStatusLimit.negate())
        .findFirst()
        .<Ruling>map(status -> Refusals.STATUSES_FULL.refuse(status.party()))
        .orElseGet(() -> new Ruling.Granted(effectsOfFinalAcceptance(accepted, statuses, ordered)));
  }

  /** Returns the effects of the last required acceptance, which makes an offer binding. */
  private List<Effect> effectsOfFinalAcceptance(
      Offer offer, List<ChannelStatus> statuses, OrderedStatement finalAcceptance) {
    List<Effect> effects = new ArrayList<>();
    effects.add(new OfferDecided(offer.withEnd(createEnd(Ending.ACCEPTED, finalAcceptance, ""))));
    for (ChannelStatus status : statuses) {
      openOffersOf(status.party()).stream()
          .filter(open -> !open.id().equals(offer.id()) && open.scope().equals(offer.scope()))
          .forEach(open ->
              effects.add(
                  new OfferDecided(
                      open.withEnd(createEnd(Ending.OVERTAKEN, finalAcceptance, "")))));
    }
    statuses.forEach(status -> effects.add(new StatusChanged(status)));
    effects.add(new Decided(finalAcceptance.party(), finalAcceptance.index(), Scope.WHOLE_LINE));
    return effects;
  }

  /**
   * Returns the new "open" statuses of the offering party and of each party that accepted the
   * offer. Each status is attributed to that party's own OFFER or OFFER-ACCEPT statement.
   */
  private List<ChannelStatus> restoredStatuses(Offer offer, OrderedStatement finalAcceptance) {
    boolean usesEachPartysClock = finalAcceptance.rules().has(Correction.RESTORED_AT_ONCE);
    long latestUs =
        Math.max(
            offer.saidUs(),
            offer.acceptances().stream().mapToLong(Acceptance::timeUs).max().orElseThrow());
    return Stream.concat(
            Stream.of(new Acceptance(offer.party(), offer.id(), offer.saidUs())),
            offer.acceptances().stream())
        .map(each ->
            new ChannelStatus(
                each.party(),
                offer.scope(),
                ChannelState.IN_FORCE,
                usesEachPartysClock ? each.timeUs() : latestUs,
                usesEachPartysClock
                    ? restorationTimeUs(each.party(), latestUs, finalAcceptance)
                    : latestUs,
                each.timeUs(),
                offer.condition(),
                offer.words(),
                each.statement(),
                finalAcceptance.index(),
                List.of()))
        .toList();
  }

  private long restorationTimeUs(String party, long latestUs, OrderedStatement finalAcceptance) {
    return SignedTimes.plausibleTimeUs(
        latestUs,
        party.equals(finalAcceptance.party())
            ? finalAcceptance.signedAtUs()
            : signedTimes.lastSignedUs(party));
  }

  Ruling decideRefusal(OrderedStatement ordered, StatusBody.Refuse body, Terms terms) {
    if (checkIsOtherPartysOffer(ordered, body.offer()) instanceof Ruling.Refused refused) {
      return refused;
    }
    Offer offer = requireOffer(body.offer());
    Optional<Ruling.Refused> refusal =
        ordered.rules().has(Correction.LAPSE_BY_EITHER_CLOCK)
            ? checkNotEnded(offer)
            : checkNotEnded(offer).or(() -> checkNotLapsed(offer, ordered));
    if (refusal.isPresent()) {
      return refusal.get();
    }
    List<String> requiredParties = requiredParties(offer, terms);
    return requiredParties.contains(ordered.party())
        ? Ruling.grant(
            new OfferDecided(offer.withEnd(createEnd(Ending.REFUSED, ordered, body.reason()))))
        : Refusals.NOT_ASKED.refuse(String.join(", ", requiredParties));
  }

  Ruling decideWithdrawal(OrderedStatement ordered, StatementId id) {
    Offer offer = offers.get(id);
    if (offer == null) {
      return Refusals.OFFER_UNKNOWN.refuse();
    }
    if (!offer.party().equals(ordered.party())) {
      return Refusals.OTHERS_OFFER.refuse(offer.party());
    }
    return checkNotEnded(offer)
        .<Ruling>map(each -> each)
        .orElseGet(() ->
            Ruling.grant(
                new OfferDecided(offer.withEnd(createEnd(Ending.WITHDRAWN, ordered, "")))));
  }

  private static Optional<Ruling.Refused> checkNotEnded(Offer offer) {
    return Optional.ofNullable(offer.end())
        .map(end ->
            Refusals.OFFER_ENDED.refuse(Sentence.displayNameOf("refused.offer", end.ending())));
  }

  /**
   * Returns a refusal if the offer's deadline has passed by the clock of the answering party. From
   * rules version 2, the offering party's clock counts as well.
   */
  private Optional<Ruling.Refused> checkNotLapsed(Offer offer, OrderedStatement ordered) {
    long latestUs =
        ordered.rules().has(Correction.LAPSE_BY_EITHER_CLOCK)
            ? signedTimes.maxSignedUsSince(offer.index(), ordered, offer.party())
            : ordered.signedAtUs();
    return offer.isLapsedAt(latestUs)
        ? Optional.of(Refusals.OFFER_LAPSED.refuse(UtcText.toInstant(offer.lapsesUs())))
        : Optional.empty();
  }

  /**
   * Returns the effects of a party's new status on open offers with an overlapping scope. The
   * party's own offers end, and its acceptances of other parties' offers are removed.
   */
  List<Effect> effectsOfNewStatus(OrderedStatement ordered, Scope scope, Terms terms) {
    List<Effect> effects = new ArrayList<>();
    for (Offer open : openOffers()) {
      if (!Scopes.mayOverlap(open.scope(), scope, terms)) {
        continue;
      }
      if (open.party().equals(ordered.party())) {
        effects.add(new OfferDecided(open.withEnd(createEnd(Ending.OVERTAKEN, ordered, ""))));
      } else if (open.acceptanceBy(ordered.party()).isPresent()) {
        effects.add(new OfferChanged(open.withoutAcceptanceBy(ordered.party())));
      }
    }
    return effects;
  }

  /** Returns the effects that end every open offer when new terms come into force. */
  List<Effect> effectsOfNewTerms(OrderedStatement ordered) {
    return openOffers().stream()
        .<Effect>map(
            open -> new OfferDecided(open.withEnd(createEnd(Ending.OVERTAKEN, ordered, ""))))
        .toList();
  }

  private static End createEnd(Ending ending, OrderedStatement ordered, String reason) {
    return new End(ending, ordered.party(), reason, ordered.signedAtUs(), ordered.index());
  }

  /**
   * Returns the parties that must accept an offer. See {@link Statuses#partiesRequiredToAccept}.
   */
  static List<String> requiredParties(Offer offer, Terms terms) {
    List<String> listedParties =
        terms.requiredSignersFor(ConsentSubject.OFFER).stream()
            .filter(each -> !each.equals(offer.party()))
            .toList();
    return listedParties.isEmpty()
        ? terms.partyNames().stream().filter(each -> !each.equals(offer.party())).toList()
        : listedParties;
  }

  private Offer requireOffer(StatementId id) {
    return Optional.ofNullable(offers.get(id)).orElseThrow();
  }

  private List<Offer> openOffers() {
    return offers.values().stream().filter(Offer::isOpen).toList();
  }

  private List<Offer> openOffersOf(String party) {
    return openOffers().stream().filter(each -> each.party().equals(party)).toList();
  }

  /**
   * Stores a new or updated offer. If its party then has too many offers in memory, evicts the
   * oldest one that has ended.
   */
  void storeOffer(Offer offer) {
    offers.put(offer.id(), offer);
    List<Offer> partyOffers =
        offers.values().stream().filter(each -> each.party().equals(offer.party())).toList();
    if (partyOffers.size() > RETAINED_OFFERS_PER_PARTY_MAX) {
      partyOffers.stream()
          .filter(each -> !each.isOpen())
          .findFirst()
          .ifPresent(oldest -> offers.remove(oldest.id()));
    }
  }

  Optional<Offer> findOffer(StatementId id) {
    return Optional.ofNullable(offers.get(id));
  }

  List<Offer> retainedOffers() {
    return List.copyOf(offers.values());
  }
}
