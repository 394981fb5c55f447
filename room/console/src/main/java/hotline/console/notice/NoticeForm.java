package hotline.console.notice;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.input.FieldReader;
import hotline.api.input.RouteReader;
import hotline.api.page.Pages;
import hotline.api.query.FlightCheck;
import hotline.api.query.IfRecordOpen;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Right;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightObstacle;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticePreview;
import hotline.console.map.Outlines;
import hotline.console.page.Assets;
import hotline.console.page.FieldFeedback;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Template;
import hotline.console.page.TypedText;
import hotline.console.present.FlightText;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The form that declares or amends a flight. */
public final class NoticeForm {
  /**
   * The editable fields. An amendment form also submits the original value of each as {@code
   * was-NAME}.
   */
  public static final List<String> EDITABLE_FIELDS =
      List.of(
          "label",
          "members",
          "where",
          "levels",
          "when",
          "speed",
          "category",
          "release",
          "disclosure");

  private static final List<String> HIDDEN_FIELDS =
      List.of("entity", "version", "answers", "enteredLater");

  private final LineApi api;
  private final @Nullable BaseFlight base;

  /** The fields as the officer typed them. */
  private final Pages.Request typedForm;

  /** The fields as they are read, completed from the flight that is amended. */
  private final Pages.Request form;

  public NoticeForm(LineApi api, Pages.Request submitted) {
    Map<String, List<String>> fields = new HashMap<>(submitted.form());
    List.of("where", "levels", "when").forEach(name -> fields.putIfAbsent(name, List.of("")));
    SortieRows rows = new SortieRows(submitted.form());
    if (rows.isPresent()) {
      fields.put("where", List.of(rows.text()));
    }
    this.api = api;
    this.typedForm = submitted.forPage(submitted.path(), Map.copyOf(fields), null);
    this.base = BaseFlight.namedBy(api, typedForm).orElse(null);
    if (base != null) {
      fields.putAll(base.completeFields(typedForm));
    }
    this.form = submitted.forPage(submitted.path(), fields, null);
  }

  /** Renders the form for a new flight, or the one that amends {@code amended}. */
  public static Html render(
      PageContext context, Assets assets, FlightViews.@Nullable Notice amended) {
    boolean redisplayed =
        context.isRedisplayingForm() && context.request().form().containsKey("category");
    Pages.Request submitted = redisplayed ? context.request() : context.request().withoutForm();
    Map<String, List<String>> fields =
        new HashMap<>(new NoticeForm(context.api(), submitted).typedForm.form());
    fields.putIfAbsent("answers", List.of(submitted.queryParameter("answers")));
    String suggested = amended == null && !redisplayed ? submitted.queryParameter("where") : "";
    if (!suggested.isEmpty()) {
      fields.put("where", List.of(suggested));
    }
    List<FlightObstacle> obstacles =
        amended == null ? List.of() : ObstacleForm.obstaclesOf(context, amended.entity());
    Optional<FlightObstacle.Choice> choice =
        ObstacleForm.requestedChoice(submitted, obstacles)
            .or(() -> LevelOffer.requestedChoice(context, submitted, amended))
            .filter(_ -> !redisplayed);
    if (amended != null) {
      mergeNewestVersion(fields, amended, new BaseFlight(context.api(), amended));
      choice
          .flatMap(each ->
              ObstacleForm.changedFields(
                  context.api(), submitted.forPage(submitted.path(), fields, null), each))
          .ifPresent(fields::putAll);
    }
    if (fieldLines(fields, "disclosure").isEmpty()) {
      IfRecordOpen.queryOrEmpty(
              () -> Optional.of(context.api().noticePreviews().isBroadUnlessChosen(null)))
          .ifPresent(each -> fields.put("disclosure", List.of(BroadText.choice(each))));
    }
    Map<String, List<String>> shownFields = new HashMap<>(new SortieRows(fields).matchingWhere());
    if (!redisplayed && amended == null && submitted.queryParameter("as").equals("sortie")) {
      shownFields.putAll(SortieRows.initialFields());
    }
    NoticeForm shown =
        new NoticeForm(context.api(), submitted.forPage(submitted.path(), shownFields, null));
    FieldFeedback notes = new FieldFeedback();
    shown.validateFields(notes, context.now());
    Map<String, Object> parameters =
        new HashMap<>(Map.of("page", context, "assets", assets, "typed", shown.typedForm));
    boolean checkPressed = redisplayed && submitted.formField("do").equals("check");
    parameters.put("verdict", shown.renderPreview(context, notes, checkPressed));
    if (!redisplayed && amended == null) {
      // A new form has no errors yet. It only reads back the place that a link has filled in.
      notes.notesByField().keySet().removeIf(name -> suggested.isEmpty() || !name.equals("where"));
    }
    parameters.put("notes", notes);
    parameters.put(
        "unstated",
        IfRecordOpen.queryOrEmpty(() ->
                Optional.of(
                    context
                        .api()
                        .notices()
                        .unstatedTolerances(amended == null ? null : amended.entity())))
            .orElse(Map.of()));
    parameters.put("obstacles", obstacles);
    choice.ifPresent(each -> parameters.put("choice", each));
    if (shown.base != null && shown.base.consistsOfParts()) {
      parameters.put("kept", FlightText.of(context, shown.base.notice()));
    }
    if (amended != null) {
      parameters.put("amended", amended);
      parameters.put(
          "merged",
          redisplayed && !submitted.formField("version").equals(shown.form.formField("version")));
    }
    return new Template("notice/form", parameters);
  }

  /**
   * Sets each field that the officer has not changed to its value in the notice's newest version.
   */
  private static void mergeNewestVersion(
      Map<String, List<String>> fields, FlightViews.Notice notice, BaseFlight flight) {
    Map<String, List<String>> newest = flight.fields();
    for (String name : EDITABLE_FIELDS) {
      List<String> values = newest.getOrDefault(name, List.of());
      if (fieldLines(fields, name).equals(fieldLines(fields, "was-" + name))) {
        fields.put(name, values);
      }
      fields.put("was-" + name, List.of(String.join("\n", values)));
    }
    fields.put("entity", List.of(notice.entity()));
    fields.put("version", List.of(Integer.toString(notice.version())));
  }

  private static List<String> fieldLines(Map<String, List<String>> fields, String name) {
    return TypedText.nonBlankLines(String.join("\n", fields.getOrDefault(name, List.of())));
  }

  /** Converts the form to a request. */
  public NoticeRequest.Declare readDeclareRequest() {
    TypedRange levels = TypedRange.splitLevels(form.formField("levels"));
    TypedRange times = TypedRange.splitTimes(form.formField("when"));
    NoticeRequest.Volume typed =
        new NoticeRequest.Volume(
            locationLines(), null, levels.from(), levels.to(), times.from(), times.to(), null);
    Optional<List<NoticeRequest.Volume>> kept = keptVolumes();
    boolean isRoute = isRoute();
    return NoticeRequest.Declare.builder(form.formField("category"))
        .entity(TypedText.nullIfBlank(form.formField("entity")))
        .label(readLabel())
        .volumes(isRoute ? List.of() : kept.orElse(List.of(typed)))
        .answers(TypedText.nullIfBlank(form.formField("answers")))
        .release(fieldLines(form.form(), "release"))
        .version(FlightShift.readVersion(form))
        .enteredLater(isEnteredLater())
        .route(isRoute ? readRoute() : null)
        .members(readMembers())
        .broad(readBroad())
        .build();
  }

  /** Returns the choice. A form without one must not make a broad flight exact. */
  private @Nullable Boolean readBroad() {
    return switch (form.formField("disclosure")) {
      case BroadText.BROAD -> true;
      case BroadText.EXACT -> false;
      default -> (base != null && base.isBroad()) ? Boolean.TRUE : null;
    };
  }

  /**
   * Returns the typed members, or null if the field is unchanged. Null keeps the present members,
   * including any that have joined since the form was opened.
   */
  private @Nullable List<String> readMembers() {
    List<String> typed = fieldLines(form.form(), "members");
    return typed.equals(fieldLines(form.form(), "was-members")) ? null : typed;
  }

  /** Returns the call sign. Null keeps the present one, so one that was deleted is sent empty. */
  private @Nullable String readLabel() {
    String label = TypedText.nullIfBlank(form.formField("label"));
    return label == null && !form.formField("was-label").isBlank() ? "" : label;
  }

  /**
   * Returns whether the form describes a route. A speed always makes it one, so that a speed typed
   * beside an area is reported rather than ignored.
   */
  private boolean isRoute() {
    return (base == null || !base.keepsVolumes(typedForm))
        && (hasBrackets()
            || !form.formField("speed").isBlank()
            || api.fieldReader().routeReader().isRoute(locationLines()));
  }

  private boolean isSortie() {
    return hasBrackets()
        && (new SortieRows(form.form()).isPresent() || RouteReader.hasLegs(locationLines()));
  }

  private boolean hasBrackets() {
    return SortieRows.isSortie(form.formField("where"));
  }

  private SortieFields sortieFields() {
    return new SortieFields(
        api,
        new SortieRows(form.form()),
        readRoute(),
        isEnteredLater(),
        base == null ? null : base.notice().entity());
  }

  private Optional<EnteredFlight> validateSortie(FieldFeedback notes, Instant now) {
    return sortieFields().validate(notes, now);
  }

  private NoticeRequest.Route readRoute() {
    TypedRange levels = TypedRange.splitLevels(form.formField("levels"));
    TypedRange times = TypedRange.splitTimes(form.formField("when"));
    boolean single = levels.to().isEmpty();
    return new NoticeRequest.Route(
        List.of(String.join("\n", locationLines())),
        single ? levels.from() : null,
        single ? null : levels.from(),
        single ? null : levels.to(),
        times.from(),
        TypedText.nullIfBlank(times.to()),
        TypedText.nullIfBlank(form.formField("speed")));
  }

  /** Returns the volumes of the amended flight, if the form only moves them. */
  private Optional<List<NoticeRequest.Volume>> keptVolumes() {
    try {
      return Optional.ofNullable(base)
          .filter(flight -> flight.keepsVolumes(typedForm))
          .map(flight -> flight.movedVolumes(typedForm));
    } catch (BadInput e) {
      throw new RefusedException(RefusalCodes.NOT_UNDERSTOOD, e.sentence());
    }
  }

  private List<String> locationLines() {
    return fieldLines(form.form(), "where");
  }

  private boolean isEnteredLater() {
    return form.formField("enteredLater").equals("yes");
  }

  /**
   * Records the parsed value or an error for each of the fields for position, levels, times and
   * speed.
   */
  public void validateFields(FieldFeedback notes, Instant now) {
    if (!form.formField("members").isBlank()) {
      notes.recordParsedValue(
          "members",
          () -> api.fieldReader().validateAircraft(Map.of("members", form.formField("members"))));
    }
    if (isSortie()) {
      var _ = validateSortie(notes, now);
      return;
    }
    if (base != null && base.keepsVolumes(typedForm)) {
      base.validateMove(typedForm, notes, now);
      return;
    }
    if (isRoute()) {
      validateRouteFields(notes, now);
      return;
    }
    FieldReader reader = api.fieldReader();
    notes.recordParsedValue("where", () -> reader.parseArea(locationLines()).words());
    notes.recordParsedValue(
        "levels",
        () -> {
          TypedRange levels =
              TypedRange.splitLevels(form.formField("levels"))
                  .requireBothEnds(Sentence.of("notice.form.two-levels"));
          return reader.describeBandOverArea(levels.from(), levels.to(), locationLines());
        });
    notes.recordParsedValue(
        "when",
        () -> {
          TypedRange typed = readTimeRange().requireBothEnds(Sentence.of("notice.form.two-times"));
          List<Instant> times = reader.parseInterval(typed.from(), typed.to(), isEnteredLater());
          return describeTimeSpan(times.getFirst(), times.getLast(), now);
        });
  }

  private void validateRouteFields(FieldFeedback notes, Instant now) {
    RouteReader reader = api.fieldReader().routeReader();
    NoticeRequest.Route route = RouteReader.withoutBrackets(readRoute());
    String speed = route.speed();
    if (speed != null && !reader.isRoute(TypedText.nonBlankLines(route.points().getFirst()))) {
      notes.addError("speed", Sentence.of("notice.form.speed-without-route"));
      return;
    }
    notes.recordParsedValue("where", () -> reader.parseCentreLine(route).words());
    if (speed != null) {
      notes.recordParsedValue("speed", () -> reader.describeSpeed(speed));
    }
    // The times depend on the points and the speed, whose errors are not repeated here.
    if (!notes.hasErrors()) {
      notes.recordParsedValue(
          "when",
          () -> {
            var _ = readTimeRange();
            RouteReader.Schedule schedule = reader.parseSchedule(route, isEnteredLater());
            Sentence times = describeTimeSpan(schedule.departure(), schedule.arrival(), now);
            return speed == null
                ? times.followedBy(Sentence.of("field.speed", schedule.knots()))
                : times;
          });
    }
    notes.recordParsedValue("levels", () -> reader.describeLevels(route));
    if (hasBrackets() && !notes.hasErrors()) {
      var _ = notes.parseOrRecordError("where", () -> sortieFields().describePlainRoute(true));
    }
  }

  private TypedRange readTimeRange() {
    if (TypedRange.isAmbiguous(form.formField("when"))) {
      throw new BadInput("notice.form.lopsided");
    }
    return TypedRange.splitTimes(form.formField("when"));
  }

  private Sentence describeTimeSpan(Instant start, Instant end, Instant now) {
    String ends = Format.weekdayTime(end, now);
    if (!end.isAfter(now) && !isEnteredLater()) {
      throw new BadInput("notice.form.over", ends);
    }
    return Sentence.of(
        "notice.form.times",
        FieldFeedback.describeTime(start, now),
        ends,
        Duration.between(start, end));
  }

  /** Returns what the pilot of a plain route must keep to, once it has a level and a speed. */
  private Optional<Sentence> describePlainRoute(FieldFeedback notes) {
    if (isSortie()) {
      return Optional.empty();
    }
    if (!isRoute()) {
      return Optional.ofNullable(base)
          .filter(it -> it.keepsVolumes(typedForm))
          .map(BaseFlight::tolerances)
          .filter(it -> !it.isEmpty());
    }
    boolean hasTimes =
        Optional.ofNullable(notes.notesByField().get("when"))
            .filter(it -> !it.isError())
            .isPresent();
    return new FieldFeedback()
        .parseOrRecordError("where", () -> sortieFields().describePlainRoute(hasTimes))
        .filter(it -> !it.isEmpty());
  }

  /** Returns the shape to draw on the map: the outline of an area, or the line of a route. */
  private List<Long> mapShapeLatLng() {
    if (isRoute()) {
      return api.fieldReader()
          .routeReader()
          .parseCentreLine(RouteReader.withoutBrackets(readRoute()))
          .latLng();
    }
    FieldReader.Area area = api.fieldReader().parseArea(locationLines());
    return Outlines.toPolygon(area.latLng(), area.radiusMm());
  }

  /** Returns the fields that describe the flight, without those that every form has. */
  static Map<String, List<String>> ownFieldsOf(Pages.Request typed) {
    Map<String, List<String>> fields = new TreeMap<>(typed.form());
    fields
        .keySet()
        .removeIf(name ->
            !EDITABLE_FIELDS.contains(name.replaceFirst("^was-", ""))
                && !HIDDEN_FIELDS.contains(name));
    return fields;
  }

  /**
   * Returns the preview of the flight, once {@code notes} has no error.
   *
   * @param enquire whether to ask the other parties; false while the officer is typing
   */
  public Html renderPreview(PageContext page, FieldFeedback notes, boolean enquire) {
    Map<String, Object> parameters =
        new HashMap<>(Map.of("page", page, "isRoute", isRoute() || isSortie()));
    Optional<EnteredFlight> sortie =
        isSortie() ? validateSortie(new FieldFeedback(), page.now()) : Optional.empty();
    describePlainRoute(notes).ifPresent(each -> parameters.put("tolerances", each));
    sortie.map(EnteredFlight::sortie).ifPresent(legs -> parameters.put("sortie", legs));
    sortie
        .map(EnteredFlight::routeLatLng)
        .or(() -> new FieldFeedback().parseOrRecordError("where", this::mapShapeLatLng))
        .ifPresent(shape -> parameters.put("outline", shape.toString()));
    if (!notes.hasErrors() && page.visitor().hasRight(Right.SPEAK) && api.urgentOnly().isEmpty()) {
      parameters.put("typed", typedForm);
      try {
        if (enquire) {
          FlightCheck result = api.flightChecks().checkFlight(readDeclareRequest());
          parameters.put("result", result);
          parameters.put("checked", result.preview());
        } else {
          parameters.put("checked", api.noticePreviews().preview(readDeclareRequest()));
        }
      } catch (RefusedException refused) {
        parameters.put("refused", refused.reply());
        if (refused.reply().code().equals(RefusalCodes.NOT_KNOWN)) {
          // The check needs the other parties, but the obstacles and levels are known without them.
          NoticePreview known = api.noticePreviews().preview(readDeclareRequest());
          parameters.put("obstacles", known.obstacles());
          Optional.ofNullable(known.levels()).ifPresent(each -> parameters.put("levels", each));
          Optional.ofNullable(known.terrain()).ifPresent(each -> parameters.put("terrain", each));
        }
      }
    }
    return new Template("notice/verdict", parameters);
  }
}
