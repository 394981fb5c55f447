package hotline.node.service.guidance;

import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import hotline.node.base.Micros;
import hotline.text.Sentence;
import hotline.alarms.TitleNames;
import java.time.ZoneOffset;
import hotline.node.own.FlightChangeStore.Instruction;

/** Words the changes in flight for a pilot, and for the officer who checks them. */
public final class ChangePhrases {
  private static final DateTimeFormatter SPOKEN_TIME = DateTimeFormatter.ofPattern("HHmm", Locale.ROOT).withZone(ZoneOffset.UTC);

  private ChangePhrases() {}

  /** Returns a change in the words of radiotelephony, with its levels as they are written. */
  public static Sentence summarise(Instruction change) {
    return describe(change, Sentence.verbatim(change.level()));
  }

  /** Returns a change as it is read out. */
  static Sentence speak(Instruction change) {
    return describe(change, change.level().isEmpty() ? Sentence.EMPTY : AmendmentWording.speak(change.level()));
  }

  private static Sentence describe(Instruction change, Sentence level) {
    var place = new TitleNames.Identifier(change.place());
    Sentence maintain = maintain(change.climbs(), level);
    Sentence words =
        switch (change.change()) {
          case LEVEL -> change.place().isEmpty() ? maintain : Sentence.of("say.change.until", maintain, place);
          case STAY ->
              change.isOnGround()
                  ? Sentence.of("say.change.departure", place, time(change.untilUs()))
                  : Sentence.of("say.change.stay", place, time(change.untilUs()));
          case LEAVE -> change.isOnGround() ? Sentence.of("say.change.depart", place) : Sentence.of("say.change.leave", place);
          case RETURN -> Sentence.of("say.change.return", place);
          case DIVERT, DECLARE ->
              change.level().isEmpty()
                  ? Sentence.of("say.change.divert", place)
                  : Sentence.join(", ", List.of(Sentence.of("say.change.divert", place), maintain));
        };
    return change.atUs() == 0 ? words : Sentence.of("say.change.at", time(change.atUs()), words);
  }

  /** Returns the instruction to climb, to descend or, if the direction is 0, to maintain a level. */
  static Sentence maintain(int direction, Sentence level) {
    return direction == 0
        ? Sentence.of("say.change.maintain", level)
        : direction > 0 ? Sentence.of("say.change.climb", level) : Sentence.of("say.change.descend", level);
  }

  /** Returns the minute that begins at or before a time, as it is read out. */
  static TitleNames.Identifier time(long us) {
    return new TitleNames.Identifier(SPOKEN_TIME.format(Micros.toInstant(us)));
  }
}
