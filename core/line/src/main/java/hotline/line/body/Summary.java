package hotline.line.body;

import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.line.base.EntityId;
import hotline.line.base.Reference;
import hotline.record.statement.StatementId;
import java.util.Locale;
import java.util.Optional;

/**
 * Formatting helpers for {@link Body#summary}. Their output must never change: it is part of the
 * bundle format, and the verifier regenerates the report and compares it byte for byte.
 */
public interface Summary {
  /**
   * Formats a statement's id for the report. The result includes the short reference if there is
   * one, as in {@code I-7K2MQ (4f00c1d2e3a4)}, and otherwise consists of the hex digits only.
   */
  String formatStatementId(StatementId statement);

  /** Returns the English title of a clause of the terms. */
  String clauseTitle(int key);

  /**
   * Returns the phrase ", in place of …" for a claim or proposal that replaces an earlier one.
   * Returns an empty string if {@code replacedStatementId} is empty.
   */
  default String formatReplacedStatement(Optional<StatementId> replacedStatementId) {
    return replacedStatementId.map(id -> ", in place of " + formatStatementId(id)).orElse("");
  }

  /** Returns the display name of a notice, such as {@code N-2A3B4 (0a1b2c3d4e5f)}. */
  static String formatNotice(EntityId entity) {
    return Reference.ofNotice(entity) + " (" + abbreviateHex(entity.hex()) + ")";
  }

  static String abbreviateHex(String hex) {
    return hex.substring(0, 12);
  }

  static String formatEnumName(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /**
   * Returns {@code prefix} followed by the text in quotation marks, or an empty string if there is
   * no text.
   */
  static String quoteIfPresent(String prefix, Optional<String> text) {
    return text.map(note -> prefix + "“" + note + "”").orElse("");
  }

  static String formatNote(String note) {
    return note.isBlank() ? "" : ": “" + note + "”";
  }

  static String formatCondition(Optional<Condition> condition) {
    return quoteIfPresent(", on the condition ", condition.map(Condition::words));
  }

  /** Formats a position in degrees with five decimals, a precision of about one metre. */
  static String formatPosition(Position position) {
    return String.format(
        Locale.ROOT,
        "%.5f, %.5f",
        position.latNanodegrees() / 1e9,
        position.lngNanodegrees() / 1e9);
  }

  /** Formats a height band, with metres rounded outward. */
  static String formatBand(HeightBand heights) {
    long unit = heights.datum().isInFeet() ? 1 : 1_000;
    return Math.floorDiv(heights.floor(), unit)
        + " to "
        + Math.ceilDiv(heights.ceiling(), unit)
        + " "
        + heights.datum().shownUnit();
  }
}
