package hotline.node.service.sortie;

import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Typed;
import hotline.api.input.SortieText;
import hotline.api.input.SortieText.Item;
import hotline.api.view.EnteredFlight;
import hotline.api.view.EnteredSortie;
import hotline.api.view.EnteredSortie.Kind;
import hotline.api.view.EnteredSortie.Leg;
import hotline.api.view.EnteredSortie.Span;
import hotline.api.view.FlightViews;
import hotline.flight.Heights;
import hotline.flight.Sortie;
import hotline.flight.Tolerances;
import hotline.line.commitment.ExactVolume;
import hotline.node.base.Micros;
import hotline.node.service.terms.TermsService;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes a sortie in the terms in which it was entered, with its present levels and times. */
public final class SortieViews {
  private SortieViews() {}

  public static EnteredFlight describe(Sortie sortie, Sentence readBack, InputReader input) {
    return describe(sortie, SortieReader.textOf(sortie, input), readBack, input);
  }

  /**
   * Returns a flight with a text that gives a copy the same tolerances, although the party's
   * defaults may have changed. A flight of a release up to 0.11.0 had none, so its copy gets them.
   */
  public static EnteredFlight forCopy(
      EnteredFlight entered, @Nullable Sortie sortie, Tolerances defaults, InputReader input) {
    Tolerances own = sortie == null ? null : sortie.assumptions().tolerances();
    if (sortie == null
        || own == null
        || own.equals(defaults)
        || own.equals(defaults.withVerticalFeet(0))) {
      return entered;
    }
    SortieText text = SortieReader.textOf(sortie, input);
    Map<Item, String> options =
        new HashMap<>(SortieTolerances.write(SortieTolerances.keptBy(sortie, defaults)));
    if (own.verticalFeet() == 0) {
      options.remove(Item.VERTICAL);
    }
    options.putAll(text.options());
    return describe(
        sortie, new SortieText(text.rows(), options), SortieReader.describe(sortie, false), input);
  }

  private static EnteredFlight describe(
      Sortie sortie, SortieText text, Sentence readBack, InputReader input) {
    List<Leg> legs = legsOf(sortie, text);
    List<Span> volumes =
        sortie.volumes().stream()
            .map(each -> spanOf(each.volume().times(), heightsOf(each.volume().heights())))
            .toList();
    return new EnteredFlight(
        text.write(),
        Typed.of(() -> text.positions(InputReader.at(0))).asOptional().isEmpty(),
        TermsService.toLatLngNanodegrees(text.positions(input)),
        lowestAndHighest(legs.stream().filter(Leg::isAirborne).toList()),
        Micros.toInstant(sortie.startUs()),
        Micros.toInstant(sortie.endUs()),
        null,
        0,
        new EnteredSortie(
            text.rows().getFirst().place(),
            legs,
            volumes,
            staysOf(sortie),
            sortie.assumptions().slowestFeetPerMinute(),
            sortie.rates().climbFeetPerMinute(),
            sortie.rates().descentFeetPerMinute(),
            readBack),
        SortieTolerances.describe(sortie));
  }

  private static List<FlightViews.Volume> staysOf(Sortie sortie) {
    return VolumeViews.toVolumeViews(
        sortie.pieces().stream()
            .filter(each -> sortie.legs().get(each.leg()).isStay())
            .filter(each -> !sortie.legs().get(each.leg()).isOnGround())
            .map(Sortie.Piece::level)
            .toList());
  }

  private static List<Leg> legsOf(Sortie sortie, SortieText text) {
    List<Leg> legs = new ArrayList<>();
    for (int i = 0; i < sortie.legs().size(); i++) {
      Sortie.Leg leg = sortie.legs().get(i);
      SortieText.Row row = text.rows().get(leg.row());
      Kind kind =
          leg.isOnGround()
              ? (i == 0 ? Kind.TAKE_OFF : Kind.LANDING)
              : (leg.isStay() ? Kind.STAY : Kind.TRANSIT);
      String detail =
          switch (kind) {
            case TAKE_OFF -> row.find(Item.TAKE_OFF).orElse("");
            case LANDING -> row.find(Item.LAND).orElse("");
            case STAY -> row.find(Item.RADIUS).orElse("");
            case TRANSIT ->
                text.rows().subList(0, leg.row() + 1).reversed().stream()
                    .flatMap(each -> each.find(Item.SPEED).stream())
                    .findFirst()
                    .orElse("");
          };
      String level = leg.isOnGround() ? "" : row.find(Item.LEVEL).orElseThrow();
      Span span = spanOf(leg.startUs(), leg.endUs(), heightsOf(sortie, i));
      legs.add(new Leg(leg.row(), kind, row.place(), level, detail, span));
    }
    return legs;
  }

  /** Returns the heights at the beginning of a leg, without any climb or descent. */
  private static Heights heightsOf(Sortie sortie, int leg) {
    if (!sortie.changes().isEmpty()) {
      return leg == 0 ? sortie.changes().getFirst().from() : sortie.changes().get(leg - 1).to();
    }
    ExactVolume first = sortie.pieces().getFirst().level();
    FlightPath path = first.path();
    if (path == null) {
      return heightsOf(first.volume().heights());
    }
    long height = path.points().getFirst().height();
    return new Heights(path.datum(), height, height);
  }

  private static Heights heightsOf(HeightBand band) {
    return new Heights(band.datum(), band.floor(), band.ceiling());
  }

  private static Span spanOf(TimeInterval times, Heights heights) {
    return spanOf(times.startUs(), times.endUs(), heights);
  }

  private static Span spanOf(long startUs, long endUs, Heights heights) {
    return new Span(
        Micros.toInstant(startUs),
        Micros.toInstant(endUs),
        heights.floorFeet(),
        heights.ceilingFeet());
  }

  private static List<String> lowestAndHighest(List<Leg> legs) {
    Leg lowest = Collections.min(legs, Comparator.comparingLong(it -> it.span().floorFeet()));
    Leg highest = Collections.max(legs, Comparator.comparingLong(it -> it.span().ceilingFeet()));
    return Stream.of(
            SortieText.limitsOf(lowest.level()).getFirst(),
            SortieText.limitsOf(highest.level()).getLast())
        .distinct()
        .toList();
  }
}
