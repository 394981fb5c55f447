package hotline.node.service.guidance;

import hotline.alarms.SpokenLevels;
import hotline.alarms.SpokenTimes;
import hotline.alarms.TitleNames;
import hotline.api.input.SortieText;
import hotline.node.base.Micros;
import hotline.node.own.FlightChangeStore.Changes;
import hotline.node.own.FlightChangeStore.Instruction;
import hotline.node.own.FlightChangeStore.Resumption;
import hotline.text.Sentence;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Words the changes in flight for a pilot, and for the officer who checks them. */
public final class ChangePhrases {
  private ChangePhrases() {}

  /** Returns a change in the words of radiotelephony, with its levels as they are written. */
  public static Sentence summarise(Instruction change, SpokenPlaces places) {
    return describe(change, Sentence::verbatim, places::of);
  }

  /** Summarises all that a pilot has yet to be told. */
  public static Sentence summarise(Changes changes, SpokenPlaces places) {
    return describe(changes, Sentence::verbatim, places::of);
  }

  /** Returns all that a pilot has yet to be told, as it is read out. */
  static Sentence speak(Changes changes, SpokenPlaces places) {
    return describe(changes, AmendmentWording::speak, places::of);
  }

  private static Sentence describe(
      Changes changes, Function<String, Sentence> levels, Function<String, ?> places) {
    return Sentence.join(
        ", ",
        Stream.concat(
                changes.cancelled().stream()
                    .map(each -> Sentence.of("say.change.cancel", time(each.atUs())))
                    .distinct(),
                changes.untold().stream().map(each -> describe(each, levels, places)))
            .toList());
  }

  private static Sentence describe(
      Instruction change, Function<String, Sentence> levels, Function<String, ?> places) {
    Object place = places.apply(change.place());
    Sentence maintain =
        change.level().isEmpty()
            ? Sentence.EMPTY
            : maintain(change.climbs(), levels.apply(change.level()));
    Resumption resumes = change.resumes();
    Sentence words =
        switch (change.change()) {
          case LEVEL ->
              resumes == null
                  ? maintain
                  : thenResume(
                      maintain,
                      resumes.point(),
                      places.apply(resumes.place()),
                      maintain(
                          directionBetween(change.level(), resumes.level()),
                          levels.apply(resumes.level())));
          case STAY ->
              change.isOnGround()
                  ? Sentence.of("say.change.departure", place, time(change.untilUs()))
                  : Sentence.of("say.change.stay", place, time(change.untilUs()));
          case LEAVE ->
              change.isOnGround()
                  ? Sentence.of("say.change.depart", place)
                  : Sentence.of("say.change.leave", place);
          case RETURN -> Sentence.of("say.change.return", place);
          case DIVERT, DECLARE, AS_FLOWN ->
              change.level().isEmpty()
                  ? Sentence.of("say.change.divert", place)
                  : Sentence.join(", ", List.of(Sentence.of("say.change.divert", place), maintain));
        };
    return change.atUs() == 0 ? words : Sentence.of("say.change.at", time(change.atUs()), words);
  }

  private static Sentence thenResume(
      Sentence maintain, Resumption.Point point, Object place, Sentence level) {
    return switch (point) {
      case PASSING -> Sentence.of("say.change.until", maintain, place, level);
      case ENTERING_HOLD -> Sentence.of("say.change.enter-hold", maintain, place, level);
      case LEAVING_HOLD -> Sentence.of("say.change.leave-hold", maintain, level);
    };
  }

  /**
   * Returns the instruction to climb, to descend or, if the direction is 0, to maintain a level.
   */
  static Sentence maintain(int direction, Sentence level) {
    if (direction != 0 && level.key().equals("say.block")) {
      return direction > 0
          ? Sentence.of("say.change.climb.block", level)
          : Sentence.of("say.change.descend.block", level);
    }
    return direction == 0
        ? Sentence.of("say.change.maintain", level)
        : direction > 0
            ? Sentence.of("say.change.climb", level)
            : Sentence.of("say.change.descend", level);
  }

  /**
   * Returns 1 or -1 if an aircraft must climb or descend from one level or block to another, and 0
   * if it need not or that is not known. A flight level counts as in the standard atmosphere.
   */
  static int directionBetween(String from, String to) {
    List<Double> before = nominalLimitsOf(from);
    List<Double> after = nominalLimitsOf(to);
    if (before.size() < 2 || after.size() < 2) {
      return 0;
    }
    return before.getLast() < after.getFirst() ? 1 : before.getFirst() > after.getLast() ? -1 : 0;
  }

  private static List<Double> nominalLimitsOf(String level) {
    return SortieText.limitsOf(level).stream()
        .flatMap(each -> SpokenLevels.nominalFeetOf(each).stream())
        .toList();
  }

  /** Returns the minute that begins at or before a time, as it is read out. */
  static TitleNames.Identifier time(long us) {
    return SpokenTimes.minuteOf(Micros.toInstant(us));
  }
}
