package hotline.cli.demo;

import hotline.cli.demo.DemoContext.Pair;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.node.api.AnswerWord;
import hotline.node.api.MessageRequest;
import hotline.node.api.NoticeRequest;
import hotline.node.api.Views;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * An officer on each side answers each conflict: WILCO with one shift, or UNABLE. A shift has to be
 * clear of every notice of the other side that the node knows. If it were clear of the one in the
 * conflict alone, new conflicts would appear while old ones are solved, and the run need not end.
 */
final class AmendmentsChapter implements Chapter {
  private static final int SAID_ALOUD = 4;
  private static final int AT_ONCE = 4;

  private final Set<Pair> unable = new HashSet<>();
  private int conflicts;
  private int left;
  private int wilco;
  private int unableNotices;

  @Override
  public String title() {
    return "Amendments: the notice ordered later moves";
  }

  @Override
  public void play(DemoContext demo) {
    conflicts = demo.north().line().conflicts(false).size();
    demo.say(
        "Of each pair the node whose notice came first has named it (CONFLICT); the other side's"
            + " officer answers.");
    boolean more = true;
    while (more) {
      more = false;
      for (DemoParty side : demo.sides()) {
        more |= answerAll(demo, side);
        ConflictsChapter.settle(demo);
      }
    }
    left = demo.north().line().conflicts(false).size();
    demo.say(
        ("%s moved by one shift each (WILCO); %s could not: from %s conflicts to %s, "
                + "each of them shown UNABLE.")
            .formatted(
                QuantityText.count(wilco, "notice"),
                unableNotices,
                QuantityText.count(conflicts),
                QuantityText.count(left)));
  }

  /** An officer's answer for a notice that has to move. */
  record Answered(String entity, List<Views.Conflict> conflicts, DemoFlight.@Nullable ShiftBy by) {}

  /**
   * A side's officer answers all conflicts that ask for it, a few at once: while the other side
   * does nothing, moving one notice does not matter to another of the same side.
   */
  private boolean answerAll(DemoContext demo, DemoParty side) {
    Map<String, List<Views.Conflict>> toMove = new LinkedHashMap<>();
    for (Views.Conflict each : side.line().conflicts(false)) {
      if (each.toBeAnsweredHere()) {
        toMove.computeIfAbsent(each.ownEntity(), _ -> new ArrayList<>()).add(each);
      }
    }
    Map<String, Answered> answers = new ConcurrentHashMap<>();
    try (ParallelCalls together = new ParallelCalls(AT_ONCE)) {
      toMove.forEach((entity, conflicts) ->
          together.run(() -> answers.put(entity, answer(side, entity, conflicts))));
    }
    toMove.keySet().forEach(entity -> note(demo, side, answers.get(entity)));
    return !toMove.isEmpty();
  }

  /** The answer to the first conflict that asks a side for one; empty if none does. */
  static Optional<Answered> answerFirst(DemoParty side) {
    return side.line().conflicts(false).stream()
        .filter(Views.Conflict::toBeAnsweredHere)
        .findFirst()
        .map(each -> answer(side, each.ownEntity(), List.of(each)));
  }

  private static Answered answer(DemoParty side, String entity, List<Views.Conflict> conflicts) {
    Optional<NoticeRequest.Shift> found = side.line().findShift(entity);
    if (found.isEmpty()) {
      for (Views.Conflict each : conflicts) {
        String message = Objects.requireNonNull(each.messageId());
        side.mustSay(
            "answer UNABLE",
            new MessageRequest.Answer(
                message, AnswerWord.UNABLE, "No shift that the terms allow clears it."));
      }
      return new Answered(entity, conflicts, null);
    }
    Long feet = found.get().verticalFeet();
    Long seconds = found.get().seconds();
    side.mustSay(
        "amend a notice",
        new NoticeRequest.Shift(entity, feet, seconds, conflicts.getFirst().messageId()));
    return new Answered(
        entity,
        conflicts,
        new DemoFlight.ShiftBy(feet == null ? 0 : feet, seconds == null ? 0 : seconds));
  }

  /** Keeps the answers, and tells the first few. */
  private void note(DemoContext demo, DemoParty side, @Nullable Answered answered) {
    if (answered == null) {
      throw new DemoException(side.title() + " left a conflict unanswered.");
    }
    DemoFlight.ShiftBy by = answered.by();
    Views.Conflict first = answered.conflicts().getFirst();
    if (by == null) {
      answered.conflicts().forEach(each -> unable.add(demo.pair(side, each)));
      unableNotices++;
      tell(
          demo,
          unableNotices,
          "%s: UNABLE to %s, no allowed shift clears %s."
              .formatted(
                  side.title(),
                  QuantityText.list(
                      answered.conflicts().stream().map(Views.Conflict::reference).toList()),
                  first.ownReference()),
          Tone.CARE);
    } else {
      demo.flights(side).computeIfPresent(answered.entity(), (_, flight) -> flight.shifted(by));
      wilco++;
      tell(
          demo,
          wilco,
          "%s: WILCO to %s, %s flies %s."
              .formatted(side.title(), first.reference(), first.ownReference(), by),
          Tone.PLAIN);
    }
  }

  private static void tell(DemoContext demo, int count, String sentence, Tone tone) {
    if (count <= SAID_ALOUD) {
      demo.say(sentence, tone);
    } else if (count == SAID_ALOUD + 1) {
      demo.more("and so on …");
    }
  }

  @Override
  public List<String> story(DemoContext demo) {
    return List.of(
        "Moving one flight solves %s. The %s that no move solves stay on both screens."
            .formatted(QuantityText.count(conflicts - left), QuantityText.count(left)));
  }

  @Override
  public void check(DemoContext demo, DemoChecks checks) {
    Set<Pair> shown =
        ConflictsChapter.pairs(demo, demo.north(), demo.north().line().conflicts(false));
    checks.that(
        unable.containsAll(shown),
        "what is still a conflict was answered UNABLE (" + shown.size() + "), all of it");
    Set<Pair> losses = ConflictsChapter.losses(demo);
    checks.that(
        shown.containsAll(losses),
        "the tracks, flown as amended: "
            + losses.size()
            + " pairs inside the minima, all of them shown UNABLE");
    long amended =
        demo.sides().stream()
            .flatMap(side -> side.line().notices(false).stream())
            .filter(notice -> notice.own() && notice.version() > 1)
            .count();
    checks.that(amended == wilco, amended + " notices were amended, each by one shift");
  }
}
