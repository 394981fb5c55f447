package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.StripViews;
import hotline.api.view.traffic.AlertAlarm;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.DangerOccurrence;
import hotline.api.view.traffic.PredictedMiss;
import hotline.api.view.traffic.PredictedMiss.MissThreat;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.TrackDoubt;
import hotline.api.view.traffic.TrafficViews;
import hotline.api.view.traffic.TrafficViews.Alert;
import hotline.api.view.traffic.TrafficViews.Track;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** Stages alerts on a fake line, and reads the list that results. */
abstract class EncounterFixture {
  static final String CLEAR = "clear of traffic";
  static final TrackDoubt DOUBT = List.of(TrackDoubt.values()).getFirst();
  static final Track OURS = SampleTraffic.tracks().getFirst();

  /** It is behind our eastbound aircraft, and flies west. */
  static final Track OTHER =
      with(OURS, Map.of("id", "3c6444", "lngNanodegrees", 7_100_000_000L, "trackDegrees", 270));

  final FakeLine line = new FakeLine();
  final ConsoleClient screen = new ConsoleClient(line);

  @BeforeEach
  void emptyTheSky() {
    line.alerts.clear();
    line.tracks = List.of(OURS, OTHER);
  }

  /** Returns a copy of a record in which the named components are replaced. */
  @SuppressWarnings("unchecked")
  static <T extends Record> T with(T original, Map<String, Object> changes) {
    try {
      List<Class<?>> types = new ArrayList<>();
      List<Object> values = new ArrayList<>();
      for (RecordComponent each : original.getClass().getRecordComponents()) {
        types.add(each.getType());
        values.add(changes.getOrDefault(each.getName(), each.getAccessor().invoke(original)));
      }
      return (T)
          original
              .getClass()
              .getConstructor(types.toArray(Class<?>[]::new))
              .newInstance(values.toArray());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("Cannot copy " + original, e);
    }
  }

  static Alert alert(long number, MissThreat threat, boolean silent) {
    Instant at = Samples.todayAt("08:00:40").plusSeconds(number);
    var occurrence =
        new DangerOccurrence(
            "traffic:" + number,
            null,
            null,
            null,
            silent,
            new PredictedMiss(threat, at, 185_200, 100));
    return with(
        SampleTraffic.alert(number, "CURRENT", "UNACCEPTED", occurrence),
        Map.of("closestApproach", at));
  }

  static ProximityViews.Warning areaWarning(long number, int aircraftCount) {
    return with(
        SampleProximity.warning(number, true, AlertState.CURRENT, AlertAlarm.UNACCEPTED),
        Map.of("aircraftCount", aircraftCount));
  }

  static Alert between(Alert alert, String other, String ours, String formation) {
    return with(
        alert,
        Map.of(
            "first",
            new TrafficViews.Aircraft(other, other, 38_000, false),
            "second",
            new TrafficViews.Aircraft(
                ours, ours, 38_000, true, null, formation.isEmpty() ? null : formation)));
  }

  static Alert widePass() {
    return with(
        SampleTraffic.alert(7, "PREDICTED", "UNACCEPTED"),
        Map.of("closestApproach", Samples.todayAt("08:02:00")));
  }

  static String text(String html) {
    return html.replaceAll("<[^>]*>", " ")
        .replaceAll("[\\u2066-\\u2069]", "")
        .replaceAll("\\s+", " ");
  }

  String strips() {
    line.strips =
        List.of(
            SampleStrips.strip(1, StripViews.StripState.AIRBORNE, null),
            SampleStrips.strip(5, StripViews.StripState.AIRBORNE, null));
    String page = screen.fetchHtml("/");
    int start = page.indexOf("<ol id=\"strip-rows\"");
    return text(page.substring(start, page.indexOf("</ol>", start)));
  }

  String list() {
    return screen.fetchHtml("/menu").replaceAll("</?bdi[^>]*>", "");
  }

  /** Returns the markup of the banner's rows and of the list's items that contain a text. */
  List<String> itemsWith(String words) {
    String page = list();
    return Stream.of(
            page.substring(0, page.indexOf("class=\"status-line\"")).split("<li class=\"item"))
        .skip(1)
        .filter(each -> text(each).contains(words))
        .toList();
  }

  String onlyItemWith(String words) {
    List<String> found = itemsWith(words);
    assertThat(found).as(words).hasSize(1);
    return found.getFirst();
  }

  void acknowledge(String card) {
    Matcher item = Pattern.compile("name=\"item\" value=\"([^\"]*)").matcher(card);
    Matcher joined = Pattern.compile("name=\"joined\" value=\"([^\"]*)").matcher(card);
    assertThat(item.find()).isTrue();
    String lines = joined.find() ? joined.group(1) : "";
    var _ = screen.postForm("/act/todo/accept", "item=" + item.group(1) + "&joined=" + lines);
  }

  String worstCard() {
    String list = list();
    int pin = list.indexOf("data-pin=\"danger\"");
    return list.substring(list.lastIndexOf("<li ", pin), list.indexOf("</li>", pin));
  }
}
