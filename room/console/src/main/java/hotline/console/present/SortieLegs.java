package hotline.console.present;

import hotline.api.view.EnteredSortie;
import hotline.api.view.EnteredSortie.Kind;
import hotline.api.view.EnteredSortie.Leg;
import hotline.console.page.Format;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Presents the legs of a sortie. */
public final class SortieLegs {
  /** The longest hold before a landing that counts as a descent. */
  private static final Duration DESCENT_MAX = Duration.ofMinutes(15);

  private SortieLegs() {}

  /**
   * Returns the stays of a sortie, except a short hold in which the aircraft descends over its
   * landing place. A return or a diversion can add such a hold.
   */
  public static List<Leg> orbitsOf(List<Leg> legs) {
    return IntStream.range(0, legs.size())
        .filter(i -> legs.get(i).kind() == Kind.STAY && !isDescent(legs, i))
        .mapToObj(legs::get)
        .toList();
  }

  private static boolean isDescent(List<Leg> legs, int stay) {
    EnteredSortie.Span span = legs.get(stay).span();
    return stay + 1 < legs.size()
        && legs.get(stay + 1).kind() == Kind.LANDING
        && !span.end().isAfter(span.start().plus(DESCENT_MAX));
  }

  /**
   * Returns the places in the order of flight, with the duration of each stay or stop. A change of
   * level divides a stay into several legs, whose durations are added.
   */
  static Sentence describePlaces(EnteredSortie sortie, Function<String, Sentence> names) {
    List<Sentence> places = new ArrayList<>(List.of(names.apply(sortie.origin())));
    List<Leg> legs = sortie.legs();
    Duration duration = Duration.ZERO;
    for (int i = 0; i < legs.size(); i++) {
      Leg leg = legs.get(i);
      duration = duration.plus(Duration.between(leg.span().start(), leg.span().end()));
      if (leg.kind() == Kind.STAY && i + 1 < legs.size() && legs.get(i + 1).kind() == Kind.STAY) {
        continue;
      }
      if (leg.kind() == Kind.TRANSIT) {
        places.add(names.apply(leg.place()));
      } else if (duration.isPositive()) {
        String key = leg.kind() == Kind.STAY ? "sortie.stay-at" : "sortie.stop-at";
        places.add(Sentence.of(key, places.removeLast(), duration));
      }
      duration = Duration.ZERO;
    }
    return Sentence.join(" → ", places);
  }

  /** Returns the time at which consecutive legs reach their last place, and leave it if later. */
  public static String timesOf(List<Leg> legs) {
    Leg first = legs.getFirst();
    Instant arrival = first.kind() == Kind.TRANSIT ? first.span().end() : first.span().start();
    return LevelText.range(minuteOf(arrival), minuteOf(legs.getLast().span().end()));
  }

  /** Returns the period of a leg. */
  public static String periodOf(Leg leg) {
    return LevelText.range(minuteOf(leg.span().start()), minuteOf(leg.span().end()));
  }

  /** Returns the time without its seconds, as in {@code 14:40}. */
  public static String minuteOf(Instant at) {
    return Format.clockTime(at).substring(0, "HH:mm".length());
  }
}
