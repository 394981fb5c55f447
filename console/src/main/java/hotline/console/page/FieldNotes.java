package hotline.console.page;

import hotline.node.api.FieldReader;
import hotline.node.api.Pages;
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

/** The notes beside a form's fields: the value as it was understood, or an error. */
public final class FieldNotes {
  private final Map<String, Note> notes = new LinkedHashMap<>();

  /** A read-back, or an error. */
  public record Note(Sentence words, boolean wrong) {}

  public Map<String, Note> all() {
    return notes;
  }

  public boolean anyWrong() {
    return notes.values().stream().anyMatch(Note::wrong);
  }

  public void wrong(String field, Sentence why) {
    notes.put(field, new Note(why, true));
  }

  /** Reads a value; the reader's error is noted at the field. */
  public <T> Optional<T> read(String field, Supplier<T> reader) {
    try {
      return Optional.of(reader.get());
    } catch (IllegalArgumentException unreadable) {
      wrong(field, Sentence.from(unreadable));
      return Optional.empty();
    }
  }

  /** Notes what the reader understood, or its error. */
  public void readBack(String field, Supplier<Sentence> reader) {
    read(field, reader).ifPresent(words -> notes.put(field, new Note(words, false)));
  }

  /** A floor and a ceiling in two fields: both, or none. */
  public void band(
      FieldReader reader,
      BiFunction<String, String, Sentence> both,
      Pages.Request form,
      String floor,
      String ceiling) {
    if (form.field(floor).isBlank() && form.field(ceiling).isBlank()) {
      return;
    }
    for (String field : List.of(floor, ceiling)) {
      try {
        reader.height(filled(form.field(field)));
      } catch (BadInput unreadable) {
        wrong(field, unreadable.sentence());
      }
    }
    if (!notes.containsKey(floor) && !notes.containsKey(ceiling)) {
      readBack(ceiling, () -> both.apply(form.field(floor), form.field(ceiling)));
    }
  }

  /** The text of a field that must not be empty. */
  public static String filled(String text) {
    if (text.isBlank()) {
      throw new BadInput("script.form.required");
    }
    return text;
  }

  /** {@code Wed 23 Dec 14:02Z, in 14 h 32 min}. */
  public static Sentence time(Instant at, Instant now) {
    return Sentence.join(", ", List.of(Format.weekdayTime(at, now), fromNow(at, now)));
  }

  /** To the nearest minute. */
  private static Sentence fromNow(Instant at, Instant now) {
    Duration away = Duration.ofMinutes(Duration.between(now, at).abs().plusSeconds(30).toMinutes());
    if (away.isZero()) {
      return Sentence.of("field.now");
    }
    return at.isAfter(now) ? Sentence.of("format.in", away) : Sentence.of("field.ago", away);
  }
}
