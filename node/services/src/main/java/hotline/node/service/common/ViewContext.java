package hotline.node.service.common;

import hotline.airspace.Cells;
import hotline.airspace.Position;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.EarthSurface;
import hotline.airspace.typed.InputReader;
import hotline.api.RefusedException;
import hotline.api.access.UrgentProfileLimits;
import hotline.api.input.PlaceNames;
import hotline.api.view.SignedBy;
import hotline.api.view.UrgentProfile;
import hotline.atlas.WorldGazetteer;
import hotline.line.LineState;
import hotline.line.notice.Notice;
import hotline.line.party.Genesis;
import hotline.line.terms.Terms;
import hotline.node.base.CheckLimits;
import hotline.node.base.Micros;
import hotline.node.config.NodeConfig;
import hotline.node.points.PointList;
import hotline.node.record.keys.Keyring;
import hotline.node.watch.keepout.KeepOutObstacles;
import hotline.record.statement.Statement;
import hotline.text.Sentence;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The context of a service that answers queries. It provides the state of the line, the clock and
 * this node's identity. A class that is given only this context cannot sign or send a statement.
 */
public interface ViewContext {
  NodeConfig config();

  Genesis genesis();

  InstantSource clock();

  Keyring keyring();

  /** Returns the heights of sea level and the ground, as far as this node knows them. */
  EarthSurface surface();

  /** Returns the keep-outs that obstruct now. A replay has none. */
  KeepOutObstacles keepOuts();

  CheckLimits limits();

  /** Returns the party's own points, including the bases of its settings. */
  PointList ownPoints();

  /** Returns the record as it is now or, in a replay, as it was at a past instant. */
  RecordView view();

  /**
   * Returns who signed a statement. An officer's signature is checked against the keys that were
   * valid at the statement's position in the record.
   *
   * @param index the statement's index in the record, or a value beyond the end of the record if it
   *     is not recorded yet
   */
  SignedBy signedBy(Statement statement, long index);

  /** Returns the name of the party to which this node belongs. */
  default String party() {
    return config().party();
  }

  /**
   * Returns whether this node belongs to a current party of the line. Other nodes, such as those of
   * observers, can only read the record.
   */
  default boolean isParty() {
    return parties().contains(config().party());
  }

  /**
   * Appends to a result that the other party's flights are unknown, if it has only the urgent
   * profile.
   */
  default Sentence withProfileNote(Sentence result) {
    return config().urgentProfile().map(each -> result.followedBy(each.sentence())).orElse(result);
  }

  /** Throws a refusal if the other party has only the urgent profile. */
  default void requireFullNodes() {
    Optional<UrgentProfile> profile = config().urgentProfile();
    if (profile.isPresent()) {
      throw new RefusedException(UrgentProfileLimits.refusal(profile.get()));
    }
  }

  /** Returns the names of the parties under the terms in force. */
  default List<String> parties() {
    if (config().isTrial()) {
      return List.of(party());
    }
    List<String> known = view().parties();
    return known.isEmpty() ? keyring().parties() : known;
  }

  /** Returns the names of all current and former parties of the line. */
  default List<String> currentAndFormerParties() {
    if (config().isTrial()) {
      return List.of(party());
    }
    List<String> known = view().read(state -> state.agreement().currentAndFormerParties());
    return known.isEmpty() ? keyring().parties() : known;
  }

  /** Returns the terms in force. */
  default Optional<Terms> terms() {
    return view().terms();
  }

  /** Returns a parser for user input that uses this node's clock and the terms in force. */
  default InputReader inputReader() {
    Optional<Terms> terms = terms();
    List<Map.Entry<String, Position>> points = new ArrayList<>();
    for (var point : terms.map(Terms::referencePoints).orElse(List.of())) {
      points.add(Map.entry(point.name(), point.position()));
      points.add(Map.entry(point.title(), point.position()));
    }
    long marginFeet = terms.map(known -> known.separation().datumMarginFt()).orElse(0L);
    Optional<LineArea> area = terms.map(known -> new LineArea(known, List.of()));
    Optional<LineArea> definedArea = area.filter(LineArea::isDefined);
    PointList own = ownPoints();
    return new InputReader(Micros.fromInstant(clock().instant()), points, marginFeet)
        .withGazetteer(
            WorldGazetteer.INSTANCE,
            place ->
                area.filter(it -> it.acceptsBareNameOf(place, this::ownFlightPositions))
                    .isPresent(),
            () -> positionsInUse(definedArea))
        .withOwnPoints(
            own::positionsOf,
            definedArea.isEmpty() ? null : definedArea.get()::contains,
            own.airfields()::at);
  }

  /** Returns the names for the places of this party's flights, which only this party may read. */
  default PlaceNames placeNames() {
    return new PlaceNames(inputReader(), ownPoints()::nearestPoint);
  }

  /** Returns positions that show where this party flies, the most telling first. */
  private List<Position> positionsInUse(Optional<LineArea> area) {
    List<Position> flights = ownFlightPositions();
    List<Position> first =
        flights.isEmpty() ? area.map(LineArea::centres).orElse(flights) : flights;
    return Stream.concat(first.stream(), ownPoints().region().stream()).toList();
  }

  /** Returns roughly where some of this party's flights begin and end. */
  private List<Position> ownFlightPositions() {
    List<Notice> flights =
        read(state ->
            state.notices().liveNotices().stream()
                .filter(notice -> notice.party().equals(party()))
                .limit(LineArea.SAMPLED_NOTICES_MAX)
                .toList());
    return flights.stream()
        .flatMap(notice -> Stream.of(notice.extents().getFirst(), notice.extents().getLast()))
        .map(extent -> Cells.corners(extent.cells().ids()[0]).getFirst())
        .distinct()
        .toList();
  }

  /** Returns a parser for floors and ceilings that uses this node's terrain. */
  default BandReader bandReader() {
    return new BandReader(inputReader(), surface(), config().terrain().allowanceFt());
  }

  default <T> T read(Function<LineState, T> query) {
    return view().read(query);
  }
}
