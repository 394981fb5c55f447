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

/** Presents the legs of a sortie. */
public final class SortieLegs {
  private SortieLegs() {}

  /** Returns the places in the order of flight, with the duration of each stay or stop. */
  static Sentence describePlaces(EnteredSortie sortie) {
    List<Sentence> places = new ArrayList<>(List.of(Sentence.verbatim(sortie.origin())));
    for (Leg leg : sortie.legs()) {
      Duration duration = Duration.between(leg.span().start(), leg.span().end());
      if (leg.kind() == Kind.TRANSIT) {
        places.add(Sentence.verbatim(leg.place()));
      } else if (duration.isPositive()) {
        String key = leg.kind() == Kind.STAY ? "sortie.stay-at" : "sortie.stop-at";
        places.add(Sentence.of(key, places.removeLast(), duration));
      }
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
