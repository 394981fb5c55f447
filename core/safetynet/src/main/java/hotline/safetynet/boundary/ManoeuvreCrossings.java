package hotline.safetynet.boundary;

import hotline.line.terms.AgreedLine;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.watch.Advice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the agreed lines across which a manoeuvre would lead. This class is thread-safe. */
public final class ManoeuvreCrossings {
  private final String party;
  private volatile List<WatchedLine> prepared = List.of();

  public ManoeuvreCrossings(String party) {
    this.party = party;
  }

  /**
   * Returns the titles of the lines at which an aircraft of this party would raise a warning if it
   * flew a manoeuvre.
   */
  public List<String> find(
      Advice manoeuvre, List<AgreedLine> agreed, TrafficPicture picture, long datumMarginFt) {
    if (!picture.isOwn(manoeuvre.aircraft()) || manoeuvre.way().isEmpty()) {
      return List.of();
    }
    boolean isGeometric = picture.scene().isGeometricOnly(manoeuvre.aircraft());
    List<PathFix> path =
        manoeuvre.way().stream().map(each -> PathFix.of(each, isGeometric)).toList();
    return prepare(agreed).stream()
        .filter(line ->
            crossingsOf(line, path).stream()
                .anyMatch(edge ->
                    !line.isOurSide(edge.toLeft())
                        && line.appliesAt(edge.fix(), datumMarginFt)
                        && !isDeclared(manoeuvre.aircraft(), edge.fix(), picture, datumMarginFt)))
        .map(line -> line.agreed.title())
        .toList();
  }

  private List<WatchedLine> prepare(List<AgreedLine> agreed) {
    List<AgreedLine> lines =
        agreed.stream().filter(each -> each.sort() == AgreedLine.Sort.LINE).toList();
    List<WatchedLine> known = prepared;
    if (!known.stream().map(each -> each.agreed).toList().equals(lines)) {
      known = lines.stream().map(each -> new WatchedLine(each, party)).toList();
      prepared = known;
    }
    return known;
  }

  private static List<LinePassage.Edge> crossingsOf(WatchedLine line, List<PathFix> path) {
    var passage = new LinePassage(line, path.getFirst());
    List<LinePassage.Edge> edges = new ArrayList<>();
    for (PathFix each : path.subList(1, path.size())) {
      Optional.ofNullable(passage.moveTo(each)).ifPresent(edges::add);
    }
    Optional.ofNullable(passage.unconfirmed()).ifPresent(edges::add);
    return edges;
  }

  private static boolean isDeclared(
      String track, PathFix fix, TrafficPicture picture, long datumMarginFt) {
    return picture.flights().identified().get().stream()
        .filter(each -> each.tracks().contains(track))
        .flatMap(each -> each.volumes().stream())
        .anyMatch(each ->
            each.times().startUs() <= fix.timeUs()
                && fix.timeUs() <= each.times().endUs()
                && fix.mayBeWithin(each.heights(), 0, datumMarginFt)
                && each.footprint().contains(fix.point().toPosition()));
  }
}
