package hotline.safetynet;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.safetynet.danger.AircraftCondition;
import hotline.safetynet.danger.Answer;
import hotline.safetynet.danger.Aspect;
import hotline.safetynet.danger.Check;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerEvent;
import hotline.safetynet.danger.DangerFacts;
import hotline.safetynet.danger.DangerKind;
import hotline.safetynet.danger.DangerRegister;
import hotline.safetynet.danger.Dangers;
import hotline.safetynet.danger.Evidence;
import hotline.safetynet.danger.Finding;
import hotline.safetynet.danger.Ration;
import hotline.traffic.track.Contacts;
import hotline.traffic.track.LostContact;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DangersTest {
  private static final long SECOND_US = 1_000_000;

  private record ScriptedCheck(List<Finding> findings, Function<Danger, Answer> answers)
      implements Check {
    @Override
    public Answer answerFor(Danger danger) {
      return answers.apply(danger);
    }
  }

  private final DangerRegister register = new DangerRegister(() -> {});
  private final Dangers dangers = register.of(DangerKind.DEVIATION, "");

  private static Answer clear(Danger danger) {
    return new Answer.Clear(danger.facts(), Evidence.SEEN_CLEAR);
  }

  private static Finding finding(String name, Ration ration) {
    var aircraft = new DangerFacts.Involved(name, name, true, false);
    return new Finding(DangerFacts.of(new AircraftCondition(name, "", 0), aircraft, null))
        .with(new Aspect(DangerEvent.Type.RAISED, "", 0), ration);
  }

  private static void update(
      Dangers of, long second, List<Finding> findings, Function<Danger, Answer> answers) {
    of.update(new ScriptedCheck(findings, answers), second * SECOND_US, second * SECOND_US);
  }

  @Test
  void unknownDangerSoundsOnceAndIsListedForAShift() {
    Function<Danger, Answer> unknown =
        each -> new Answer.Unknown(each.facts(), new LostContact(List.of("A"), "feed", 0), false);
    long shiftS = Contacts.LOST_RETENTION_US / SECOND_US;
    update(dangers, 0, List.of(finding("A", Ration.NONE)), unknown);
    update(dangers, 1, List.of(), unknown);
    update(dangers, shiftS, List.of(), unknown);
    assertThat(dangers.list())
        .singleElement()
        .returns(2, Danger::revision)
        .returns(false, Danger::hasEnded);
    update(dangers, shiftS + 1, List.of(), unknown);
    assertThat(dangers.list()).isEmpty();
    assertThat(dangers.unsaved().getFirst().events().getLast().detail()).isEqualTo("EXPIRED");
  }

  @Test
  void endIsRecordedWithItsEvidenceAndAReturnSoundsAgain() {
    update(dangers, 0, List.of(finding("A", Ration.NONE)), DangersTest::clear);
    update(dangers, 1, List.of(), DangersTest::clear);
    update(dangers, 2, List.of(finding("A", Ration.NONE)), DangersTest::clear);
    assertThat(dangers.list().getFirst().events())
        .extracting(each -> each.type() + " " + each.revision() + " " + each.detail())
        .containsExactly("RAISED 1 ", "ENDED 1 SEEN_CLEAR", "RAISED 2 ");
  }

  /** Two checks share a ration. The second runs so rarely that it misses the first one's turns. */
  @ParameterizedTest
  @ValueSource(ints = {1, 7})
  void everyBriefDangerOfAFloodGetsASoundThatBeginsAfterIt(int periodS) {
    var random = new SplittableRandom(periodS);
    Dangers slow = register.of(DangerKind.EMERGENCY, "");
    Map<String, Integer> soundsByCause = new HashMap<>();

    for (int second = 0; second < 1_000; second++) {
      for (Dangers each : second % periodS == 0 ? List.of(dangers, slow) : List.of(dangers)) {
        boolean arises = second < 900 && random.nextInt(4) == 0;
        update(
            each,
            second,
            arises
                ? List.of(finding("A" + second, new Ration(Ration.Kind.SPOOFING, "")))
                : List.of(),
            DangersTest::clear);
      }
      int now = second;
      register.stream().forEach(each -> soundsByCause.putIfAbsent(each.cause(), now));
    }

    assertThat(register.stream())
        .hasSizeGreaterThan(200)
        .allSatisfy(each ->
            assertThat(
                    soundsByCause.getOrDefault(each.cause(), Integer.MAX_VALUE)
                        - each.raisedUs() / SECOND_US)
                .isBetween(0L, 60L + periodS));
    assertThat(soundsByCause).hasSizeLessThanOrEqualTo(periodS == 1 ? 16 : 32);
  }
}
