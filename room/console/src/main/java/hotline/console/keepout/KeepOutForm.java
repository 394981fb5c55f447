package hotline.console.keepout;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.input.FamiliarNotation;
import hotline.api.input.KeepOutLimits;
import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.request.KeepOutRequest.ChangeKeepOut;
import hotline.api.request.KeepOutRequest.KeepOutVolume;
import hotline.api.request.KeepOutRequest.SendKeepOut;
import hotline.api.request.Operations;
import hotline.api.view.KeepOutViews;
import hotline.api.view.KeepOutViews.KeepOutArea;
import hotline.api.view.KeepOutViews.KeepOutPreview;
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
import hotline.console.present.KeepOutPhrases;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The form that sends a keep-out, or changes one. It has the fields {@code where}, {@code levels}
 * and {@code when} of a flight, of which only the first is required.
 */
public final class KeepOutForm {
  public static final String PATH = "/keep-out";

  private static final TypedRange ALL_LEVELS = new TypedRange("GND", "UNL");
  private static final TypedRange ALWAYS = new TypedRange("now", "");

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
    // The preview reads the record, so it follows the sending, and only to explain a refusal.
    Optional<Reply> reply =
        form.formField("do").equals("send") ? sendIfReadable(changedId) : Optional.empty();
    if (reply.isPresent() && reply.get().done()) {
      String id = reply.get().id();
      return new FormResponse(FormResult.of(reply.get()), id == null ? "/" : "/messages/" + id);
    }
    if (preview(new FieldFeedback()).isEmpty()) {
      return new FormResponse(
          FormResult.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.of("field.correct")), page);
    }
    return new FormResponse(
        reply
            .map(FormResult::of)
            .orElseGet(() -> FormResult.preview(Sentence.of("keep-out.form.previewed"))),
        page);
  }

  /** Submits the keep-out, or returns empty if a field cannot be read. */
  private Optional<Reply> sendIfReadable(@Nullable String changedId) {
    return new FieldFeedback()
        .parseOrRecordError(
            "where",
            () ->
                volumeOf(form.formField("where"), form.formField("levels"), form.formField("when")))
        .map(volume ->
            api.submit(
                changedId == null
                    ? new SendKeepOut(volume, form.form().getOrDefault("to", List.of()))
                    : new ChangeKeepOut(
                        changedId,
                        volume,
                        !form.formField("confirmed").equals(fingerprintOf(form)))));
  }

  /**
   * Reads the form, and records in {@code notes} what each field means or what is wrong with it.
   */
  private Optional<KeepOutPreview> preview(FieldFeedback notes) {
    TypedRange levels =
        notes
            .parseOrRecordError("levels", () -> readLevels(form.formField("levels")))
            .orElse(ALL_LEVELS);
    TypedRange times =
        notes.parseOrRecordError("when", () -> readTimes(form.formField("when"))).orElse(ALWAYS);
    Optional<KeepOutPreview> whole = tryPreview(new FieldFeedback(), "where", levels, times);
    if (whole.isEmpty() && tryPreview(notes, "where", ALL_LEVELS, ALWAYS).isPresent()) {
      // The node reports only its first error, so each field is tried on its own.
      var _ = tryPreview(notes, "levels", levels, ALWAYS);
      var _ = tryPreview(notes, "when", ALL_LEVELS, times);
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
          field,
          () ->
              api.keepOuts()
                  .previewKeepOut(
                      new SendKeepOut(volume(form.formField("where"), levels, times), null)));
    } catch (RefusedException refused) {
      notes.addError(field, refused.reply().sentence());
      return Optional.empty();
    }
  }

  private void describe(KeepOutArea area, FieldFeedback notes) {
    Instant now = api.line().now();
    Instant end = area.end();
    // The country and the distance from a named point reveal a namesake or swapped coordinates.
    String first =
        area.latLngNanodegrees().stream()
            .limit(2)
            .map(each -> BigDecimal.valueOf(each, 9).toPlainString())
            .collect(Collectors.joining(",", "geo:", ""));
    notes.recordParsedValue(
        "where",
        () ->
            Sentence.of(
                area.shape() == KeepOutViews.KeepOutShape.CIRCLE
                    ? "keep-out.form.centre"
                    : "keep-out.form.first-point",
                api.fieldReader().describeTypedPosition(first)));
    notes.recordParsedValue("levels", () -> Sentence.verbatim(area.label().levels()));
    Sentence start = FieldFeedback.describeTime(area.start(), now);
    notes.recordParsedValue(
        "when",
        () ->
            end == null
                ? Sentence.of("keep-out.form.no-end", start)
                : Sentence.of(
                    "notice.form.times",
                    start,
                    Format.weekdayTime(end.plusSeconds(59), now),
                    Duration.between(area.start(), end).truncatedTo(ChronoUnit.MINUTES)));
  }

  /**
   * Identifies what was typed, so that a second press confirms only the change that was questioned.
   */
  public static String fingerprintOf(Pages.Request form) {
    String typed =
        Stream.of("where", "levels", "when")
            .map(name -> form.formField(name).replace("\r", "").strip())
            .collect(Collectors.joining("|"));
    return UUID.nameUUIDFromBytes(typed.getBytes(StandardCharsets.UTF_8)).toString();
  }

  static KeepOutVolume volumeOf(String where, String levels, String when) {
    return volume(where, readLevels(levels), readTimes(when));
  }

  private static KeepOutVolume volume(String where, TypedRange levels, TypedRange times) {
    return new KeepOutVolume(
        TypedText.nonBlankLines(FieldFeedback.requireFilled(where)),
        null,
        TypedText.nullIfBlank(levels.from()),
        TypedText.nullIfBlank(levels.to()),
        TypedText.nullIfBlank(times.from()),
        TypedText.nullIfBlank(times.to()),
        null);
  }

  private static TypedRange readLevels(String levels) {
    KeepOutLimits single = KeepOutLimits.ofLevels(levels, null);
    return single.isEmpty() || !single.to().isEmpty()
        ? new TypedRange(single.from(), single.to())
        : TypedRange.splitLevels(levels).requireBothEnds(Sentence.of("notice.form.two-levels"));
  }

  private static TypedRange readTimes(String when) {
    KeepOutLimits single = KeepOutLimits.ofPeriod(when, null);
    if (single.from().isEmpty()) {
      return new TypedRange("", single.to());
    }
    if (single.from().matches("(?i)\\dh\\d\\d")) {
      throw new BadInput("keep-out.refused.duration", single.from());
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
                : fieldsOf(area);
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
      parameters.put("changed", changed);
    }
    return new Template("keepout/form", parameters);
  }

  /**
   * Returns the fields in their exact form, so that one that is not edited keeps its signed value.
   */
  static Map<String, List<String>> fieldsOf(KeepOutArea area) {
    return Map.of(
        "where",
        List.of(FamiliarNotation.of(area.label().exactWhere())),
        "levels",
        List.of(area.label().exactLevels()),
        "when",
        List.of(KeepOutPhrases.exactPeriod(area)));
  }
}
