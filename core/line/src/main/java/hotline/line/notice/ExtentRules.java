package hotline.line.notice;

import hotline.airspace.Cells;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.line.base.Correction;
import hotline.line.body.NoticeBody;
import hotline.line.commitment.Commitment;
import hotline.line.party.ThirdParty;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Refusals;
import hotline.line.rule.Ruling;
import hotline.line.terms.Granularity;
import hotline.line.terms.Terms;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;

/** Checks the category, extents and third parties of a notice against the terms. */
final class ExtentRules {

  private ExtentRules() {}

  /**
   * Returns a refusal if the category, number of volumes, extents or third parties of a declared
   * notice violate the terms.
   */
  static Optional<Ruling.Refused> check(
      OrderedStatement ordered, NoticeBody.Declare body, Terms terms) {
    if (!terms.categories().contains(body.category())) {
      return Optional.of(
          Refusals.UNKNOWN_CATEGORY.refuse(body.category(), String.join(", ", terms.categories())));
    }
    int leavesAllowedByTerms = Commitment.paddedLeafCount(terms.limits().volumesPerNotice());
    int leavesMax =
        ordered.rules().has(Correction.OPENED_VOLUMES)
            ? Math.min(leavesAllowedByTerms, Commitment.VOLUMES_MAX)
            : leavesAllowedByTerms;
    if (body.leaves() < Commitment.LEAVES_MIN
        || body.leaves() > leavesMax
        || Integer.bitCount(body.leaves()) != 1) {
      return Optional.of(Refusals.TOO_MANY_VOLUMES.refuse(leavesMax));
    }
    return findExtentFault(body.extents(), terms)
        .map(Refusals.BAD_EXTENTS::refuse)
        .or(() -> checkWithinAgreedArea(body, terms))
        .or(() -> checkThirdPartiesKnown(body, terms));
  }

  private static Optional<Ruling.Refused> checkWithinAgreedArea(
      NoticeBody.Declare body, Terms terms) {
    return terms
        .area()
        .filter(
            area -> !body.extents().stream().allMatch(each -> area.cells().contains(each.cells())))
        .map(_ -> Refusals.OUTSIDE_AREA.refuse());
  }

  private static Optional<Ruling.Refused> checkThirdPartiesKnown(
      NoticeBody.Declare body, Terms terms) {
    return body.release().stream()
        .filter(name -> terms.thirdParty(name).isEmpty())
        .findFirst()
        .map(name ->
            Refusals.THIRD_PARTY_UNKNOWN.refuse(
                name,
                terms.thirdParties().isEmpty()
                    ? Sentence.of("refused.no-choice")
                    : String.join(
                        ", ", terms.thirdParties().stream().map(ThirdParty::name).toList())));
  }

  private static Optional<Sentence> findExtentFault(List<Extent> extents, Terms terms) {
    long startUs = Long.MAX_VALUE;
    long endUs = Long.MIN_VALUE;
    for (Extent extent : extents) {
      Optional<Sentence> fault = findExtentFault(extent, terms.granularity());
      if (fault.isPresent()) {
        return fault;
      }
      startUs = Math.min(startUs, extent.times().startUs());
      endUs = Math.max(endUs, extent.times().endUs());
    }
    return endUs - startUs > terms.limits().noticeDurationUs()
        ? Optional.of(Sentence.of("refused.too-long"))
        : Optional.empty();
  }

  private static Optional<Sentence> findExtentFault(Extent extent, Granularity granularity) {
    Optional<String> cellsFault =
        Cells.check(extent.cells().ids(), granularity.cellLevelMax(), granularity.cellsMax());
    if (cellsFault.isPresent()) {
      return cellsFault.map(Sentence::verbatim);
    }
    if (extent.times().startUs() % granularity.timeUs() != 0
        || extent.times().endUs() % granularity.timeUs() != 0) {
      return Optional.of(Sentence.of("refused.time-steps", granularity.timeUs()));
    }
    HeightBand heights = extent.heights();
    long step = granularity.heightStepInDatumUnits(heights.datum());
    return heights.floor() % step == 0 && heights.ceiling() % step == 0
        ? Optional.empty()
        : Optional.of(Sentence.of("refused.height-steps", step, heights.datum().unit()));
  }
}
