package hotline.node.service.sortie;

import hotline.airspace.typed.TypedDistance;
import hotline.api.input.SortieText;
import hotline.api.input.SortieText.Item;
import hotline.api.request.NoticeRequest;
import hotline.flight.FlownRoute;
import hotline.flight.Sortie;
import hotline.flight.Tolerances;
import hotline.line.base.NoticeRef;
import hotline.node.own.PrivateStore;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the tolerances in the text of a sortie.
 *
 * <p>The defaults are written into that text once, when a flight is entered. A stored text without
 * a figure therefore has no such tolerance, and no change of the defaults alters a stored flight.
 */
public final class SortieTolerances {
  private SortieTolerances() {}

  /**
   * The tolerances of a route that does not state its own.
   *
   * @param isVerticalKept whether the vertical one applies at any speed, because the amended flight
   *     has it. A party's default applies only to a slow aircraft
   */
  public record Unstated(Tolerances values, boolean isVerticalKept) {}

  /** Returns the tolerances that some options state, with the given ones for the others. */
  static Tolerances read(Map<Item, String> options, Tolerances unstated) {
    return new Tolerances(
        find(options, Item.WIDTH).map(Tolerances::parseWidthMm).orElse(unstated.widthMm()),
        find(options, Item.MARGIN).map(Tolerances.Margin::parse).orElse(unstated.margin()),
        find(options, Item.VERTICAL)
            .map(Tolerances::parseVerticalFeet)
            .orElse(unstated.verticalFeet()));
  }

  private static Optional<String> find(Map<Item, String> options, Item item) {
    return Optional.ofNullable(options.get(item)).filter(each -> !each.isBlank());
  }

  /** Returns the options with each tolerance that they omit, and that exceeds the terms' buffer. */
  static Map<Item, String> stating(Map<Item, String> options, Tolerances all, long bufferUs) {
    Map<Item, String> stated = new HashMap<>(options);
    List.of(Item.WIDTH, Item.MARGIN, Item.VERTICAL).forEach(item -> stated.remove(item, ""));
    if (all.widthMm() > 0) {
      stated.putIfAbsent(Item.WIDTH, TypedDistance.writeExactly(all.widthMm()));
    }
    if (all.margin().takeOffUs() > bufferUs || all.margin().percent() > 0) {
      stated.putIfAbsent(Item.MARGIN, all.margin().write());
    }
    if (all.verticalFeet() > 0) {
      stated.putIfAbsent(Item.VERTICAL, all.verticalFeet() + " ft");
    }
    return stated;
  }

  /** Returns each tolerance as it is typed. */
  static Map<Item, String> write(Tolerances all) {
    return Map.of(
        Item.WIDTH, TypedDistance.writeExactly(all.widthMm()),
        Item.MARGIN, all.margin().write(),
        Item.VERTICAL, all.verticalFeet() + " ft");
  }

  /**
   * Returns the tolerances of a route that does not state its own. An amended route keeps those
   * that it has, and a new one, or one that replaces an area, gets the party's defaults.
   */
  public static Unstated unstated(
      @Nullable NoticeRef amended, PrivateStore store, Tolerances defaults) throws IOException {
    if (amended == null) {
      return new Unstated(defaults, false);
    }
    FlownRoute stored = store.ownAirspace(amended).flown();
    if (stored.sortie() != null) {
      return new Unstated(
          keptBy(stored.sortie(), defaults), optionsOf(stored.sortie()).containsKey(Item.VERTICAL));
    }
    boolean isRoute =
        stored.volumes().stream().anyMatch(each -> each.path() != null)
            || store
                .enteredFlights()
                .findRequest(amended)
                .map(NoticeRequest.Declare::route)
                .isPresent();
    return new Unstated(isRoute ? Tolerances.NONE : defaults, false);
  }

  /**
   * Returns the tolerances that an amendment of a sortie keeps. A sortie that flies only at flight
   * levels has needed no vertical tolerance, so it gets the party's default.
   */
  public static Tolerances keptBy(Sortie sortie, Tolerances defaults) {
    boolean hasAltitude = sortie.legs().stream().anyMatch(leg -> leg.reference().isAltitude());
    return read(
        optionsOf(sortie),
        Tolerances.NONE.withVerticalFeet(hasAltitude ? 0 : defaults.verticalFeet()));
  }

  private static Map<Item, String> optionsOf(Sortie sortie) {
    return SortieText.parse(List.of(sortie.text())).options();
  }

  /** Says in one sentence what the pilot must keep to. */
  static Sentence describe(Sortie sortie) {
    long widthMm = read(optionsOf(sortie), Tolerances.NONE).widthMm();
    Sentence across =
        widthMm == 0
            ? Sentence.of("sortie.keep.line")
            : Sentence.of("sortie.keep.width", TypedDistance.writeExactly(widthMm / 2));
    Duration least = Duration.of(sortie.assumptions().timeMarginUs(), ChronoUnit.MICROS);
    long mostUs =
        IntStream.range(0, sortie.legs().size())
            .mapToLong(sortie::marginAtEndUs)
            .max()
            .orElseThrow();
    Duration most = Duration.of(mostUs, ChronoUnit.MICROS);
    Sentence along =
        most.equals(least)
            ? Sentence.of("sortie.keep.time", least)
            : Sentence.of("sortie.keep.growing-time", least, most);
    long feet = sortie.legs().stream().mapToLong(sortie::verticalFeet).max().orElseThrow();
    return feet == 0
        ? Sentence.of("sortie.keep", across, along)
        : Sentence.of("sortie.keep.vertical", across, along, feet);
  }
}
