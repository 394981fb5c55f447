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
   * @param estimatedFrom the ceiling above ground, if the ceiling was estimated from it
   * @param note explains how the keep-out differs from what was entered; empty if it does not
   */
  public record Parsed(
      KeepOutArea area,
      @Nullable List<Position> enclosed,
      @Nullable String estimatedFrom,
      Sentence note) {}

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
    String floor = levels.from().isEmpty() ? "GND" : levels.from();
    String ceiling = levels.to().isEmpty() ? "UNL" : levels.to();
    Optional<EstimatedCeiling> estimate = bands.estimateCeiling(floor, ceiling, footprints);
    estimate.ifPresent(it -> notes.add(it.note()));
    HeightBand heights =
        parseHeights(
            floor, estimate.map(EstimatedCeiling::ceiling).orElse(ceiling), bands, footprints);
    return new Parsed(
        new KeepOutArea(ground.points(), ground.radiusMm(), heights, times),
        enclosure == null ? null : enclosure.original(),
        estimate.isPresent() ? ceiling : null,
        Sentence.join(" ", notes));
  }

  private static HeightBand parseHeights(
      String floor, String ceiling, BandReader bands, List<Footprint> ground) {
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
