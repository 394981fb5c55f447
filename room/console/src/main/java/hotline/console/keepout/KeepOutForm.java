package hotline.console.keepout;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.input.FieldReader;
import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.request.KeepOutRequest.ChangeKeepOut;
import hotline.api.request.KeepOutRequest.KeepOutVolume;
import hotline.api.request.KeepOutRequest.SendKeepOut;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Operations;
import hotline.api.view.FlightViews;
import hotline.api.view.KeepOutViews.KeepOutArea;
import hotline.api.view.KeepOutViews.KeepOutPreview;
import hotline.api.view.KeepOutViews.KeepOutShape;
import hotline.api.view.MessagingViews;
import hotline.console.notice.TypedRange;
import hotline.console.page.Assets;
import hotline.console.page.FieldFeedback;
import hotline.console.page.FormResponse;
import hotline.console.page.FormResult;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Template;
import hotline.console.page.TypedText;
import hotline.console.present.LevelText;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The form that sends a keep-out, or changes one. It has the fields {@code where}, {@code levels}
 * and {@code when} of a flight, of which only the first is required.
 */
public final class KeepOutForm {
  public static final String PATH = "/keep-out";

  /** Matches a corridor with its width, as in {@code 10 NM along Bern to Chur}. */
  private static final Pattern CORRIDOR_PATTERN =
      Pattern.compile("(?is)([\\d.,]{1,12} ?\\p{L}{1,3}) along\\s(.+)");

  /** Matches a period that begins now, as in {@code for 40 min} or {@code until 13:20}. */
  private static final Pattern END_ONLY_PATTERN =
      Pattern.compile("(?iu)(?:(?:until|to|до|إلى|حتى) |(?=(?:for|на|لمدة) ))(.+)");

  private static final TypedRange UNLIMITED = new TypedRange("", "");

  private final LineApi api;
  private final Pages.Request form;

  public KeepOutForm(LineApi api, Pages.Request form) {
    this.api = api;
    this.form = form;
  }

  /** Returns whether a form's path, relative to {@code /act}, is that of this form. */
  public static boolean handles(List<String> path) {
    return Operations.findMatch(path)
        .map(match -> match.way().type())
        .filter(type -> type == SendKeepOut.class || type == ChangeKeepOut.class)
        .isPresent();
  }

  /**
   * Sends the keep-out, or only previews it.
   *
   * @param changedId the id of the keep-out to change, or null for a new one
   */
  public FormResponse submit(@Nullable String changedId) {
    String page = changedId == null ? PATH : PATH + "/" + changedId;
    FieldFeedback notes = new FieldFeedback();
    if (preview(notes).isEmpty()) {
      return new FormResponse(
          FormResult.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.of("field.correct")), page);
    }
    if (!form.formField("do").equals("send")) {
      return new FormResponse(FormResult.preview(Sentence.of("keep-out.form.previewed")), page);
    }
    KeepOutVolume volume = volume(readLevels(), readTimes());
    Reply reply =
        api.submit(
            changedId == null
                ? new SendKeepOut(volume, form.form().getOrDefault("to", List.of()))
                : new ChangeKeepOut(changedId, volume));
    return new FormResponse(
        FormResult.of(reply),
        !reply.done() ? page : reply.id() == null ? "/" : "/messages/" + reply.id());
  }

  /**
   * Reads the form, and records in {@code notes} what each field means or what is wrong with it.
   */
  private Optional<KeepOutPreview> preview(FieldFeedback notes) {
    TypedRange levels = notes.parseOrRecordError("levels", this::readLevels).orElse(UNLIMITED);
    TypedRange times = notes.parseOrRecordError("when", this::readTimes).orElse(UNLIMITED);
    Optional<KeepOutPreview> whole = tryPreview(new FieldFeedback(), "where", levels, times);
    if (whole.isEmpty() && tryPreview(notes, "where", UNLIMITED, UNLIMITED).isPresent()) {
      // The node reports only its first error, so each field is tried on its own.
      var _ = tryPreview(notes, "levels", levels, UNLIMITED);
      var _ = tryPreview(notes, "when", UNLIMITED, times);
      if (!notes.hasErrors()) {
        var _ = tryPreview(notes, "where", levels, times);
      }
    }
    if (notes.hasErrors()) {
      return Optional.empty();
    }
    whole.ifPresent(preview -> describe(preview.area(), notes));
    return whole;
  }

  private Optional<KeepOutPreview> tryPreview(
      FieldFeedback notes, String field, TypedRange levels, TypedRange times) {
    try {
      return notes.parseOrRecordError(
          field, () -> api.keepOuts().previewKeepOut(new SendKeepOut(volume(levels, times), null)));
    } catch (RefusedException refused) {
      notes.addError(field, refused.reply().sentence());
      return Optional.empty();
    }
  }

  private void describe(KeepOutArea area, FieldFeedback notes) {
    Instant now = api.line().now();
    Instant end = area.end();
    // Only this read-back names the nearest known place, which reveals swapped coordinates.
    new FieldFeedback()
        .parseOrRecordError(
            "where",
            () -> api.fieldReader().parseArea(TypedText.nonBlankLines(form.formField("where"))))
        .filter(_ -> area.shape() != KeepOutShape.CORRIDOR)
        .ifPresent(parsed -> notes.recordParsedValue("where", parsed::words));
    notes.recordParsedValue("levels", () -> Sentence.verbatim(LevelText.text(area.band())));
    Sentence start = FieldFeedback.describeTime(area.start(), now);
    notes.recordParsedValue(
        "when",
        () ->
            end == null
                ? Sentence.of("keep-out.form.no-end", start)
                : Sentence.of(
                    "notice.form.times",
                    start,
                    Format.weekdayTime(end, now),
                    Duration.between(area.start(), end).truncatedTo(ChronoUnit.MINUTES)));
  }

  private KeepOutVolume volume(TypedRange levels, TypedRange times) {
    String where = FieldFeedback.requireFilled(form.formField("where")).strip();
    Matcher corridor = CORRIDOR_PATTERN.matcher(where);
    boolean hasWidth = corridor.matches();
    return new KeepOutVolume(
        TypedText.nonBlankLines(hasWidth ? corridor.group(2) : where),
        hasWidth ? corridor.group(1) : null,
        TypedText.nullIfBlank(levels.from()),
        TypedText.nullIfBlank(levels.to()),
        TypedText.nullIfBlank(times.from()),
        TypedText.nullIfBlank(times.to()),
        null);
  }

  private TypedRange readLevels() {
    String levels = form.formField("levels");
    return levels.isBlank()
        ? UNLIMITED
        : TypedRange.splitLevels(levels).requireBothEnds(Sentence.of("notice.form.two-levels"));
  }

  private TypedRange readTimes() {
    String when = form.formField("when").strip();
    Matcher endOnly = END_ONLY_PATTERN.matcher(when);
    if (endOnly.matches()) {
      return new TypedRange("", endOnly.group(1));
    }
    if (TypedRange.isAmbiguous(when)) {
      throw new BadInput("notice.form.lopsided");
    }
    return TypedRange.splitTimes(when);
  }

  /** Renders what would be sent, and records the read-back of each field in {@code notes}. */
  public Html renderPreview(PageContext page, FieldFeedback notes) {
    return Template.of("keepout/preview", page, "found", preview(notes));
  }

  /** Renders the form for a new keep-out, or the one that changes {@code changed}. */
  public static Html render(
      PageContext page, Assets assets, MessagingViews.@Nullable Message changed) {
    Pages.Request request = page.request();
    boolean redisplayed = page.isRedisplayingForm() && request.form().containsKey("where");
    KeepOutArea area = changed == null ? null : changed.understood().keepOut();
    Map<String, List<String>> fields =
        redisplayed
            ? request.form()
            : area == null
                ? Map.of("where", List.of(request.queryParameter("where")))
                : fieldsOf(area, page.now());
    Pages.Request typed = request.forPage(request.path(), fields, null);
    FieldFeedback notes = new FieldFeedback();
    boolean isBlank = !redisplayed && typed.formField("where").isBlank();
    Html preview =
        new KeepOutForm(page.api(), typed)
            .renderPreview(page, isBlank ? new FieldFeedback() : notes);
    Map<String, Object> parameters =
        new HashMap<>(
            Map.of(
                "page", page, "assets", assets, "typed", typed, "notes", notes, "preview",
                preview));
    if (changed != null) {
      parameters.put("changedId", changed.id());
    }
    return new Template("keepout/form", parameters);
  }

  /** Returns the fields that describe a keep-out exactly. */
  private static Map<String, List<String>> fieldsOf(KeepOutArea area, Instant now) {
    NoticeRequest.Volume exact = FieldReader.toExactRequestVolume(KeepOutDisplay.toVolume(area));
    String where =
        switch (area.shape()) {
          case CIRCLE -> exact.radius() + " around " + exact.outline().getFirst();
          case CORRIDOR -> exact.radius() + " along " + String.join(" to ", exact.outline());
          case POLYGON -> String.join("\n", exact.outline());
        };
    FlightViews.Band band = area.band();
    String floor =
        band.startsAtGround() ? "GND" : FieldReader.formatLevel(band.datum(), band.floor());
    String ceiling =
        band.hasNoCeiling() ? "UNL" : FieldReader.formatLevel(band.datum(), band.ceiling());
    Instant end = area.end();
    String until = end == null ? "" : FieldReader.formatShortTime(end);
    String when =
        area.start().isAfter(now)
            ? new TypedRange(FieldReader.formatShortTime(area.start()), until).format()
            : until.isEmpty() ? "" : "until " + until;
    return Map.of(
        "where", List.of(where),
        "levels", List.of(new TypedRange(floor, ceiling).format()),
        "when", List.of(when));
  }
}
