package hotline.console.map;

import static hotline.console.map.MapData.displayText;

import com.fasterxml.jackson.annotation.JsonInclude;
import hotline.api.view.FlightViews;
import hotline.console.page.Format;
import hotline.console.page.PageContext;
import hotline.console.present.FlightText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Collects what {@code map-figure.js} draws on the backdrop of a small map. The data is part of the
 * page, and of each live update, so its coordinates are shortened to units of 0.00001 degrees. An
 * instance is used for a single request.
 */
final class MapFigure {
  private static final long NANODEGREES_PER_UNIT = 10_000;

  private final PageContext page;
  private final List<Item> items = new ArrayList<>();
  private final List<Marker> markers = new ArrayList<>();
  private final List<Report> reports = new ArrayList<>();

  /**
   * Outlines that share a label.
   *
   * @param style a style of {@code map-airspace.js}
   * @param prominent whether the item gets a full data block
   * @param lines the centre line of each ring; empty for an area
   */
  private record Item(
      String name,
      String levels,
      String side,
      boolean own,
      String style,
      boolean prominent,
      List<List<Long>> rings,
      List<List<Long>> lines) {
    Item labelled(FlightViews.Notice flight, String facts) {
      return new Item(
          displayText(FlightText.nameOf(flight)), facts, side, own, style, prominent, rings, lines);
    }
  }

  /** A conflict, a message or another place; {@code at} is 0 if it has no time. */
  private record Marker(String symbol, String name, String levels, long at, List<Long> position) {}

  /** A position in the text of a message. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Report(long at, String level, @Nullable Integer track, List<Long> position) {}

  MapFigure(PageContext page) {
    this.page = page;
  }

  /** Adds the volumes of a flight and, if they may be incomplete, its coarse cells. */
  void addFlight(FlightViews.Notice flight) {
    List<List<Long>> cells = Outlines.coarseOutlines(flight);
    List<List<Long>> rings = Outlines.exactOutlines(flight);
    List<List<Long>> lines = MapPath.latLng(flight.flownVolumes());
    add(flight, true, "cells", true, cells, List.of());
    add(flight, cells.isEmpty(), "selected", false, rings, lines);
  }

  /**
   * Adds one of many flights, with a plain label. A route is reduced to its centre line, because
   * many corridors would fill the map and multiply the size of the page.
   */
  void addAmongOthers(FlightViews.Notice flight) {
    List<Long> line = MapPath.centreLine(flight);
    if (!line.isEmpty()) {
      add(flight, true, "route", false, List.of(line), List.of(line));
    } else if (Outlines.coarseOutlines(flight).isEmpty()) {
      add(flight, true, "active", false, Outlines.exactOutlines(flight), List.of());
    } else {
      addFlight(flight);
    }
  }

  /**
   * Adds a flight that a draft meets, as one faint outline with its period in the label.
   *
   * @param isExact whether the conflict is in its known volumes, and not just anywhere in its cells
   */
  void addNeighbour(FlightViews.Notice flight, boolean isExact) {
    List<List<Long>> cells = Outlines.coarseOutlines(flight);
    List<List<Long>> rings = isExact || cells.isEmpty() ? Outlines.exactOutlines(flight) : cells;
    FlightText text = FlightText.of(page, flight);
    String facts =
        displayText(text.levelsText(), Format.periodText(text.start(), text.end(), page.now()));
    if (!rings.isEmpty()) {
      items.add(toItem(flight, "cells", false, rings, List.of()).labelled(flight, facts));
    }
  }

  /** Adds outlines without a label, in the colour of a party. */
  void addPlain(String party, String style, List<List<Long>> rings) {
    List<List<Long>> units = rings.stream().map(MapFigure::toUnits).toList();
    boolean own = party.equals(page.line().party());
    items.add(new Item("", "", page.partyStyleCode(party), own, style, false, units, List.of()));
  }

  /** Adds a draft's blocks and route, in the styles of a declared flight, without a label. */
  void addBlocks(List<FlightViews.Volume> blocks, List<FlightViews.Volume> route) {
    String side = page.partyStyleCode(page.line().party());
    items.add(
        new Item(
            "",
            "",
            side,
            true,
            "cells",
            true,
            Outlines.of(blocks).stream().map(MapFigure::toUnits).toList(),
            List.of()));
    items.add(
        new Item(
            "",
            "",
            side,
            true,
            "selected",
            false,
            Outlines.of(route).stream().map(MapFigure::toUnits).toList(),
            MapPath.latLng(route).stream().map(MapFigure::toUnits).toList()));
  }

  /** Adds the coarse cells of a flight without a label. */
  void addCells(FlightViews.Notice flight) {
    add(flight, false, "cells", true, Outlines.coarseOutlines(flight), List.of());
  }

  private void add(
      FlightViews.Notice flight,
      boolean labelled,
      String style,
      boolean prominent,
      List<List<Long>> rings,
      List<List<Long>> lines) {
    if (!rings.isEmpty()) {
      Item item = toItem(flight, style, prominent, rings, lines);
      items.add(
          labelled
              ? item.labelled(flight, displayText(FlightText.of(page, flight).levelsText()))
              : item);
    }
  }

  private Item toItem(
      FlightViews.Notice flight,
      String style,
      boolean prominent,
      List<List<Long>> rings,
      List<List<Long>> lines) {
    return new Item(
        "",
        "",
        page.partyStyleCode(flight.party()),
        flight.own(),
        style,
        prominent,
        rings.stream().map(MapFigure::toUnits).toList(),
        lines.stream().map(MapFigure::toUnits).toList());
  }

  void addOutline(String label, List<Long> latLng) {
    if (!latLng.isEmpty()) {
      List<List<Long>> rings = List.of(toUnits(latLng));
      items.add(new Item(displayText(label), "", "", true, "active", false, rings, List.of()));
    }
  }

  void addKeepOut(String name, String levels, List<List<Long>> rings) {
    List<List<Long>> units = rings.stream().map(MapFigure::toUnits).toList();
    items.add(new Item(name, displayText(levels), "", false, "keep-out", true, units, List.of()));
  }

  void addMarker(String symbol, String name, List<Long> position) {
    markers.add(new Marker(symbol, displayText(name), "", 0, toUnits(position)));
  }

  void addMessage(MessageMarker message) {
    if (!message.position().isEmpty()) {
      String symbol = message.stop() ? "stop" : "message";
      List<Long> position = toUnits(message.position());
      markers.add(new Marker(symbol, message.name(), message.levels(), message.at(), position));
    }
    for (MentionedPositions.Mention each : message.mentioned()) {
      reports.add(new Report(message.at(), each.level(), each.track(), toUnits(each.position())));
    }
  }

  private static List<Long> toUnits(List<Long> nanodegrees) {
    return nanodegrees.stream()
        .map(each -> Math.floorDiv(each + NANODEGREES_PER_UNIT / 2, NANODEGREES_PER_UNIT))
        .toList();
  }

  /** Returns the data with its members in a fixed order, so that equal data gives equal text. */
  String toJson() {
    TermsShapes terms = TermsShapes.ofCurrentTerms(page);
    return JsonMapper.shared()
        .writeValueAsString(
            new TreeMap<>(
                Map.of("items", items, "markers", markers, "reports", reports, "terms", terms)));
  }
}
