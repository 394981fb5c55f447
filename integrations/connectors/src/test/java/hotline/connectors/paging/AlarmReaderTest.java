package hotline.connectors.paging;

import static hotline.connectors.paging.SampleAlarms.START_TIME;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.view.LineMode;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.BackstopFinding;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.TrafficViews;
import hotline.connectors.paging.PagerMessage.EventType;
import hotline.testkit.GateTest;
import hotline.text.Languages;
import hotline.text.Sentence;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AlarmReaderTest {
  private static final Sentence SECRET = Sentence.verbatim("3 NM north of Chur");

  /** Reads the given list with a pager that may send details. */
  private static List<PagedAlarm> read(Set<PagedKind> kinds, TodoItem... items) {
    Class<?>[] types = {LineApi.class, TodoApi.class};
    var api =
        (LineApi)
            Proxy.newProxyInstance(
                LineApi.class.getClassLoader(),
                types,
                (proxy, method, _) ->
                    method.getName().equals("todo")
                        ? proxy
                        : new TodoApi.Listing(List.of(items), Set.of()));
    return new AlarmReader(api, LineMode.LIVE, kinds, Languages.BUILT_IN.get("en"))
        .read()
        .sounding();
  }

  private static TodoItem reported(ItemKind kind, AlertState state) {
    var aircraft = new TrafficViews.Aircraft("4b1805", "NORTH1", 30_000, true);
    var alert =
        new ReportedAlert(
            "1",
            state,
            "south",
            "ab",
            "N-AAAAA",
            aircraft,
            null,
            START_TIME,
            START_TIME,
            SECRET,
            SECRET,
            null,
            null,
            null,
            null,
            null);
    return TodoItem.of(kind, "reported-south:1", alert, SECRET)
        .withParty("south")
        .withRaised(START_TIME);
  }

  private static String titleOf(PagedAlarm alarm) {
    return SampleAlarms.pagerText(LineMode.LIVE, "en", true)
        .title(PagerMessage.of(EventType.ALARM_RAISED, START_TIME, alarm));
  }

  @GateTest
  @Test
  void reportedAlertIsPagedInAGroupOfItsOwnWithoutDetails() {
    PagedAlarm alarm =
        read(EnumSet.of(PagedKind.TRAFFIC), reported(ItemKind.REPORTED_ALERT, AlertState.PREDICTED))
            .getFirst();
    assertThat(titleOf(alarm))
        .isEqualTo("Loss of separation predicted (from positions reported by south)");
    assertThat(alarm.details()).isEmpty();
    assertThat(alarm.groupId()).isEqualTo("flood-traffic-south");
  }

  @Test
  void findingOfTheBackstopIsPagedWithoutWhatAPartyHasReported() {
    for (String party : Arrays.asList(null, "south")) {
      var finding =
          new BackstopFinding(
              "backstop:1",
              party,
              "a",
              "NORTH1",
              "b",
              "HIP1",
              START_TIME,
              START_TIME,
              SECRET,
              SECRET,
              null);
      TodoItem item =
          TodoItem.of(ItemKind.BACKSTOP, finding.key(), finding, SECRET)
              .withParty(party)
              .withRaised(START_TIME);
      PagedAlarm alarm = read(EnumSet.of(PagedKind.TRAFFIC), item).getFirst();
      assertThat(titleOf(alarm)).startsWith("Our aircraft is about to collide");
      assertThat(alarm.details()).isEqualTo(party == null ? List.of("NORTH1, HIP1") : List.of());
    }
  }

  @Test
  void causeIsPagedOnceWhicheverOfItsKindsThePagerTakes() {
    TodoItem fault =
        TodoItem.of(ItemKind.URGENT_ONLY, "fault:", null, SECRET)
            .withRaised(START_TIME)
            .withCause("mast");
    TodoItem lost =
        reported(ItemKind.REPORTED_CONTACT_LOST, AlertState.PAST)
            .withState(TodoItem.State.UNSEEN)
            .withCause("mast");
    assertThat(read(EnumSet.of(PagedKind.TRAFFIC, PagedKind.FAULT), fault, lost))
        .extracting(PagedAlarm::kind)
        .containsExactly(PagedKind.FAULT);
    assertThat(read(EnumSet.of(PagedKind.TRAFFIC), fault, lost, lost.withKey("reported-south:2")))
        .singleElement()
        .matches(alarm -> titleOf(alarm).startsWith("Contact with an aircraft lost"));
  }
}
