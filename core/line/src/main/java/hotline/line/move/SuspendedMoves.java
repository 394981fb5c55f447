package hotline.line.move;

import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.line.agreement.Agreement;
import hotline.line.agreement.ChainEffect;
import hotline.line.base.Correction;
import hotline.line.base.EntityId;
import hotline.line.body.Kind;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.message.LineMessage;
import hotline.line.message.MessageEffect;
import hotline.line.notice.Notice;
import hotline.line.notice.NoticeEffect;
import hotline.line.notice.Notices;
import hotline.line.rule.Effect;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Ruling;
import hotline.line.status.StatusRules;
import hotline.line.terms.Terms;
import hotline.record.statement.Claim;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.function.Supplier;

/**
 * The rule that lets a flight change its levels and times during a suspension, so that the
 * suspension cannot trap it in a conflict. This class is not thread-safe.
 *
 * <p>The rule applies from rules version 3, to a flight that was activated, or named in another
 * party's CONFLICT, before the suspension. The record holds only extents, so each new extent must
 * lie within an extent that the flight had before its first such move, widened in height and time
 * by the planning limits of the terms.
 */
public final class SuspendedMoves {
  /** The maximum memory for the original versions of one party's moved flights, in bytes. */
  private static final long ORIGINAL_BYTES_PER_PARTY_MAX = 2 << 20;

  /** A flight as it was before its first move, and the version that its last move declared. */
  private record Moves(Notice original, long version) {}

  /** Stands for an entry that was recorded while no suspension blocked the flight. */
  private static final long BEFORE_ANY_SUSPENSION = -1;

  private final Agreement agreement;
  private final StatusRules statuses;
  private final Notices notices;

  /** For each activated or named flight, the index after which a suspension lets it move. */
  private final Map<EntityId, Long> movableAfterIndexByFlight = new LinkedHashMap<>();

  private final SequencedMap<EntityId, Moves> movesByFlight = new LinkedHashMap<>();

  /** The index and the signing time of the statement whose effects are being applied. */
  private long currentIndex;

  private long currentSignedUs;

  public SuspendedMoves(Agreement agreement, StatusRules statuses, Notices notices) {
    this.agreement = agreement;
    this.statuses = statuses;
    this.notices = notices;
  }

  /**
   * Returns whether a flight was activated, or named in another party's CONFLICT, before any
   * suspension that blocks it at the given time.
   */
  public boolean isMovable(Notice flight, long timeUs) {
    Long afterIndex = movableAfterIndexByFlight.get(flight.entity());
    return afterIndex != null
        && (afterIndex == BEFORE_ANY_SUSPENSION
            || blockedSinceIndex(flight, timeUs).orElse(Long.MAX_VALUE) > afterIndex);
  }

  /**
   * Returns whether the rules in force accept a move of a blocked flight within its allowed
   * extents.
   */
  public boolean acceptsMovesOf(Notice flight, long timeUs) {
    return isMovable(flight, timeUs)
        && agreement.rules().has(Correction.MOVES_WHILE_SUSPENDED)
        && hasRoomFor(flight);
  }

  private OptionalLong blockedSinceIndex(Notice flight, long timeUs) {
    Terms terms = agreement.termsInForce().orElseThrow().terms();
    return statuses.blockedSinceIndex(flight.party(), timeUs, flight.activity(), terms);
  }

  /** Returns the live flights whose current version was declared during a suspension. */
  public List<Notice> movedFlights() {
    return movesByFlight.keySet().stream()
        .flatMap(each -> notices.findLive(each).stream())
        .toList();
  }

  /** Returns the extents within which a flight must stay if it is moved during a suspension. */
  public List<Extent> allowedExtents(Notice flight, Terms terms) {
    Moves moves = movesByFlight.get(flight.entity());
    return (moves == null ? flight : moves.original())
        .extents().stream().map(each -> widenByPlanningLimits(each, terms)).toList();
  }

  /** Widens an extent by the planning limits, each rounded up to the granularity of the terms. */
  private static Extent widenByPlanningLimits(Extent extent, Terms terms) {
    HeightBand heights = extent.heights();
    Datum datum = heights.datum();
    long limitFt = terms.planning().verticalLimitFt();
    long margin =
        roundUp(
            datum.isInFeet() ? limitFt : Math.ceilDiv(limitFt * Datum.TENTHS_OF_MM_PER_FOOT, 10),
            terms.granularity().heightStepInDatumUnits(datum));
    return new Extent(
        extent.cells(),
        new HeightBand(
            datum,
            Math.max(datum.least(), heights.floor() - margin),
            Math.min(datum.most(), heights.ceiling() + margin)),
        extent
            .times()
            .widenedBy(roundUp(terms.planning().timeLimitUs(), terms.granularity().timeUs())));
  }

  private static long roundUp(long value, long step) {
    return Math.ceilDiv(value, step) * step;
  }

  /**
   * Decides on a new version of a flight that a suspension would otherwise block.
   *
   * @param suspended the refusal that the suspension causes
   * @param unsuspended supplies the ruling that the version would get without a suspension
   */
  public Ruling decide(
      OrderedStatement ordered,
      NoticeBody.Declare body,
      Notice current,
      Terms terms,
      Ruling.Refused suspended,
      Supplier<Ruling> unsuspended) {
    if (!current.party().equals(ordered.party()) || !isMovable(current, ordered.signedAtUs())) {
      return suspended;
    }
    if (!ordered.rules().has(Correction.MOVES_WHILE_SUSPENDED) || !hasRoomFor(current)) {
      return withAdvice(suspended, Sentence.of("refused.suspended-telephone"));
    }
    if (!body.category().equals(current.category())
        || !body.release().equals(current.release())
        || !areWithin(body.extents(), allowedExtents(current, terms))) {
      return withAdvice(
          suspended,
          Sentence.of(
              "refused.suspended-move",
              terms.planning().verticalLimitFt(),
              Duration.of(terms.planning().timeLimitUs(), ChronoUnit.MICROS)));
    }
    Ruling ruling = unsuspended.get();
    if (!(ruling instanceof Ruling.Granted(List<Effect> effects))) {
      return ruling;
    }
    List<Effect> all = new ArrayList<>(effects);
    all.addFirst(new NoticeEffect.MovedWhileSuspended(current.entity(), body.version()));
    return new Ruling.Granted(all);
  }

  private static Ruling withAdvice(Ruling.Refused refused, Sentence advice) {
    return new Ruling.Refused(refused.refusal(), refused.sentence().followedBy(advice));
  }

  private boolean hasRoomFor(Notice flight) {
    return movesByFlight.containsKey(flight.entity())
        || movesByFlight.values().stream()
                .map(Moves::original)
                .filter(each -> each.party().equals(flight.party()))
                .mapToLong(Notice::estimateHeapBytes)
                .sum()
            < ORIGINAL_BYTES_PER_PARTY_MAX;
  }

  /** Returns whether each of the extents lies wholly within one of the allowed extents. */
  public static boolean areWithin(List<Extent> extents, List<Extent> allowed) {
    return extents.stream()
        .allMatch(inner -> allowed.stream().anyMatch(outer -> contains(outer, inner)));
  }

  private static boolean contains(Extent outer, Extent inner) {
    return outer.heights().datum() == inner.heights().datum()
        && outer.heights().holds(inner.heights(), 0)
        && outer.times().startUs() <= inner.times().startUs()
        && outer.times().endUs() >= inner.times().endUs()
        && outer.cells().contains(inner.cells());
  }

  /** Takes note of an effect. It must be called before the effect is applied to the notices. */
  public void beforeEffect(Effect effect) {
    switch (effect) {
      case ChainEffect.Advanced(Claim claim, long index) -> {
        currentIndex = index;
        currentSignedUs = claim.header().timeUs();
      }
      case NoticeEffect.Moved moved when moved.state() == NoticeState.ACTIVATED ->
          notices.findLive(moved.entity()).ifPresent(this::markMovable);
      case MessageEffect.MessageArrived(LineMessage message) when message.kind() == Kind.CONFLICT ->
          message.body().notices().stream()
              .flatMap(each -> notices.findLive(each.entity()).stream())
              .filter(flight -> !flight.party().equals(message.party()))
              .forEach(this::markMovable);
      case NoticeEffect.MovedWhileSuspended(EntityId entity, long version) -> {
        Moves before = movesByFlight.get(entity);
        Notice original =
            before == null
                ? notices.findLive(entity).orElseThrow().withoutDisputes()
                : before.original();
        movesByFlight.put(entity, new Moves(original, version));
      }
      case NoticeEffect.Declared(Notice notice) ->
          movesByFlight.computeIfPresent(
              notice.entity(), (_, moves) -> moves.version() == notice.version() ? moves : null);
      case NoticeEffect.Ended ended -> {
        movableAfterIndexByFlight.remove(ended.entity());
        movesByFlight.remove(ended.entity());
      }
      default -> {}
    }
  }

  private void markMovable(Notice flight) {
    boolean isBlocked = blockedSinceIndex(flight, currentSignedUs).isPresent();
    movableAfterIndexByFlight.merge(
        flight.entity(), isBlocked ? currentIndex : BEFORE_ANY_SUSPENSION, Math::min);
  }
}
