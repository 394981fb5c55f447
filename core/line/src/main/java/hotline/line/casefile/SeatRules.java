package hotline.line.casefile;

import hotline.line.rule.CaseRefusals;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Ruling;
import hotline.line.terms.Terms;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;

/** Checks the seat (the role in the working group) on whose behalf a party makes a statement. */
public final class SeatRules {
  private SeatRules() {}

  /**
   * Returns a refusal if the terms do not give the signing party the named seat in the working
   * group.
   */
  public static Optional<Ruling.Refused> checkSeat(
      OrderedStatement ordered, String seat, Terms terms) {
    List<String> seats = terms.seats(ordered.party());
    return seats.contains(seat)
        ? Optional.empty()
        : Optional.of(
            CaseRefusals.SEAT_UNKNOWN.refuse(
                seat,
                seats.isEmpty() ? Sentence.of("refused.no-choice") : String.join(", ", seats)));
  }

  /**
   * Returns a refusal if the named seat is not one of the party's seats in the working group, or if
   * a statement in a working group case names no seat.
   */
  static Optional<Ruling.Refused> checkSeat(
      OrderedStatement ordered,
      Optional<String> seat,
      Optional<CaseFileRegistry.FileType> fileType,
      Terms terms) {
    return seat.isPresent()
        ? checkSeat(ordered, seat.get(), terms)
        : fileType
            .filter(CaseFileRegistry.FileType.CASE::equals)
            .map(_ ->
                CaseRefusals.SEAT_MISSING.refuse(String.join(", ", terms.seats(ordered.party()))));
  }
}
