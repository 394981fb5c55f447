package hotline.node.service.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.traffic.report.Place;
import hotline.traffic.watch.Advice;
import hotline.traffic.watch.AircraftAdvice;
import hotline.traffic.watch.AvoidingAction;
import hotline.traffic.watch.Manoeuvre;
import hotline.traffic.watch.Surroundings;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdviceTextTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          TURN_RIGHT | 240 | 59 | TURN RIGHT 60°, TRACK 240 TRUE | TURN RIGHT, TRACK 240
          TURN_LEFT | 5 | 2 | MAINTAIN TRACK 005 TRUE | TURN LEFT, TRACK 005
          CLIMB | 19000 | 1040 | CLIMB TO FL190 | CLIMB TO FL190
          CLIMB | 18000 | 1000 | CLIMB BY 1000 FT | CLIMB TO FL180
          CLIMB | 3000 | 780 | CLIMB BY 800 FT | CLIMB TO FL030
          CLIMB | 3000 | 20 | MAINTAIN LEVEL FLIGHT | CLIMB TO FL030
          DESCEND | 18000 | 1000 | DESCEND TO FL180 | DESCEND TO FL180
          DESCEND | 17000 | 900 | DESCEND BY 900 FT (LAST RESORT: TERRAIN NOT CHECKED) | DESCEND TO FL170
          STOP_CLIMB_OR_DESCENT | 4500 | 300 | LEVEL OFF WITHIN 300 FT | LEVEL OFF AT FL045
          """)
  void cardHasRadioWordsWhileTheWarningKeepsItsWording(
      Manoeuvre manoeuvre, int target, int remaining, String onCard, String inWarning) {
    AvoidingAction action = new AvoidingAction(manoeuvre, target);
    Advice.Point point = new Advice.Point(0, new Place(0, 0), target);
    Advice outcome =
        new Advice(
            "a", manoeuvre, 360, target, Advice.Effect.SOLVES, List.of(), List.of(point, point));
    AircraftAdvice advice =
        new AircraftAdvice("a", action, outcome, 0, null, remaining, 0, false, null, null);
    assertThat(AdviceText.describe(advice, Surroundings.UNKNOWN)).hasToString(onCard);
    assertThat(AlertText.describeAction(action)).hasToString(inWarning);
  }
}
