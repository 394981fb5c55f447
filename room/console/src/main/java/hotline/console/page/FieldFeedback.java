package hotline.console.page;

import hotline.api.input.FieldReader;
import hotline.api.page.Pages;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Collects the notes displayed beside a form's fields: the parsed value, or an error. */
public final class FieldFeedback {
  private final Map<String, Note> notes = new LinkedHashMap<>();

  /** The feedback for one field: a description of the parsed value, or an error message. */
  public record Note(Sentence text, boolean isError) {}

  public Map<String, Note> notesByField() {
    return notes;
  }

  public boolean hasErrors() {
    return notes.values().stream().anyMatch(Note::isError);
  }

  public void addError(String field, Sentence message) {
    notes.put(field, new Note(message, true));
  }

  /**
   * Parses a value. If the parser throws, its error is recorded for the field and the result is
   * empty.
   */
  public <T> Optional<T> parseOrRecordError(String field, Supplier<T> reader) {
    try {
      return Optional.of(reader.get());
    } catch (IllegalArgumentException e) {
      addError(field, Sentence.from(e));
      return Optional.empty();
    }
  }

  /** Records the parser's description of the field's value, or the parser's error. */
  public void recordParsedValue(String field, Supplier<Sentence> reader) {
    parseOrRecordError(field, reader).ifPresent(text -> notes.put(field, new Note(text, false)));
  }

  /** Checks a floor and a ceiling in two fields, of which both or neither must be filled in. */
  public void validateHeightBand(
      FieldReader reader,
      BiFunction<String, String, Sentence> describeBand,
      Pages.Request form,
      String floor,
      String ceiling) {
    if (form.formField(floor).isBlank() && form.formField(ceiling).isBlank()) {
      return;
    }
    for (String field : List.of(floor, ceiling)) {
      try {
        reader.validateHeight(requireFilled(form.formField(field)));
      } catch (BadInput e) {
        addError(field, e.sentence());
      }
    }
    if (!notes.containsKey(floor) && !notes.containsKey(ceiling)) {
      recordParsedValue(
          ceiling, () -> describeBand.apply(form.formField(floor), form.formField(ceiling)));
    }
  }

  /** Returns the text of a required field, or throws {@link BadInput} if it is blank. */
  public static String requireFilled(String text) {
    if (text.isBlank()) {
      throw new BadInput("script.form.required");
    }
    return text;
  }

  /** Describes a time, as in {@code Wed 23 Dec 14:02Z, in 14 h 32 min}. */
  public static Sentence describeTime(Instant at, Instant now) {
    return Sentence.join(
        ", ", List.of(Format.weekdayTime(at, now), describeRelativeToNow(at, now)));
  }

  /** Describes a time relative to now, rounded to the nearest minute. */
  private static Sentence describeRelativeToNow(Instant at, Instant now) {
    Duration away = Duration.ofMinutes(Duration.between(now, at).abs().plusSeconds(30).toMinutes());
    if (away.isZero()) {
      return Sentence.of("field.now");
    }
    return at.isAfter(now) ? Sentence.of("format.in", away) : Sentence.of("field.ago", away);
  }
}
