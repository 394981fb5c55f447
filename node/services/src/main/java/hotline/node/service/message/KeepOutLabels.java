package hotline.node.service.message;

import static hotline.node.message.KnownKeepOutLabels.areaOf;
import static hotline.node.message.KnownKeepOutLabels.nameIfFirst;

import hotline.airspace.Position;
import hotline.airspace.typed.EarthSurface;
import hotline.airspace.typed.EarthSurface.SeaLevel;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedDistance;
import hotline.api.input.FieldReader;
import hotline.api.input.PlaceReader;
import hotline.api.view.KeepOutViews.KeepOutChange;
import hotline.api.view.KeepOutViews.KeepOutLabel;
import hotline.line.message.KeepOutArea;
import hotline.line.message.KeepOutText;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.message.KeepOutWording;
import hotline.node.message.KnownKeepOutLabels;
import hotline.node.message.MessageStatus;
import hotline.node.message.StandingStops;
import hotline.node.service.common.MessageContext;
import hotline.safetynet.picture.TermsMinima;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the short name, the place and the change of each keep-out.
 *
 * <p>A lookup can load the gazetteer and the geoid, and read earlier versions from disk. Alarms
 * therefore use only {@link #known}, and the query for the keep-outs in effect supplies the rest.
 * No lock is held during a lookup. This class is thread-safe.
 */
public final class KeepOutLabels {
  private static final Logger LOG = LoggerFactory.getLogger(KeepOutLabels.class);

  private static final int LOOKUPS_PER_LIST_MAX = 100;

  /** The number of earlier versions that one lookup reads. The next lookup continues from there. */
  private static final int VERSIONS_PER_LOOKUP_MAX = 100;

  /** Limits how much of a gap in the period a sender can conceal by postdating its change. */
  private static final long CLOCK_LEAD_MAX_US = 60_000_000;

  private static final long NEAR_MM = 5 * TypedDistance.NAUTICAL_MILE_MM;

  private final MessageContext context;
  private final StandingStops stops;
  private final KnownKeepOutLabels known;
  private final AtomicBoolean updated = new AtomicBoolean();

  KeepOutLabels(MessageContext context, StandingStops stops, KnownKeepOutLabels known) {
    this.known = known;
    this.context = context;
    this.stops = stops;
  }

  /** Returns the result of the latest lookup, as {@link KnownKeepOutLabels#of} does. */
  public KeepOutLabel known(MessageStatus keepOut) {
    return known.of(keepOut);
  }

  /** Describes an area by what its text states. */
  public static KeepOutLabel withoutLookups(KeepOutArea area) {
    return KeepOutWording.WITHOUT_LOOKUPS.label(area, null, null);
  }

  /** Returns whether a lookup has changed any label since the previous call. */
  public boolean takeUpdated() {
    return updated.getAndSet(false);
  }

  /** Completes a label as far as possible, and returns it. A failure leaves it as it was. */
  public KeepOutLabel lookUp(MessageStatus keepOut) {
    try {
      List<?> points = context.terms().map(Terms::referencePoints).orElse(List.of());
      KnownKeepOutLabels.Lookup cached = known.lookups.get(keepOut.id());
      MessageStatus oldest = oldestVersionOf(keepOut);
      if (cached == null
          || !cached.oldest().id().equals(oldest.id())
          || !cached.points().equals(points)) {
        KeepOutChange change =
            comparedVersionOf(keepOut)
                .map(earlier -> describeChange(areaOf(earlier), keepOut))
                .orElse(null);
        known.lookups.put(
            keepOut.id(),
            new KnownKeepOutLabels.Lookup(
                describe(areaOf(keepOut), nameIfFirst(oldest), change), oldest, points));
        updated.set(true);
      }
    } catch (RuntimeException e) {
      LOG.debug("the versions of keep-out {} cannot be compared", keepOut.id(), e);
    }
    return known(keepOut);
  }

  /** Describes an area, by its coordinates if the gazetteer or the geoid cannot be loaded. */
  public KeepOutLabel describe(
      KeepOutArea area, @Nullable String name, @Nullable KeepOutChange change) {
    try {
      return wordingFor(context.inputReader(), context.surface()).label(area, name, change);
    } catch (RuntimeException | LinkageError e) {
      LOG.debug("the place of a keep-out cannot be looked up", e);
      return KeepOutWording.WITHOUT_LOOKUPS.label(area, name, change);
    }
  }

  /** Looks up those of the first keep-outs in a list of messages that pass a filter. */
  void lookUpAmong(List<MessageStatus> messages, Predicate<MessageStatus> filter) {
    messages.stream()
        .filter(each -> StandingStops.keepOutOf(each).isPresent())
        .limit(LOOKUPS_PER_LIST_MAX)
        .filter(filter)
        .forEach(this::lookUp);
  }

  private MessageStatus oldestVersionOf(MessageStatus keepOut) {
    MessageStatus oldest = keepOut;
    for (int i = 0; i < VERSIONS_PER_LOOKUP_MAX; i++) {
      KnownKeepOutLabels.Lookup cached = known.lookups.get(oldest.id());
      MessageStatus reached = cached == null ? oldest : cached.oldest();
      Optional<MessageStatus> earlier = stops.predecessorOf(reached);
      if (earlier.isEmpty()) {
        return reached;
      }
      oldest = earlier.get();
    }
    return oldest;
  }

  /**
   * Returns the latest earlier version that this party has acknowledged, or else the preceding one.
   * A second change therefore cannot hide a first that no officer has seen.
   */
  private Optional<MessageStatus> comparedVersionOf(MessageStatus keepOut) {
    Optional<MessageStatus> preceding = stops.predecessorOf(keepOut);
    return Stream.iterate(
            preceding, Optional::isPresent, each -> each.flatMap(stops::predecessorOf))
        .limit(VERSIONS_PER_LOOKUP_MAX)
        .map(Optional::orElseThrow)
        .filter(each ->
            each.progressOf(context.party())
                .map(MessageStatus.PartyProgress::isAcknowledged)
                .orElse(true))
        .findFirst()
        .or(() -> preceding);
  }

  private KeepOutChange describeChange(KeepOutArea before, MessageStatus version) {
    KeepOutArea after = areaOf(version);
    KeepOutLabel earlier = describe(before, null, null);
    long changedUs =
        Math.min(
            version.signedAtUs(),
            Micros.fromInstant(context.clock().instant()) + CLOCK_LEAD_MAX_US);
    return new KeepOutChange(
        earlier.exactWhere().equals(KeepOutText.formatArea(after)) ? null : earlier.where(),
        before.heights().equals(after.heights()) ? null : earlier.levels(),
        Micros.toInstant(before.times().startUs()),
        before.hasEnd() ? Micros.toInstant(before.times().endUs()) : null,
        KeepOutGeometry.describeLoss(
                before, after, changedUs, TermsMinima.datumMarginFt(context.terms()))
            .orElse(null));
  }

  /** Returns a wording that uses the named points, the gazetteer and the geoid. */
  public static KeepOutWording wordingFor(InputReader input, EarthSurface surface) {
    PlaceReader places = new FieldReader(input, _ -> {}).placeReader();
    return new KeepOutWording(
        at -> describePlace(at, places),
        places.areaWording(),
        area ->
            KeepOutGeometry.footprintsOf(area).stream()
                .map(surface::seaLevel)
                .reduce((all, next) ->
                    new SeaLevel(
                        Math.min(all.lowestMm(), next.lowestMm()),
                        Math.max(all.highestMm(), next.highestMm())))
                .orElseThrow());
  }

  private static Sentence describePlace(Position at, PlaceReader places) {
    PlaceReader.Found nearest = places.nearestLandmark(at.latNanodegrees(), at.lngNanodegrees());
    return at.distanceMm(new Position(nearest.latNanodegrees(), nearest.lngNanodegrees()))
            <= NEAR_MM
        ? Sentence.of("keep-out.near", nearest.title())
        : places.describePosition(at.latNanodegrees(), at.lngNanodegrees());
  }
}
