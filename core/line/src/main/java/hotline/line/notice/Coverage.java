package hotline.line.notice;

import hotline.airspace.Extent;
import hotline.line.base.QuantityFormat;
import hotline.line.body.Activity;
import hotline.line.body.Condition;
import hotline.line.body.DailyHours;
import hotline.line.terms.Terms;
import hotline.line.terms.Zone;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The result of checking whether the condition on a party's status allows (covers) a flight. It
 * depends only on the record, so every node gets the same result.
 *
 * @param explanation names the rule that allows the flight, or states why each rule does not
 * @param rules the result for each rule of the condition, up to the first that allows the flight
 */
public record Coverage(boolean covered, Sentence explanation, List<Finding> rules) {
  public Coverage {
    rules = List.copyOf(rules);
  }

  /**
   * The result of checking a flight against one rule of a condition.
   *
   * @param rule a description of the rule
   * @param lacks the requirements of the rule that the flight does not meet; empty if and only if
   *     the rule allows the flight
   * @param note how heights in different datums were compared, or empty
   */
  public record Finding(Sentence rule, List<Sentence> lacks, Sentence note) {
    public Finding {
      lacks = List.copyOf(lacks);
    }

    /** Returns whether the flight meets every requirement of the rule. */
    public boolean allowsFlight() {
      return lacks.isEmpty();
    }
  }

  /** Checks whether the condition on a party's status allows the current version of a notice. */
  public static Coverage of(Notice notice, Condition condition, Terms terms) {
    return of(notice.activity(), condition, terms);
  }

  /**
   * Checks whether the condition on a party's status allows a flight. It does if, for some rule,
   * the category matches, every cell is inside the zone, every interval is within the daily hours,
   * and every height band is inside the rule's band (spec/format.md §5). A rule whose zone has been
   * removed from the terms allows nothing.
   */
  public static Coverage of(Activity activity, Condition condition, Terms terms) {
    List<Finding> findings = new ArrayList<>();
    for (Condition.Rule rule : condition.rules()) {
      Finding finding = checkRule(activity, rule, terms);
      findings.add(finding);
      if (finding.allowsFlight()) {
        Sentence explanation =
            appendDatumNote(
                Sentence.of("coverage.covered", findings.size(), finding.rule()), finding);
        return new Coverage(true, explanation, findings);
      }
    }
    List<Sentence> failureDescriptions =
        IntStream.range(0, findings.size())
            .mapToObj(i -> Sentence.of("coverage.rule", (i + 1), describeFailures(findings.get(i))))
            .toList();
    return new Coverage(
        false,
        Sentence.of("coverage.not-covered", Sentence.join("; ", failureDescriptions)),
        findings);
  }

  private static Sentence describeFailures(Finding finding) {
    Sentence unmetRequirements =
        finding.lacks().stream()
            .reduce((one, other) -> Sentence.of("format.and", one, other))
            .orElseThrow();
    return appendDatumNote(
        Sentence.join(": ", List.of(finding.rule(), unmetRequirements)), finding);
  }

  private static Sentence appendDatumNote(Sentence text, Finding finding) {
    return finding.note().isEmpty() ? text : Sentence.of("format.remark", text, finding.note());
  }

  private static Finding checkRule(Activity activity, Condition.Rule rule, Terms terms) {
    List<Sentence> unmetRequirements = new ArrayList<>();
    rule.category()
        .filter(category -> !category.equals(activity.category()))
        .ifPresent(
            _ -> unmetRequirements.add(Sentence.of("coverage.category-is", activity.category())));
    rule.zone()
        .ifPresent(name -> {
          Optional<Zone> zone = terms.zone(name);
          if (zone.isEmpty()) {
            unmetRequirements.add(Sentence.of("coverage.no-zone"));
          } else {
            reportFailingExtents(
                activity,
                extent -> zone.get().cells().contains(extent.cells()),
                Sentence.of("coverage.outside-zone"),
                unmetRequirements);
          }
        });
    rule.times()
        .ifPresent(daily ->
            reportFailingExtents(
                activity,
                extent -> daily.contains(extent.times()),
                Sentence.of("coverage.outside-times"),
                unmetRequirements));
    rule.band()
        .ifPresent(band ->
            reportFailingExtents(
                activity,
                extent -> band.holds(extent.heights(), terms.separation().datumMarginFt()),
                Sentence.of("coverage.outside-heights"),
                unmetRequirements));
    return new Finding(
        describeRule(rule), unmetRequirements, describeDatumComparison(activity, rule, terms));
  }

  /**
   * Adds a message to {@code unmetRequirements} if any of the flight's extents fails the test. If
   * the flight has several extents, the message lists the failing ones, numbered from 1.
   */
  private static void reportFailingExtents(
      Activity activity,
      Predicate<Extent> test,
      Sentence message,
      List<Sentence> unmetRequirements) {
    List<Extent> extents = activity.extents();
    List<String> failing =
        IntStream.range(0, extents.size())
            .filter(i -> !test.test(extents.get(i)))
            .mapToObj(i -> String.valueOf(i + 1))
            .toList();
    if (failing.isEmpty()) {
      return;
    }
    unmetRequirements.add(
        extents.size() == 1
            ? Sentence.of("coverage.whole", message)
            : Sentence.of("coverage.parts", failing, extents.size(), message, failing.size()));
  }

  private static Sentence describeDatumComparison(
      Activity activity, Condition.Rule rule, Terms terms) {
    boolean hasMixedDatums =
        rule.band()
            .filter(band ->
                activity.extents().stream()
                    .anyMatch(extent -> extent.heights().datum() != band.datum()))
            .isPresent();
    return hasMixedDatums
        ? Sentence.of("coverage.other-datum", terms.separation().datumMarginFt())
        : Sentence.EMPTY;
  }

  /**
   * Describes a rule of a condition for officers, as in {@code category transit in zone east, 22:00
   * to 06:00 UTC}.
   */
  public static Sentence describeRule(Condition.Rule rule) {
    Sentence category =
        rule.category()
            .map(name -> Sentence.of("coverage.category", name))
            .orElse(Sentence.of("coverage.any-category"));
    List<CharSequence> parts = new ArrayList<>();
    parts.add(
        rule.zone()
            .map(zone -> Sentence.of("coverage.in-zone", category, zone))
            .orElse(Sentence.of("coverage.anywhere", category)));
    rule.times().map(DailyHours::describe).ifPresent(parts::add);
    rule.band().map(QuantityFormat::formatHeights).ifPresent(parts::add);
    return Sentence.join(", ", parts);
  }
}
