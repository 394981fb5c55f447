package hotline.console.notice;

import hotline.api.view.LevelFinding;
import hotline.api.view.NoticePreview;
import hotline.api.view.SpreadsheetViews;
import hotline.text.Sentence;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One remark on an item of an import.
 *
 * @param brief what the item's row shows, if this is its gravest remark
 * @param text the whole remark
 * @param gist what several items can have in common, which omits the address of a cell
 */
public record ImportRemark(Gravity gravity, Sentence brief, Sentence text, Sentence gist) {
  /** The kinds of remark, the gravest first. */
  public enum Gravity {
    QUESTION,
    /** The item cannot be declared. */
    ERROR,
    /** The item is not ticked. */
    WARNING,
    /** The item amends or ends a flight that is declared. */
    CHANGE,
    /** The item can be ticked, although the remark concerns its safety or the terms. */
    CAUTION,
    /** The remark says how the item relates to the clock or to the party's other flights. */
    SITUATION,
    NOTE,
    /** The remark appears only for the selected item. */
    DETAIL;

    public boolean needsAttention() {
      return compareTo(CAUTION) <= 0;
    }

    /** Returns whether such a remark may be said once for many items. */
    boolean canBeShared() {
      return this == ERROR || this == WARNING || this == CAUTION || this == NOTE;
    }
  }

  /** The keys of the brief forms, by the key with which a remark begins. */
  private static final Map<String, String> BRIEF_KEYS =
      Map.ofEntries(
          Map.entry("review.short-leg", "review.brief.short-leg"),
          Map.entry("review.no-rate", "review.brief.no-rate"),
          Map.entry("sortie.fast-descent", "review.brief.fast-descent"),
          Map.entry("sortie.unknown-elevation", "review.brief.unknown-elevation"),
          Map.entry("height.ceiling-estimated", "review.brief.estimated-ceiling"),
          Map.entry("obstacle.crosses", "review.brief.keep-out"),
          Map.entry("broad.declared", "broad.choice.broad"),
          Map.entry(NoticePreview.TERRAIN_IMPORT_KEY, "review.brief.terrain"),
          Map.entry(LevelFinding.IMPORT_KEY, "review.brief.levels"));

  /** The notes that say only how an item was read, or what was assumed for it. */
  private static final Set<String> DETAIL_KEYS =
      Set.of(
          "points.used", "filed.assumed", "gpx.assumed", "import.amends", "spreadsheet.rotation");

  /** Returns a remark whose brief form is its usual one, or else its gist. */
  static ImportRemark of(Gravity gravity, Sentence text) {
    Sentence core = withoutCell(text);
    String briefKey = BRIEF_KEYS.get(firstKeyOf(core));
    Sentence gist = briefKey == null ? core : Sentence.of(briefKey);
    return new ImportRemark(
        gravity,
        gravity == Gravity.ERROR ? Sentence.of("spreadsheet.change.invalid") : gist,
        text,
        gist);
  }

  /** Returns the remarks in a note. The read-back of a sortie consists of several. */
  static Stream<ImportRemark> ofNote(Sentence note) {
    String key = firstKeyOf(note);
    if (note.key().isEmpty() && key.startsWith("sortie.")) {
      return partsOf(note).flatMap(ImportRemark::ofNote);
    }
    List<Object> values = note.values();
    return switch (key) {
      case "sortie.short-leg" ->
          Stream.of(
              of(Gravity.NOTE, Sentence.of("review.short-leg", values.get(1), values.get(2))));
      // The volumes allow for a short leg, so it is no reason to promise faster rates.
      case "sortie.faster-rate" -> Stream.empty();
      case SpreadsheetViews.REMARK_KEY -> {
        Sentence quoted = Sentence.of("review.quoted", values.get(1));
        yield Stream.of(new ImportRemark(Gravity.CAUTION, quoted, note, quoted));
      }
      default -> {
        boolean isDetail =
            DETAIL_KEYS.contains(key) || key.contains("read-back") || key.startsWith("sortie.keep");
        yield Stream.of(of(isDetail ? Gravity.DETAIL : Gravity.NOTE, note));
      }
    };
  }

  /** Returns the sentence that says this remark once, after the number of its flights. */
  Sentence sharedBy(Object flights) {
    return switch (gist.key()) {
      case "review.brief.short-leg" -> Sentence.of("review.shared.short-leg", flights);
      case "review.brief.fast-descent" -> Sentence.of("review.shared.fast-descent", flights);
      default -> Sentence.join(": ", List.of(flights, gist));
    };
  }

  private static Stream<Sentence> partsOf(Sentence joined) {
    return joined.values().stream().filter(Sentence.class::isInstance).map(Sentence.class::cast);
  }

  private static String firstKeyOf(Sentence text) {
    return text.key().isEmpty()
        ? partsOf(text).findFirst().map(ImportRemark::firstKeyOf).orElse("")
        : text.key();
  }

  /** Removes the address and the content of a cell from the start of a message. */
  private static Sentence withoutCell(Sentence text) {
    List<Object> values = text.values();
    boolean beginsWithCell =
        (text.key().equals("import.bad-value") || (text.key().isEmpty() && values.size() == 3))
            && values.getFirst() instanceof String;
    return beginsWithCell && values.getLast() instanceof Sentence message ? message : text;
  }
}
