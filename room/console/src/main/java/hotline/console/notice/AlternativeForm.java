package hotline.console.notice;

import hotline.api.input.SortieText;
import hotline.api.page.Pages;
import hotline.api.query.FlightCheck;
import hotline.api.request.NoticeRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Fills in the form of a flight with the free alternative that a check has found. */
public final class AlternativeForm {
  private AlternativeForm() {}

  /** Returns the fields of a form with the levels and times of the alternative. */
  public static Map<String, List<String>> fields(
      FlightCheck.FreeAlternative alternative, Pages.Request typed) {
    Map<String, List<String>> fields = NoticeForm.ownFieldsOf(typed);
    fields.remove("speed");
    NoticeRequest.Route route = alternative.notice().route();
    if (route != null && SortieText.isSortie(route.points())) {
      fields.put("where", route.points());
      fields.put("when", List.of(route.start()));
      fields.remove("levels");
      return fields;
    }
    if (alternative.verticalFeet() != 0) {
      fields.put("levels", List.of(levelRangeOf(alternative.notice()).format()));
    }
    TypedRange times = new TypedRange(alternative.start().toString(), alternative.end().toString());
    fields.put("when", List.of(times.format()));
    return fields;
  }

  private static TypedRange levelRangeOf(NoticeRequest.Declare notice) {
    NoticeRequest.Route route = notice.route();
    if (route == null) {
      NoticeRequest.Volume volume = Objects.requireNonNull(notice.volumes()).getFirst();
      return new TypedRange(volume.floor(), volume.ceiling());
    }
    return new TypedRange(
        Objects.requireNonNullElse(route.level(), route.floor()),
        Objects.requireNonNullElse(route.ceiling(), ""));
  }
}
