package hotline.safetynet.danger;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.traffic.track.LostContact;
import hotline.traffic.watch.Cause;
import hotline.traffic.watch.Course;
import hotline.traffic.watch.Situation;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DangerLifeTest {
  private static final long SECOND_US = 1_000_000;
  private static final Aspect PREDICTED = new Aspect(DangerEvent.Type.RAISED, "", 0);
  private static final Aspect INFRINGED = new Aspect(DangerEvent.Type.INFRINGED, "", 0);
  private static final Ration FLOOD = new Ration(Ration.Kind.SPOOFING, "");
  private static final LostContact LOSS = new LostContact(List.of("b"), "feed", 0);
  private static final DangerFacts FACTS =
      new DangerFacts(
          new Situation(1, "a", "b", Situation.State.PREDICTED, Cause.STRAIGHT, 0, 0, 0, 0, 0),
          null,
          null,
          List.of(
              new DangerFacts.Involved("a", null, true, false),
              new DangerFacts.Involved("b", null, false, false)),
          true,
          false,
          null);

  private final DangerRegister register = new DangerRegister(() -> {});
  private final Dangers dangers = register.of(DangerKind.ALERT, "");

  private static Finding present(Aspect... aspects) {
    var found = new Finding(FACTS);
    Stream.of(aspects).forEach(found::with);
    return found;
  }

  private static Finding silent(Aspect aspect) {
    return present().with(aspect, Treatment.Quiet.SILENT);
  }

  /** Applies an answer, and returns the danger. */
  private Danger at(int second, Answer answer) {
    dangers.update(
        new Check() {
          @Override
          public List<Finding> findings() {
            return answer instanceof Finding found ? List.of(found) : List.of();
          }

          @Override
          public Answer answerFor(Danger danger) {
            return answer;
          }
        },
        second * SECOND_US,
        second * SECOND_US);
    return dangers.list().getFirst();
  }

  private int soundsAt(int second, Answer answer) {
    return at(second, answer).soundCount();
  }

  @Test
  void eachNewAspectSoundsOnce() {
    assertThat(soundsAt(0, present(PREDICTED))).isEqualTo(1);
    assertThat(soundsAt(1, present(PREDICTED))).isEqualTo(1);
    assertThat(soundsAt(2, present(PREDICTED, INFRINGED))).isEqualTo(2);
    assertThat(soundsAt(3, present(PREDICTED, INFRINGED))).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"15, 1", "16, 2"})
  void aspectSoundsAgainOnlyAfterAnAbsence(int absentS, int sounds) {
    at(0, present(PREDICTED, INFRINGED));
    at(absentS, present(PREDICTED));

    assertThat(soundsAt(absentS + 1, present(PREDICTED, INFRINGED))).isEqualTo(sounds);
  }

  @Test
  void unrefutedAspectIsKeptButNotGained() {
    assertThat(soundsAt(0, present(PREDICTED).withUnrefuted(INFRINGED))).isEqualTo(1);
    assertThat(soundsAt(1, present(PREDICTED, INFRINGED))).isEqualTo(2);
    at(60, present(PREDICTED).withUnrefuted(INFRINGED));
    at(120, Finding.unchanged(FACTS));

    assertThat(soundsAt(121, present(PREDICTED, INFRINGED))).isEqualTo(2);
  }

  @Test
  void silentAspectIsListedAndSoundsOnceItShould() {
    assertThat(at(0, silent(PREDICTED)))
        .returns(1, Danger::revision)
        .returns(0, Danger::soundCount);
    assertThat(at(1, present(PREDICTED)))
        .returns(2, Danger::revision)
        .returns(1, Danger::soundCount);
  }

  @Test
  void coveredAspectNeverSounds() {
    at(0, present().with(PREDICTED, Treatment.Quiet.COVERED));

    assertThat(soundsAt(1, present(PREDICTED))).isZero();
  }

  @Test
  void soundAnnouncesAForeseenAspect() {
    at(0, present(PREDICTED).with(INFRINGED, Treatment.Quiet.FORESEEN));

    assertThat(soundsAt(1, present(PREDICTED, INFRINGED))).isEqualTo(1);
  }

  @Test
  void lostContactSoundsOnceAndSoDoesItsReturn() {
    at(0, present(PREDICTED));

    assertThat(soundsAt(1, new Answer.Unknown(FACTS, LOSS, false))).isEqualTo(2);
    assertThat(soundsAt(2, new Answer.Unknown(FACTS, LOSS, false))).isEqualTo(2);
    assertThat(soundsAt(3, present(PREDICTED))).isEqualTo(3);
  }

  @Test
  void lostContactThatAnotherCheckCoversIsSilent() {
    at(0, silent(PREDICTED));

    assertThat(soundsAt(1, new Answer.Unknown(FACTS, LOSS, false, true))).isZero();
  }

  @Test
  void endIsSilentAndAReturnSounds() {
    at(0, present(PREDICTED));

    assertThat(at(1, new Answer.Clear(FACTS, Evidence.SEEN_CLEAR)))
        .returns(true, Danger::hasEnded)
        .returns(1, Danger::soundCount);
    assertThat(soundsAt(2, present(PREDICTED))).isEqualTo(2);
  }

  @Test
  void rationedAspectWaitsForItsTurn() {
    at(0, present().with(PREDICTED, FLOOD));

    assertThat(soundsAt(59, present().with(PREDICTED, FLOOD).with(INFRINGED, FLOOD))).isEqualTo(1);
    assertThat(soundsAt(60, present().with(PREDICTED, FLOOD).with(INFRINGED, FLOOD))).isEqualTo(2);
  }

  private static Finding step(Aspect... aspects) {
    Finding found = present(aspects);
    found.joinsSound = true;
    return found;
  }

  @Test
  void stepJoinsItsSoundOnlyWhileThatIsUnacknowledged() {
    register.setAcknowledgements(_ -> false);
    long number = at(0, step(PREDICTED)).number();
    dangers.soundForAdvice(number, "a", 0);
    Danger joined = at(10, step(PREDICTED, INFRINGED));
    assertThat(joined).returns(1, Danger::revision).returns(1, Danger::soundCount);
    assertThat(joined.has(DangerEvent.Type.INFRINGED, 1)).isTrue();

    at(11, step(PREDICTED, INFRINGED));
    register.setAcknowledgements(_ -> true);
    assertThat(soundsAt(12, step(PREDICTED, INFRINGED))).isEqualTo(1);
    assertThat(soundsAt(13, step(PREDICTED, INFRINGED, Aspect.of(Course.Threat.COLLISION_COURSE))))
        .isEqualTo(2);
  }

  @Test
  void acknowledgementThatCrossesAStepDoesNotCoverIt() {
    register.setAcknowledgements(_ -> false);
    at(0, step(PREDICTED));
    at(10, step(PREDICTED, INFRINGED));
    register.setAcknowledgements(each -> each.revision() == 1);

    assertThat(soundsAt(11, step(PREDICTED, INFRINGED))).isEqualTo(2);
  }

  @Test
  void lostContactJoinsNoSound() {
    register.setAcknowledgements(_ -> false);
    at(0, step(PREDICTED));

    assertThat(soundsAt(10, new Answer.Unknown(FACTS, LOSS, false))).isEqualTo(2);
  }

  @Test
  void restoredDangerIsALostContactThatSounds() {
    dangers.restore(at(0, present(PREDICTED)), SECOND_US);

    assertThat(dangers.list().getFirst())
        .returns(2, Danger::soundCount)
        .returns(false, Danger::isOpen)
        .returns(false, Danger::hasEnded);
  }

  @Test
  void cancelledAdviceSoundsOnlyInAnAlertThatAWarningHasMadeAudible() {
    long number = at(0, silent(PREDICTED)).number();
    dangers.soundForAdvice(number, "a", SECOND_US);
    assertThat(dangers.list().getFirst().soundCount()).isZero();

    dangers.soundForWarning(number, 2 * SECOND_US);
    dangers.soundForAdvice(number, "a", 3 * SECOND_US);
    assertThat(dangers.list().getFirst().soundCount()).isEqualTo(2);
  }
}
