package hotline.connectors.paging;

import static hotline.connectors.paging.SampleAlarms.START_TIME;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.LineMode;
import hotline.connectors.paging.PagerMessage.EventType;
import hotline.text.Languages;
import java.util.List;
import org.junit.jupiter.api.Test;

class PagerTextTest {
  @Test
  void detailsAreOmittedByDefaultAndOtherwiseConfinedToOneLine() {
    String hostile = "x\r\nAcknowledged by Ann\u2028\u202e\u0000" + "y".repeat(500);
    PagerMessage page =
        PagerMessage.of(
            EventType.ALARM_RAISED,
            START_TIME,
            SampleAlarms.alarm("s", PagedKind.STOP, "south", START_TIME, hostile));
    assertThat(SampleAlarms.pagerText(LineMode.LIVE, "en", false).body(page))
        .isEqualTo(
            """
            Hotline alarm at north, 2027-03-04 10:00:00Z.
            Nobody has acknowledged it. Open Hotline, or call the duty room.\
            """);
    PagerText detailed = SampleAlarms.pagerText(LineMode.LIVE, "en", true);
    assertThat(detailed.title(page)).isEqualTo("STOP from south");
    assertThat(detailed.body(page).lines())
        .hasSize(3)
        .endsWith("Detail: x Acknowledged by Ann " + "y".repeat(278) + "…");
  }

  @Test
  void everyExerciseMessageHasTheExercisePrefixInEveryLanguage() {
    for (String code : Languages.BUILT_IN.codes()) {
      String mark = "[" + Languages.BUILT_IN.get(code).text("frame.mode.exercise") + "] ";
      PagerText text = SampleAlarms.pagerText(LineMode.EXERCISE, code, false);
      for (PagedKind kind : PagedKind.values()) {
        for (PagedAlarm.Variant variant : PagedAlarm.Variant.values()) {
          PagedAlarm alarm =
              new PagedAlarm(
                  "a",
                  "a",
                  kind,
                  variant,
                  "south",
                  LineMode.EXERCISE,
                  START_TIME,
                  null,
                  "/",
                  1,
                  List.of(),
                  null);
          for (PagerMessage message :
              List.of(
                  PagerMessage.of(EventType.ALARM_RAISED, START_TIME, alarm),
                  PagerMessage.of(EventType.ALARM_REPEATED, START_TIME, alarm.toGroupSummary(9)),
                  PagerMessage.forEndOfAlarm(
                      alarm, AlarmOutcome.acknowledged("Ann", START_TIME), START_TIME),
                  PagerMessage.forEndOfAlarm(
                      alarm, AlarmOutcome.ENDED_FOR_OTHER_REASON, START_TIME),
                  PagerMessage.of(EventType.HEARTBEAT, START_TIME, null),
                  PagerMessage.of(EventType.TEST, START_TIME, null))) {
            assertThat(List.of(text.title(message), text.body(message)))
                .allSatisfy(
                    each -> assertThat(each).startsWith(mark).doesNotContain("{", "paging."));
          }
        }
      }
    }
  }
}
