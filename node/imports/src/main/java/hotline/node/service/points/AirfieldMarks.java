package hotline.node.service.points;

import hotline.api.query.PointApi.AirfieldQuestion;
import hotline.api.query.PointApi.PointSource;
import hotline.api.request.PointRequest;
import hotline.node.points.ListedPlace;
import hotline.node.points.PointList;
import hotline.node.points.PointStore;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Asks which points are airfields, and stores the answers. The question stays open until it is
 * answered, and is asked once for the points that were loaded together.
 */
final class AirfieldMarks {
  private static final int NAMES_MAX = 5;

  private AirfieldMarks() {}

  /** Returns the open question about the list that was loaded last, if there is one. */
  static Optional<AirfieldQuestion> questionIn(PointList list) {
    List<ListedPlace> open = list.search("").stream().filter(AirfieldMarks::isOpen).toList();
    return open.stream()
        .map(ListedPlace::changed)
        .max(Comparator.naturalOrder())
        .map(Instant::toString)
        .map(id -> {
          List<ListedPlace> points = openIn(id, list);
          return new AirfieldQuestion(id, points.size(), firstNamesOf(points));
        });
  }

  private static boolean isOpen(ListedPlace place) {
    return !place.isStretch() && place.airfield() == null && place.source() == PointSource.FILE;
  }

  private static List<ListedPlace> openIn(String id, PointList list) {
    return list.search("").stream()
        .filter(it -> isOpen(it) && it.changed().toString().equals(id))
        .toList();
  }

  private static List<String> firstNamesOf(List<ListedPlace> points) {
    return points.stream().map(ListedPlace::name).distinct().limit(NAMES_MAX).toList();
  }

  /** Marks or unmarks points, or throws {@link BadInput} if the request denotes none. */
  static Sentence mark(PointRequest.Mark request, PointStore store) {
    List<ListedPlace> chosen = new ArrayList<>();
    store.change(list -> {
      chosen.addAll(pointsOf(request, list));
      return list.withMarks(Set.copyOf(chosen)::contains, request.airfield());
    });
    if (!request.airfield()) {
      return Sentence.of("points.unmarked", chosen.size());
    }
    return describe(chosen.stream().map(it -> it.withSite(true, it.elevationFt())).toList());
  }

  private static List<ListedPlace> pointsOf(PointRequest.Mark request, PointList list) {
    List<ListedPlace> points;
    if (request.name() != null && request.list() == null) {
      points = list.named(request.name()).stream().filter(it -> !it.isStretch()).toList();
    } else if (request.list() != null && request.name() == null) {
      points = openIn(request.list(), list);
    } else {
      throw new BadInput("points.name-or-list");
    }
    if (points.isEmpty()) {
      throw new BadInput(request.name() == null ? "points.answered" : "points.no-point");
    }
    return points;
  }

  /** Says how many of some saved entries are airfields, and what is not known about them yet. */
  static Sentence describe(List<ListedPlace> saved) {
    List<ListedPlace> airfields = saved.stream().filter(ListedPlace::servesAsAirfield).toList();
    List<ListedPlace> withoutElevation =
        airfields.stream().filter(it -> it.elevationFt() == null).toList();
    long openCount = saved.stream().filter(AirfieldMarks::isOpen).count();
    Sentence text =
        airfields.isEmpty() ? Sentence.EMPTY : Sentence.of("points.marked", airfields.size());
    if (!withoutElevation.isEmpty()) {
      text =
          text.followedBy(
              Sentence.of(
                  "points.no-elevation", withoutElevation.size(), firstNamesOf(withoutElevation)));
    }
    return openCount == 0 ? text : text.followedBy(Sentence.of("points.ask-airfields", openCount));
  }
}
