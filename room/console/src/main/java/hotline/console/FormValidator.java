package hotline.console;

import hotline.api.auth.PageAct;
import hotline.api.input.FieldReader;
import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.request.InForm;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Operations;
import hotline.api.request.StatusRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.view.Views;
import hotline.console.notice.FlightShift;
import hotline.console.notice.NoticeForm;
import hotline.console.page.ConditionFields;
import hotline.console.page.FieldFeedback;
import hotline.console.page.FormResult;
import hotline.console.status.StatusPage;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Validates every field of a form, so that all errors and parsed values can be displayed at once.
 * The result is advisory: the node decides whether to accept a request.
 */
final class FormValidator {
  private final LineApi api;
  private final Pages.Request form;
  private final FieldFeedback notes;
  private final FieldReader reader;
  private final Instant now;

  /** The most recently parsed time, relative to which an end time is parsed. */
  private @Nullable Instant lastParsedTime;

  FormValidator(LineApi api, Pages.Request form, FieldFeedback notes) {
    this.api = api;
    this.form = form;
    this.notes = notes;
    reader = api.fieldReader();
    now = api.line().now();
  }

  /**
   * Adds an error or the parsed value to each field of the form at this path, which is relative to
   * {@code /act}.
   */
  void validateForm(List<String> path) {
    Class<?> type = Operations.findMatch(path).map(match -> match.way().type()).orElse(null);
    if (PageAct.forPath(path).equals(Optional.of(PageAct.READ_BACK))) {
      type = MessageRequest.Send.class;
    }
    if (type == NoticeRequest.Declare.class) {
      new NoticeForm(api, form).validateFields(notes, now);
    } else if (type == NoticeRequest.Shift.class) {
      FlightShift.parseAndValidate(form, notes);
    } else if (type == TrafficRequest.FlownBy.class) {
      for (String field : List.of("callsign", "address", "squawk", "track", "members")) {
        notes.recordParsedValue(
            field, () -> reader.validateAircraft(Map.of(field, form.formField(field))));
      }
    } else if (type != null) {
      Stream.of(type.getRecordComponents()).forEach(this::validateField);
    }
    if (type == StatusRequest.Offer.class) {
      notes.recordParsedValue(
          "lapses",
          () -> FieldFeedback.describeTime(now.plus(StatusPage.parseOfferDuration(form)), now));
    }
  }

  private void validateField(RecordComponent component) {
    String name = component.getName();
    InForm annotation = component.getAnnotation(InForm.class);
    InForm.Quantity quantity = annotation == null ? InForm.Quantity.TEXT : annotation.as();
    boolean omitted =
        form.formField(name).isBlank()
            && component.getAnnotatedType().isAnnotationPresent(Nullable.class);
    if (component.getType() == Views.Condition.class) {
      ConditionFields.validateRules(reader, form, notes);
    } else if (quantity == InForm.Quantity.FLOOR) {
      notes.validateHeightBand(
          reader,
          (floor, ceiling) -> reader.describeBandNear(floor, ceiling, form.formField("position")),
          form,
          name,
          "ceiling");
    } else if (quantity != InForm.Quantity.TEXT && !omitted) {
      notes.recordParsedValue(
          name,
          () -> describeParsedValue(quantity, FieldFeedback.requireFilled(form.formField(name))));
    }
  }

  private Sentence describeParsedValue(InForm.Quantity quantity, String text) {
    return switch (quantity) {
      case TEXT, WORDS, FLOOR -> Sentence.EMPTY;
      case PLACE -> reader.describeTypedPosition(text);
      case TIME -> {
        // An invalid end time is reported on its own field, so its error is discarded here.
        lastParsedTime =
            new FieldFeedback()
                .parseOrRecordError("to", () -> reader.parseSpanStart(text, form.formField("to")))
                .orElseGet(() -> reader.parseTime(quantity, text));
        yield FieldFeedback.describeTime(lastParsedTime, now);
      }
      case EVENT_TIME, START_TIME, NEXT_TIME, FUTURE_TIME, PAST_TIME -> {
        lastParsedTime = reader.parseTime(quantity, text);
        yield FieldFeedback.describeTime(lastParsedTime, now);
      }
      case END -> {
        Instant end = reader.parseEndTime(text, lastParsedTime == null ? now : lastParsedTime);
        if (lastParsedTime != null && end.isBefore(lastParsedTime)) {
          throw new BadInput("field.end-before-start", end, lastParsedTime);
        }
        yield FieldFeedback.describeTime(end, now);
      }
      case SHA256 -> {
        if (!text.replaceAll("\\s", "").matches("\\p{XDigit}{64}")) {
          throw new BadInput("field.sha256");
        }
        yield Sentence.EMPTY;
      }
    };
  }

  /**
   * Attaches the node's refusal to the field that its code or message key names. For example,
   * {@code reason-missing} belongs to the field {@code reason}.
   */
  void attachRefusal(FormResult refusal) {
    String key = refusal.sentence().key();
    List<String> fields =
        refusal.code().startsWith("shift-")
            ? List.of(form.formField("feet").isBlank() ? "seconds" : "feet")
            : List.of(
                (refusal.code() + "-" + key.substring(key.lastIndexOf('.') + 1)).split("-", -1));
    if (!notes.hasErrors()) {
      fields.stream()
          .filter(form.form()::containsKey)
          .findFirst()
          .ifPresent(field -> notes.addError(field, refusal.sentence()));
    }
  }
}
