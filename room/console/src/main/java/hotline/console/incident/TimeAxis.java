package hotline.console.incident;

import hotline.api.view.FlightViews;
import hotline.console.map.TrackMap;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lays out an incident's slider and its side view, which share one axis of time. Horizontal
 * positions are percentages of the width, and vertical ones are pixels.
 *
 * @param lowFeet the height at the bottom of the side view
 */
public record TimeAxis(Instant from, Instant to, long lowFeet, long highFeet) {
  public static final int SIDE_VIEW_HEIGHT = 96;

  /** Heights are cut off this far from the event's, so that one false track flattens no other. */
  private static final double FEET_AROUND_EVENT = 5_000;

  private static final int NAME_HEIGHT = 12;

  private static final int MARKS_PER_PARTY_MAX = 20;

  /** The baselines of the rows of labels around the slider. */
  private static final List<Integer> LABEL_BASELINES = List.of(30, 66, 14);

  /** The width of a character, as a percentage of the slider of a small screen. */
  private static final double CHARACTER_PERCENT = 1.4;

  /** A message or an answer, or the closest point. */
  public record Event(Instant at, String party, String text) {}

  /** An event on the slider. {@code baseline} is 0 if there is no room for its label. */
  public record Mark(Event event, String x, int baseline, String anchor) {}

  /** The name of an aircraft in the side view, by the left end of its baseline. */
  public record NameLabel(String text, double percent, long baseline) {
    public String x() {
      return String.format(Locale.ROOT, "%.2f%%", percent);
    }

    private double end() {
      return percent + CHARACTER_PERCENT * (text.length() + 1);
    }

    private boolean overlaps(NameLabel other) {
      return Math.abs(baseline - other.baseline) < 2 * NAME_HEIGHT
          && percent < other.end()
          && other.percent < end();
    }
  }

  static TimeAxis of(
      Instant from, Instant to, List<SealedTrack> tracks, @Nullable Double eventFeet) {
    DoubleSummaryStatistics feet =
        tracks.stream()
            .flatMap(each -> each.points().stream())
            .flatMap(each -> Stream.ofNullable(each.feet()))
            .mapToDouble(each ->
                eventFeet == null
                    ? each
                    : Math.clamp(
                        each, eventFeet - FEET_AROUND_EVENT, eventFeet + FEET_AROUND_EVENT))
            .summaryStatistics();
    Instant start = from.truncatedTo(ChronoUnit.SECONDS);
    Instant end = to.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    return feet.getCount() == 0
        ? new TimeAxis(start, end, 0, 0)
        : new TimeAxis(
            start,
            end,
            (long) Math.floor((feet.getMin() - 100) / 500) * 500,
            (long) Math.ceil((feet.getMax() + 100) / 500) * 500);
  }

  public boolean hasHeights() {
    return highFeet > lowFeet;
  }

  private double percent(Instant at) {
    return Math.clamp(
        100.0 * Duration.between(from, at).toMillis() / Duration.between(from, to).toMillis(),
        0,
        100);
  }

  public String x(Instant at) {
    return String.format(Locale.ROOT, "%.2f%%", percent(at));
  }

  public long y(double feet) {
    double share = (highFeet - feet) / (highFeet - lowFeet);
    return Math.round(8 + Math.clamp(share, -0.1, 1.1) * (SIDE_VIEW_HEIGHT - 16));
  }

  /** Returns the SVG path of a track's heights, in a drawing that is 100 units wide. */
  public String profileOf(TrackMap.Line line) {
    StringBuilder path = new StringBuilder();
    boolean isJoined = false;
    for (TrackMap.Fix each : line.fixes()) {
      Long feet = each.feet();
      if (feet != null) {
        path.append(
            String.format(
                Locale.ROOT,
                "%s%.2f %d",
                isJoined ? "L" : "M",
                percent(Instant.ofEpochMilli(each.atMs())),
                y(feet)));
      }
      isJoined = feet != null;
    }
    return path.toString();
  }

  /**
   * Returns one label for each name among the tracks. It is centred on the first part of a line
   * that has room, so that it cannot be taken for that of a line just above or below.
   */
  public List<NameLabel> namesOf(List<TrackMap.Line> lines) {
    List<NameLabel> labels = new ArrayList<>();
    for (TrackMap.Line line : lines) {
      if (labels.stream().noneMatch(each -> each.text().equals(line.name()))) {
        line.fixes().stream()
            .flatMap(fix ->
                Stream.ofNullable(fix.feet())
                    .map(feet ->
                        new NameLabel(
                            line.name(),
                            percent(Instant.ofEpochMilli(fix.atMs())),
                            y(feet) + NAME_HEIGHT / 3)))
            .filter(label -> label.end() <= 100 && labels.stream().noneMatch(label::overlaps))
            .findFirst()
            .ifPresent(labels::add);
      }
    }
    return labels;
  }

  /** Returns the SVG path of the volumes that are declared in flight levels. */
  String profileOf(List<FlightViews.Volume> volumes) {
    return volumes.stream()
        .filter(each -> each.band().atStandardPressure())
        .map(each ->
            String.format(
                Locale.ROOT,
                "M%.2f %dH%.2fV%dH%1$.2fZ",
                percent(each.start()),
                y((double) each.band().ceiling()),
                percent(each.end()),
                y((double) each.band().floor())))
        .collect(Collectors.joining());
  }

  /**
   * Places the events that lie on the axis. The earlier in the list have the first claim to a
   * label.
   */
  List<Mark> place(List<Event> events) {
    record Span(int baseline, double left, double right) {}

    List<Span> taken = new ArrayList<>();
    Map<String, Integer> counts = new HashMap<>();
    List<Mark> marks = new ArrayList<>();
    for (Event each : events) {
      if (each.at().isBefore(from)
          || each.at().isAfter(to)
          || counts.merge(each.party(), 1, Integer::sum) > MARKS_PER_PARTY_MAX) {
        continue;
      }
      double x = percent(each.at());
      double width = CHARACTER_PERCENT * (each.text().length() + 1);
      String anchor = x < width / 2 ? "start" : x > 100 - width / 2 ? "end" : "middle";
      double left = anchor.equals("start") ? x : anchor.equals("end") ? x - width : x - width / 2;
      int baseline =
          LABEL_BASELINES.stream()
              .filter(row ->
                  taken.stream()
                      .noneMatch(span ->
                          span.baseline() == row
                              && left < span.right()
                              && span.left() < left + width))
              .findFirst()
              .orElse(0);
      taken.add(new Span(baseline, left, left + width));
      marks.add(new Mark(each, x(each.at()), baseline, anchor));
    }
    return marks;
  }
}
