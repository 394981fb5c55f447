package hotline.node.service.sortie;

import hotline.airspace.Circle;
import hotline.airspace.Position;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedPosition;
import hotline.api.input.SortieText;
import hotline.api.input.SortieText.Item;
import hotline.api.input.SortieText.Row;
import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredFlight;
import hotline.api.view.EnteredSortie;
import hotline.api.view.EnteredSortie.Kind;
import hotline.flight.FlightDelay;
import hotline.flight.FlownRoute;
import hotline.flight.Sortie;
import hotline.flight.SortieBuilder;
import hotline.flight.Timing;
import hotline.flight.Tolerances;
import hotline.line.body.NoticeBody;
import hotline.line.terms.Limits;
import hotline.line.terms.Planning;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.text.Sentence;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * The legs of a sortie in a form that can be edited, and read again as if an officer had entered
 * it. A change in flight is therefore part of the sortie's text, and survives whatever keeps that
 * text. This class is not thread-safe.
 */
public final class SortieSteps {
  /** The lowest speed that a leg can have. */
  public static final long KNOTS_MIN = 5;

  /** The radius in which an aircraft loses height over a field that it reaches too high. */
  public static final String HOLD_RADIUS = "8 NM";

  private static final long SECOND_US = 1_000_000;

  /** The legs leave one in this many of the permitted volumes for the way to them. */
  private static final int RESERVED_ONE_IN = 8;

  /** How many times as long as the terms' segment a piece can become. */
  private static final int COARSENING_MAX = 32;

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
  private final Position originPosition;
  private final InputReader input;
  private final long startUs;
  private final Sortie.Rates rates;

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
    originPosition = sortie.origin();
    this.input = input;
    startUs = sortie.startUs();
    rates = sortie.rates();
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
    List<Row> marked = SortieEnds.marked(rows, originPosition, steps.getLast().position(), input);
    return toRoute(new SortieText(marked, options), startUs);
  }

  private static NoticeRequest.Route toRoute(SortieText text, long startUs) {
    return new NoticeRequest.Route(
        List.of(text.write()), null, null, null, Micros.toInstant(startUs).toString(), null, null);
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
          steps.setMargin(sortie.assumptions().timeMarginUs() + halfUs);
          return FlownRoute.of(steps.build(bands, SortieBuilder.Clauses.of(terms)))
              .followedBy(FlightDelay.widened(shifted.appended(), halfUs));
        });
  }

  /** Sets the margin at a take-off. A margin that grows goes on growing from there. */
  public void setMargin(long us) {
    int percent = SortieTolerances.read(options, Tolerances.NONE).margin().percent();
    options.put(Item.MARGIN, new Tolerances.Margin(us, percent).write());
  }

  public static String format(long us) {
    long seconds = Math.max(1, Math.round(us / 1e6));
    return seconds % 60 == 0 ? seconds / 60 + " min" : seconds + " s";
  }

  /**
   * Builds the sortie, whose legs correspond to the steps. Invalid steps throw {@link BadInput}.
   */
  public Sortie build(BandReader bands, SortieBuilder.Clauses terms) {
    Sortie built = read(toRoute(), bands, terms);
    if (built.rates().equals(rates)) {
      return built;
    }
    // The default rates depend on the fastest leg, but the aircraft is still the same.
    options.put(Item.RATE, rates.climbFeetPerMinute() + " ft/min");
    options.put(Item.DESCENT, rates.descentFeetPerMinute() + " ft/min");
    return read(toRoute(), bands, terms);
  }

  /** Builds the sortie, with a hold before its next landing if the descent needs more time. */
  public Sortie buildWithRoomToLand(
      int firstNewLeg, BandReader bands, SortieBuilder.Clauses terms) {
    Sortie built = build(bands, terms);
    int landing =
        IntStream.range(firstNewLeg + 1, steps.size())
            .filter(i -> steps.get(i).kind() == Kind.LANDING)
            .findFirst()
            .orElse(-1);
    long missingUs = landing < 0 ? 0 : built.missingUs(firstNewLeg, landing);
    if (missingUs == 0) {
      return built;
    }
    Step last = steps.get(landing - 1);
    if (last.kind() == Kind.STAY) {
      steps.set(landing - 1, last.lasting(last.durationUs() + missingUs));
    } else {
      steps.add(
          landing,
          new Step(Kind.STAY, last.place(), last.position(), last.level(), HOLD_RADIUS, missingUs));
    }
    return build(bands, terms);
  }

  /** Returns the last of the stays that follow each other at one place, or the given leg. */
  public int endOfStay(int leg) {
    int last = leg;
    while (steps.get(last).kind() == Kind.STAY
        && last + 1 < steps.size()
        && steps.get(last + 1).kind() == Kind.STAY) {
      last++;
    }
    return last;
  }

  /** Reads a sortie that may have begun. Invalid text throws {@link BadInput}. */
  public static Sortie read(
      SortieText text, long startUs, BandReader bands, SortieBuilder.Clauses terms) {
    return read(toRoute(text, startUs), bands, terms);
  }

  /** The pieces are longer than the terms' segment if the sortie would have too many otherwise. */
  private static Sortie read(
      NoticeRequest.Route route, BandReader bands, SortieBuilder.Clauses terms) {
    Planning planning = terms.planning();
    Limits limits = terms.limits();
    int allowed = limits.volumesPerNotice();
    var unlimited =
        new Limits(
            NoticeBody.Declare.LEAVES_MAX,
            limits.noticeDurationUs(),
            limits.enquiryCells(),
            limits.enquiryDurationUs(),
            limits.enquiriesPerMinute());
    for (int factor = 1; ; factor *= 2) {
      var coarser =
          new Planning(
              Math.min(TimeUnit.DAYS.toMicros(1), factor * planning.segmentUs()),
              planning.verticalStepFt(),
              planning.verticalLimitFt(),
              planning.timeStepUs(),
              planning.timeLimitUs());
      Sortie sortie =
          SortieReader.build(
              route, bands, new SortieBuilder.Clauses(terms.separation(), coarser, unlimited));
      if (factor == COARSENING_MAX
          || sortie.volumes().size() <= allowed - Math.ceilDiv(allowed, RESERVED_ONE_IN)) {
        return sortie;
      }
    }
  }

  /**
   * Returns a route or a single circle as a sortie that begins and ends in the air. The result is
   * empty for any other flight.
   */
  public static Optional<Sortie> legsOf(
      EnteredFlight entered, FlownRoute route, BandReader bands, SortieBuilder.Clauses terms) {
    Map<Item, String> level =
        Map.of(
            Item.LEVEL,
            SortieText.levelOf(entered.levels().getFirst(), entered.levels().getLast()));
    List<Row> rows = new ArrayList<>();
    if (entered.isRoute()) {
      List<Long> latLng = entered.routeLatLng();
      List<String> names = SortieText.placesIn(entered.where());
      for (int i = 0; i < latLng.size() / 2; i++) {
        var point = new Position(latLng.get(2 * i), latLng.get(2 * i + 1));
        String place =
            names.size() == latLng.size() / 2 ? names.get(i) : TypedPosition.write(point);
        rows.add(new Row(place, level).with(Item.SPEED, entered.knots() + " kt"));
      }
    } else if (route.volumes().size() == 1
        && route.volumes().getFirst().path() == null
        && route.volumes().getFirst().volume().footprint() instanceof Circle circle) {
      rows.add(
          new Row(TypedPosition.write(circle.centre()), level)
              .with(Item.STAY, format(ChronoUnit.MICROS.between(entered.start(), entered.end())))
              .with(Item.RADIUS, TypedDistance.writeExactly(circle.radiusMm())));
    }
    return rows.isEmpty()
        ? Optional.empty()
        : Optional.of(
            read(
                new SortieText(rows, Map.of()), Micros.fromInstant(entered.start()), bands, terms));
  }
}
