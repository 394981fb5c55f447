package hotline.node.service.sortie;

import hotline.airspace.Position;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.api.input.SortieText;
import hotline.api.input.SortieText.Item;
import hotline.api.input.SortieText.Row;
import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredSortie;
import hotline.api.view.EnteredSortie.Kind;
import hotline.flight.FlightDelay;
import hotline.flight.FlownRoute;
import hotline.flight.Sortie;
import hotline.flight.Timing;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The legs of a sortie in a form that can be edited, and read again as if an officer had entered
 * it. A change in flight is therefore part of the sortie's text, and survives whatever keeps that
 * text. This class is not thread-safe.
 */
public final class SortieSteps {
  private static final long SECOND_US = 1_000_000;

  /**
   * One leg.
   *
   * @param level empty on the ground
   * @param detail the speed of a transit, the radius of a stay, or an elevation
   * @param durationUs the duration of a stay or a stop. That of a transit follows from its speed
   */
  public record Step(
      Kind kind, String place, Position position, String level, String detail, long durationUs) {
    public Step at(String nextLevel) {
      return kind == Kind.TRANSIT || kind == Kind.STAY
          ? new Step(kind, place, position, nextLevel, detail, durationUs)
          : this;
    }

    public Step lasting(long us) {
      return new Step(kind, place, position, level, detail, us);
    }
  }

  public final List<Step> steps = new ArrayList<>();
  public final Map<Item, String> options;
  private final String origin;
  private final long startUs;

  public SortieSteps(Sortie sortie, InputReader input) {
    EnteredSortie entered =
        Objects.requireNonNull(SortieViews.describe(sortie, Sentence.EMPTY, input).sortie());
    for (int i = 0; i < sortie.legs().size(); i++) {
      Sortie.Leg leg = sortie.legs().get(i);
      EnteredSortie.Leg text = entered.legs().get(i);
      steps.add(
          new Step(
              text.kind(),
              text.place(),
              leg.place(),
              text.level(),
              text.detail(),
              leg.endUs() - leg.startUs()));
    }
    options = new HashMap<>(SortieReader.textOf(sortie, input).options());
    origin = entered.origin();
    startUs = sortie.startUs();
  }

  /**
   * Returns the request that declares these legs. Steps at one place share an entry if they can.
   */
  public NoticeRequest.Route toRoute() {
    List<Row> rows = new ArrayList<>(List.of(new Row(origin, Map.of())));
    Step previous = null;
    for (Step step : steps) {
      boolean followsTransit = previous != null && previous.kind == Kind.TRANSIT;
      boolean sharesRow =
          switch (step.kind) {
            case TAKE_OFF -> true;
            case TRANSIT -> false;
            case STAY -> previous == null || (followsTransit && previous.level.equals(step.level));
            case LANDING -> followsTransit;
          };
      Row row = sharesRow ? rows.removeLast() : new Row(step.place, Map.of());
      rows.add(
          switch (step.kind) {
            case TAKE_OFF -> row.with(Item.TAKE_OFF, step.detail);
            case TRANSIT -> row.with(Item.LEVEL, step.level).with(Item.SPEED, step.detail);
            case STAY ->
                row.with(Item.LEVEL, step.level)
                    .with(Item.STAY, format(step.durationUs))
                    .with(Item.RADIUS, step.detail);
            case LANDING ->
                (step.durationUs == 0 ? row : row.with(Item.STAY, format(step.durationUs)))
                    .with(Item.LAND, step.detail);
          });
      previous = step;
    }
    return new NoticeRequest.Route(
        List.of(new SortieText(rows, options).write()),
        null,
        null,
        null,
        Micros.toInstant(startUs).toString(),
        null,
        null);
  }

  /**
   * Returns a route that covers every delay of a timing. It is shifted to the middle of that range,
   * and has a wider margin of time. The result is empty if a time would be out of range.
   *
   * @throws BadInput if a sortie cannot have that margin
   */
  public static Optional<FlownRoute> covering(
      FlownRoute route, Timing timing, BandReader bands, Terms terms) {
    long halfUs = SECOND_US * Math.ceilDiv(timing.latestUs() - timing.earliestUs(), 2 * SECOND_US);
    return route
        .shifted(timing.earliestUs() + halfUs)
        .map(shifted -> {
          Sortie sortie = shifted.sortie();
          if (halfUs == 0) {
            return shifted;
          }
          if (sortie == null) {
            return FlownRoute.of(FlightDelay.widened(shifted.volumes(), halfUs));
          }
          var steps = new SortieSteps(sortie, bands.input());
          steps.options.put(Item.MARGIN, format(sortie.assumptions().timeMarginUs() + halfUs));
          return FlownRoute.of(steps.build(bands, terms))
              .followedBy(FlightDelay.widened(shifted.appended(), halfUs));
        });
  }

  public static String format(long us) {
    long seconds = Math.max(1, Math.round(us / 1e6));
    return seconds % 60 == 0 ? seconds / 60 + " min" : seconds + " s";
  }

  /**
   * Builds the sortie, whose legs correspond to the steps. Invalid steps throw {@link BadInput}.
   */
  public Sortie build(BandReader bands, Terms terms) {
    return Objects.requireNonNull(
        SortieReader.read(toRoute(), true, bands, terms).route().sortie());
  }
}
