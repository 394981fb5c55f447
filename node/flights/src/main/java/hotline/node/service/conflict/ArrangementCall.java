package hotline.node.service.conflict;

import hotline.alarms.SpokenLevels;
import hotline.alarms.SpokenTimes;
import hotline.line.base.EntityId;
import hotline.line.message.Arrangement;
import hotline.node.base.Micros;
import hotline.text.Sentence;

/** Words one pilot's part of an arrangement as a radio call. */
public final class ArrangementCall {
  private ArrangementCall() {}

  /**
   * Returns what the pilot of one of the two flights has to do. A time is rounded to the safe side.
   */
  public static Sentence of(Arrangement arrangement, EntityId flight) {
    return switch (arrangement.method()) {
      case Arrangement.Vertical(EntityId upper, var atOrAbove, var atOrBelow) ->
          upper.equals(flight)
              ? Sentence.of("arrangement.pilot.above", SpokenLevels.asLimit(atOrAbove.text()))
              : Sentence.of("arrangement.pilot.below", SpokenLevels.asLimit(atOrBelow.text()));
      case Arrangement.Sequential(EntityId first, long leftByUs, long notBeforeUs) ->
          first.equals(flight)
              ? Sentence.of(
                  "arrangement.pilot.first", SpokenTimes.minuteOf(Micros.toInstant(leftByUs)))
              : Sentence.of(
                  "arrangement.pilot.second",
                  SpokenTimes.minuteOf(Micros.toInstant(notBeforeUs).plusSeconds(59)));
      case Arrangement.InWords(String words) -> Sentence.verbatim(words);
    };
  }
}
