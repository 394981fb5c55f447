package hotline.node.service.common;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.flight.ConditionMargins;
import hotline.flight.Heights;
import hotline.line.body.Condition;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Coverage;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.text.Sentence;
import java.util.List;

/** Describes {@link ConditionMargins} for an officer. */
public final class ConditionWording {
  private ConditionWording() {}

  /**
   * Returns the record's explanation of a verdict, and adds if buffers and rounding cause it.
   *
   * @param flown the volumes of one of this party's flights; empty for any other
   */
  public static Sentence explain(
      Coverage verdict, Notice notice, List<ExactVolume> flown, Condition condition, Terms terms) {
    if (verdict.covered()
        || !ConditionMargins.canExplainFailure(notice.activity(), flown, condition, terms)) {
      return verdict.explanation();
    }
    return Sentence.of(
        flown.isEmpty() ? "condition.margins.maybe" : "condition.margins", verdict.explanation());
  }

  /** Says which flight levels a rule's band admits, and how to admit all those that it names. */
  public static Sentence describeAdmitted(HeightBand band, Terms terms) {
    if (band.datum() != Datum.STANDARD_PRESSURE) {
      return Sentence.EMPTY;
    }
    return ConditionMargins.levelsAdmittedBy(band, terms)
        .map(levels -> Sentence.of("condition.admits", LevelWarnings.format(levels, 0)))
        .orElse(Sentence.of("condition.admits.none"))
        .followedBy(
            Sentence.of(
                "condition.admits.wider",
                format(band),
                format(ConditionMargins.bandAdmitting(band, terms))));
  }

  private static String format(HeightBand band) {
    return LevelWarnings.format(new Heights(band.datum(), band.floor(), band.ceiling()), 0);
  }
}
