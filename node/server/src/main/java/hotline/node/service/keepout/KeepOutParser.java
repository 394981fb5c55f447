package hotline.node.service.keepout;

import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.BandReader.EstimatedCeiling;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedHeight;
import hotline.api.input.KeepOutLimits;
import hotline.api.request.KeepOutRequest.KeepOutVolume;
import hotline.formats.AreaGeometry.Enclosure;
import hotline.formats.PastedNotice;
import hotline.line.message.KeepOutArea;
import hotline.node.service.common.InputParser;
import hotline.node.service.message.KeepOutGeometry;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Parses the area, levels and period of a keep-out, for the console, the API and the command alike.
 */
public final class KeepOutParser {
  /**
   * A keep-out as it was understood.
   *
   * @param enclosed the outline that was entered, if the area is a simpler polygon around it
   * @param note explains how the keep-out differs from what was entered; empty if it does not
   */
  public record Parsed(KeepOutArea area, @Nullable List<Position> enclosed, Sentence note) {}

  private KeepOutParser() {}

  /** Parses a volume, or throws {@link BadInput}. */
  public static Parsed parse(KeepOutVolume volume, BandReader bands) {
    if (volume.path() != null && !volume.path().isEmpty()) {
      throw new BadInput("keep-out.refused.path");
    }
    var ground =
        KeepOutOutlineReader.read(
            volume.outline(),
            InputParser.nonBlankText(volume.radius()).orElse(null),
            bands.input());
    KeepOutLimits levels = KeepOutLimits.ofLevels(volume.floor(), volume.ceiling());
    KeepOutLimits period = KeepOutLimits.ofPeriod(volume.start(), volume.end());
    List<Sentence> notes = new ArrayList<>();
    Enclosure enclosure = ground.enclosure();
    if (enclosure != null) {
      notes.add(
          Sentence.of(
              "keep-out.note.enclosed", enclosure.corners().size(), enclosure.growthPercent()));
    }
    if (ground.isWidened()) {
      notes.add(Sentence.of("notice.long-edges"));
    }
    PastedNotice notice = ground.notice();
    if (notice != null) {
      Optional<String> schedule = notice.schedule();
      if (schedule.isPresent() && period.to().isEmpty()) {
        throw new BadInput("keep-out.refused.period-needed", schedule.get());
      }
      schedule.ifPresent(words -> notes.add(Sentence.of("keep-out.note.schedule", words)));
      if (notice.usesFullCircle()) {
        notes.add(Sentence.of("import.note.full-circle"));
      }
      if (notice.mentionsLimits()
          || (!levels.isEmpty() && !notice.ceiling().isEmpty())
          || (!period.isEmpty() && !notice.start().isEmpty())) {
        notes.add(Sentence.of("keep-out.note.limits"));
      }
      levels = levels.isEmpty() ? KeepOutLimits.ofLevels(notice.floor(), notice.ceiling()) : levels;
      period = period.isEmpty() ? KeepOutLimits.ofPeriod(notice.start(), notice.end()) : period;
    }
    TimeInterval times = parseTimes(period, bands.input());
    List<Footprint> footprints = KeepOutGeometry.footprintsOf(ground.points(), ground.radiusMm());
    HeightBand heights = parseHeights(levels, bands, footprints, notes);
    return new Parsed(
        new KeepOutArea(ground.points(), ground.radiusMm(), heights, times),
        enclosure == null ? null : enclosure.original(),
        Sentence.join(" ", notes));
  }

  private static HeightBand parseHeights(
      KeepOutLimits levels, BandReader bands, List<Footprint> ground, List<Sentence> notes) {
    String floor = levels.from().isEmpty() ? "GND" : levels.from();
    String typedCeiling = levels.to().isEmpty() ? "UNL" : levels.to();
    Optional<EstimatedCeiling> estimate = bands.estimateCeiling(floor, typedCeiling, ground);
    estimate.ifPresent(it -> notes.add(it.note()));
    String ceiling = estimate.map(EstimatedCeiling::ceiling).orElse(typedCeiling);
    HeightBand band =
        ground.stream()
            .map(each -> bands.read(floor, ceiling, each).band())
            .reduce((all, next) ->
                new HeightBand(
                    all.datum(),
                    Math.min(all.floor(), next.floor()),
                    Math.max(all.ceiling(), next.ceiling())))
            .orElseThrow();
    // The reader converts GND to the height of the lowest terrain, but a keep-out states it as GND.
    TypedHeight.Height typedFloor = bands.input().height(floor);
    return typedFloor.value() == typedFloor.datum().least()
        ? new HeightBand(band.datum(), band.datum().least(), band.ceiling())
        : band;
  }

  private static TimeInterval parseTimes(KeepOutLimits period, InputReader input) {
    String start = period.from().isEmpty() ? "now" : period.from();
    if (period.to().isEmpty() || period.to().equals(KeepOutLimits.NO_END)) {
      // Without an end, a time that has just passed must not be read as tomorrow.
      return new TimeInterval(input.nearestUs(start), TimeInterval.MAX_US);
    }
    TimeInterval times = input.interval(start, period.to());
    if (times.endUs() <= input.nowUs()) {
      throw new BadInput("keep-out.refused.over");
    }
    return times;
  }
}
