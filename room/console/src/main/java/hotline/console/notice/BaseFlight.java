package hotline.console.notice;

import hotline.api.input.FieldReader;
import hotline.api.input.FlightParts;
import hotline.api.input.RouteReader;
import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.request.InForm;
import hotline.api.request.NoticeRequest;
import hotline.api.view.ConformanceViews;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.console.page.FieldFeedback;
import hotline.console.page.TypedText;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The flight that a form amends. It supplies the form's initial values, and everything that the
 * officer does not change.
 *
 * <p>A route or a single area is declared again from its text. Any other flight consists of parts:
 * its field "where" stays empty, and its volumes are moved as a whole.
 */
final class BaseFlight {
  private static final List<String> AIRSPACE_FIELDS = List.of("where", "levels", "when", "speed");

  private final FlightViews.Notice notice;
  private final @Nullable EnteredFlight entered;
  private final FieldReader reader;
  private final List<String> members;
  private final boolean isBroad;

  BaseFlight(LineApi api, FlightViews.Notice notice) {
    this.notice = notice;
    this.entered = api.notices().enteredFlight(notice.entity(), notice.version()).orElse(null);
    this.reader = api.fieldReader();
    this.isBroad =
        notice.broad() != null
            || (notice.volumes().isEmpty()
                && api.noticePreviews().isBroadUnlessChosen(notice.entity()));
    this.members =
        api.ownAircraft()
            .aircraftIdentifiers(notice.entity())
            .map(ConformanceViews.FlownBy::members)
            .orElse(List.of());
  }

  /** Returns the flight that a form names, if this node has its volumes. */
  static Optional<BaseFlight> namedBy(LineApi api, Pages.Request form) {
    return Optional.of(form.formField("entity"))
        .filter(id -> !id.isBlank())
        .flatMap(id -> api.notices().notice(id))
        .filter(notice -> notice.own() && !notice.flownVolumes().isEmpty())
        .map(notice -> new BaseFlight(api, notice));
  }

  /** Returns whether the flight has volumes, but no text that describes where they are. */
  boolean consistsOfParts() {
    return !notice.flownVolumes().isEmpty() && (entered == null || entered.where().isEmpty());
  }

  FlightViews.Notice notice() {
    return notice;
  }

  boolean isBroad() {
    return isBroad;
  }

  /** Returns what the pilot must keep to, or an empty sentence if that is not known. */
  Sentence tolerances() {
    return entered == null ? Sentence.EMPTY : entered.tolerances();
  }

  Instant start() {
    if (entered != null) {
      return entered.start();
    }
    return notice.flownVolumes().isEmpty() ? notice.start() : parts().start();
  }

  private FlightParts parts() {
    return new FlightParts(notice.flownVolumes());
  }

  /** Returns the form's fields for the flight. */
  Map<String, List<String>> fields() {
    Map<String, List<String>> fields = new HashMap<>();
    fields.put("label", List.of(Objects.requireNonNullElse(notice.label(), "")));
    fields.put("members", List.of(String.join(", ", members)));
    fields.put("category", List.of(notice.category()));
    fields.put("release", notice.release());
    fields.put("disclosure", List.of(BroadText.choice(isBroad)));
    AIRSPACE_FIELDS.forEach(name -> fields.put(name, List.of(airspaceField(name))));
    return fields;
  }

  private String airspaceField(String name) {
    if (notice.flownVolumes().isEmpty()) {
      return "";
    }
    if (entered != null && entered.sortie() != null) {
      // The text has the levels and the speeds, from which the arrival follows.
      return switch (name) {
        case "where" -> entered.where();
        case "when" -> FieldReader.formatShortTime(start());
        default -> "";
      };
    }
    return switch (name) {
      case "where" -> entered == null ? "" : entered.where();
      case "levels" -> String.join(" – ", entered == null ? parts().levels() : entered.levels());
      case "when" ->
          new TypedRange(
                  FieldReader.formatShortTime(start()),
                  entered == null || consistsOfParts() || entered.speed() != null
                      ? ""
                      : FieldReader.formatShortTime(entered.end()))
              .format();
      default -> entered == null ? "" : Objects.requireNonNullElse(entered.speed(), "");
    };
  }

  /** Returns whether a field has a new value. Only the speed can be changed by emptying it. */
  private boolean isChanged(Pages.Request form, String name) {
    List<String> typed = TypedText.nonBlankLines(form.formField(name));
    boolean isOmitted =
        typed.isEmpty() && (!name.equals("speed") || form.formField("when").isBlank());
    return !isOmitted && !typed.equals(TypedText.nonBlankLines(airspaceField(name)));
  }

  /**
   * Returns whether the form is declared from the flight's volumes rather than from its text. A
   * flying aircraft's route may include blocks for a change of level, which its text lacks, so an
   * amendment that leaves its airspace alone also keeps the volumes.
   */
  boolean keepsVolumes(Pages.Request form) {
    if (consistsOfParts()) {
      return form.formField("where").isBlank();
    }
    return entered != null
        && entered.isRoute()
        && notice.state() != NoticeStatus.ACCEPTED
        && AIRSPACE_FIELDS.stream().noneMatch(name -> isChanged(form, name));
  }

  /**
   * Returns the airspace fields as they are to be read. Unchanged times are given exactly. Of the
   * arrival and the speed, the one that the officer has changed determines the other, and a new
   * start alone keeps the duration.
   */
  Map<String, List<String>> completeFields(Pages.Request form) {
    if (entered == null || consistsOfParts()) {
      return Map.of();
    }
    Map<String, List<String>> fields = new HashMap<>();
    for (String name : AIRSPACE_FIELDS) {
      String value = isChanged(form, name) ? form.formField(name) : airspaceField(name);
      fields.put(name, List.of(value));
    }
    boolean hasSpeed = !Objects.requireNonNull(fields.get("speed")).getFirst().isBlank();
    String when = form.formField("when");
    TypedRange times = TypedRange.splitTimes(when);
    if (RouteReader.hasLegs(Objects.requireNonNull(fields.get("where")))) {
      fields.put("when", List.of(isChanged(form, "when") ? when : entered.start().toString()));
    } else if (!isChanged(form, "when")) {
      boolean arrivalFollows = hasSpeed && (isChanged(form, "speed") || isChanged(form, "where"));
      String end = arrivalFollows ? "" : entered.end().toString();
      fields.put("when", List.of(new TypedRange(entered.start().toString(), end).format()));
    } else if (!times.to().isEmpty() && !isChanged(form, "speed")) {
      fields.put("speed", List.of(""));
    } else if (times.to().isEmpty() && !hasSpeed && !TypedRange.isAmbiguous(when)) {
      long seconds = Duration.between(entered.start(), entered.end()).plusMillis(999).toSeconds();
      fields.put("when", List.of(new TypedRange(times.from(), "for " + seconds + " s").format()));
    }
    return fields;
  }

  /**
   * Returns the flight's volumes with the levels and the start in the form.
   *
   * @throws BadInput if the parts cannot be moved as the form asks
   */
  List<NoticeRequest.Volume> movedVolumes(Pages.Request form) {
    if (isChanged(form, "speed")) {
      throw new BadInput("notice.form.speed-without-route");
    }
    Duration later = delay(form);
    boolean hasNewLevels = isChanged(form, "levels");
    if (!acceptsAnyBand() || (!hasNewLevels && later.isZero())) {
      return parts().moved(heightChange(form), later);
    }
    TypedRange band = band(form);
    return parts().moved(0, later).stream()
        .map(it ->
            new NoticeRequest.Volume(
                it.outline(), it.radius(), band.from(), band.to(), it.start(), it.end(), null))
        .toList();
  }

  /** Records how {@link #movedVolumes} reads each field, or its error. */
  void validateMove(Pages.Request form, FieldFeedback notes, Instant now) {
    notes.recordParsedValue(
        "levels",
        () -> {
          if (acceptsAnyBand()) {
            TypedRange band = band(form);
            reader.validateHeight(band.from());
            reader.validateHeight(band.to());
          } else {
            long _ = heightChange(form);
          }
          return Sentence.EMPTY;
        });
    notes.recordParsedValue(
        "when", () -> FieldFeedback.describeTime(start().plus(delay(form)), now));
    if (isChanged(form, "speed")) {
      notes.addError("speed", Sentence.of("notice.form.speed-without-route"));
    }
  }

  /** Returns whether one floor and one ceiling apply to every part. */
  private boolean acceptsAnyBand() {
    return consistsOfParts() && (entered != null || parts().hasOneBand());
  }

  private TypedRange band(Pages.Request form) {
    String levels = isChanged(form, "levels") ? form.formField("levels") : airspaceField("levels");
    return TypedRange.splitLevels(levels).requireBothEnds(Sentence.of("notice.form.two-levels"));
  }

  private long heightChange(Pages.Request form) {
    if (!isChanged(form, "levels")) {
      return 0;
    }
    TypedRange levels = TypedRange.splitLevels(form.formField("levels"));
    return parts()
        .heightChangeTo(levels.from(), levels.to().isEmpty() ? levels.from() : levels.to());
  }

  private Duration delay(Pages.Request form) {
    if (!isChanged(form, "when")) {
      return Duration.ZERO;
    }
    String when = form.formField("when");
    if (TypedRange.isAmbiguous(when) || !TypedRange.splitTimes(when).to().isEmpty()) {
      throw new BadInput("notice.form.parts-start");
    }
    return Duration.between(
        start().truncatedTo(ChronoUnit.SECONDS),
        reader.parseTime(InForm.Quantity.START_TIME, when));
  }
}
