package hotline.console.sideview;

import hotline.api.input.DeclaredPath;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.FlightViews.Notice;
import hotline.api.view.FlightViews.Volume;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PlanViews;
import hotline.console.conflict.ConflictText;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Texts;
import hotline.console.present.FlightText;
import hotline.console.sideview.SideChart.Trace;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws and describes the two flights of a conflict, and the moves of this party's flight. */
public record ConflictProfile(PageContext page, Conflict conflict, Notice own, Notice other) {
  private static final Duration MARGIN_MIN = Duration.ofMinutes(4);

  /** Returns the profile of a conflict, or null if one of its flights is not known. */
  public static @Nullable ConflictProfile of(PageContext page, Conflict conflict) {
    Notice own = page.findNotice(conflict.ownEntity()).orElse(null);
    Notice other = page.findNotice(conflict.otherEntity()).orElse(null);
    return own == null || other == null ? null : new ConflictProfile(page, conflict, own, other);
  }

  /**
   * Returns whether only this party's aircraft is airborne, so that the other is easier to move.
   */
  public boolean isOnlyOursAirborne() {
    return own.state() != NoticeStatus.ACCEPTED && other.state() == NoticeStatus.ACCEPTED;
  }

  public String ownName() {
    return FlightText.nameOf(own);
  }

  /** Returns the chart, which includes this party's flight after {@code proposal}, if any. */
  public SideChart chart(@Nullable SuggestedMove proposal) {
    String party = Format.party(other.party());
    FlightTraces drawing = new FlightTraces(page, start(), end());
    List<Trace> traces = new ArrayList<>();
    traces.add(drawing.trace("own", ownName(), own, FlightTraces.NO_MOVE));
    traces.add(
        drawing.trace(
            "other",
            Texts.plainText(
                other.volumes().isEmpty() ? "side.approximate" : "side.disclosed", party),
            other,
            FlightTraces.NO_MOVE));
    if (proposal != null) {
      traces.add(drawing.trace("proposed", describe(proposal).toPlainText(), own, proposal));
    }
    drawing.groundBelow(own).ifPresent(traces::add);
    return new SideChart(start(), end(), own.band().atStandardPressure(), traces);
  }

  private Duration margin() {
    Duration half = Duration.between(conflict.overlapStart(), conflict.overlapEnd()).dividedBy(2);
    return half.compareTo(MARGIN_MIN) > 0 ? half : MARGIN_MIN;
  }

  private Instant start() {
    Instant earliest = conflict.overlapStart().minus(margin());
    return (earliest.isAfter(page.now()) ? earliest : page.now()).truncatedTo(ChronoUnit.MINUTES);
  }

  private Instant end() {
    return conflict.overlapEnd().plus(margin());
  }

  /** Describes a move as an instruction. A flight at one constant level is given its new level. */
  public Html describe(SuggestedMove move) {
    if (move.seconds() != 0) {
      return page.text("side.move", PlanViews.describeMove(move.feet(), move.seconds()));
    }
    List<Double> levels =
        own.flownVolumes().stream()
            .flatMap(ConflictProfile::heightsOf)
            .distinct()
            .limit(2)
            .toList();
    if (levels.size() == 1 && own.band().atStandardPressure()) {
      String level = SideChart.formatLevel(levels.getFirst() + move.feet(), true);
      return page.text(move.feet() < 0 ? "side.descend-to" : "side.climb-to", level);
    }
    return page.text("side.move", PlanViews.describeMove(move.feet(), 0));
  }

  private static Stream<Double> heightsOf(Volume volume) {
    return volume.path() == null
        ? Stream.of(volume.band().floor(), volume.band().highest()).map(volume.band()::toFeet)
        : DeclaredPath.of(volume).stream().map(DeclaredPath.Point::feet);
  }

  /** Returns the text equivalent of the chart. */
  public Html description() {
    return page.text(
        "side.conflict.description",
        ownName(),
        FlightText.of(page, own).levels(),
        Format.party(other.party()),
        new ConflictText(page, conflict).levels(),
        Format.periodHtml(conflict.overlapStart(), conflict.overlapEnd(), page.now()));
  }

  public boolean mixesHeightReferences() {
    return own.band().atStandardPressure() != other.band().atStandardPressure();
  }
}
