package hotline.simulator.sky;

import static hotline.simulator.sky.SceneFeed.SECOND_RADAR;

import hotline.simulator.sky.RandomCollision.Nuisance;
import hotline.simulator.sky.RandomCollision.Onset;
import hotline.simulator.sky.RandomCollision.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The aircraft of a {@link RandomCollision}, in one square of a grid that keeps them apart. */
final class StagedCollision {
  private static final int SIDE = 5;
  private static final int SPACING_NM = 55;
  private static final int NUMBERS_PER_SQUARE = 8;
  private static final int RENUMBERING = 1_000;

  final RandomCollision collision;
  final SceneArea block;
  final SceneAircraft ours;
  final SceneAircraft theirs;

  /** Each side's leader, its wingman and its echo in a second radar. */
  final List<SceneAircraft> ourSide = new ArrayList<>();

  final List<SceneAircraft> theirSide = new ArrayList<>();
  final List<String> ourMembers = new ArrayList<>();
  final List<String> theirMembers = new ArrayList<>();

  /** The tracks that a further feed shows with the address of a leader, miles from its place. */
  final List<SceneAircraft> impostors = new ArrayList<>();

  private final int square;
  private int count;

  StagedCollision(RandomCollision collision, int square) {
    this.collision = collision;
    this.square = square;
    int column = square % SIDE - SIDE / 2;
    int row = square / SIDE - SIDE / 2;
    block = SceneArea.circle(26).around(column * SPACING_NM, row * SPACING_NM);
    ours = add(true, "OWN", 0, 0, 0).seenBy(collision.ourFeeds());
    theirs = add(false, "OTH", 0, 0, collision.theirsAboveFt()).seenBy(collision.theirFeeds());
    collision.nuisances().forEach(this::apply);
  }

  private void apply(Nuisance nuisance, Onset onset) {
    int fromS = onset.fromS();
    SceneAircraft copied = onset.copiesOurs() ? ours : theirs;
    switch (nuisance) {
      case OUR_GROUND_FLAG -> ours.at(fromS).onGround(true);
      case THEIR_GROUND_FLAG -> theirs.at(fromS).onGround(true);
      case OUR_HEIGHT_MISSING -> ours.at(fromS).sendsHeight(false);
      case THEIR_HEIGHT_MISSING -> theirs.at(fromS).sendsHeight(false);
      case OURS_RENUMBERED -> ours.at(fromS).hasTrackNumber(RENUMBERING + numberOf(ours));
      case THEIRS_RENUMBERED -> theirs.at(fromS).hasTrackNumber(RENUMBERING + numberOf(theirs));
      case SAME_SQUAWK -> theirs.at(fromS).squawks(ours.squawk());
      case THEY_APPEAR_LATE ->
          theirs.at(0).vanishes().at(collision.atS() - 60).seenBy(collision.theirFeeds());
      case OUR_WINGMAN ->
          ourMembers.add(
              add(true, "WNG", onset.awayNm(), 0, 200).seenBy(collision.ourFeeds()).callsign);
      case THEIR_WINGMAN ->
          theirMembers.add(
              add(false, "OTW", 0, onset.awayNm(), -200).seenBy(collision.theirFeeds()).callsign);
      case OUR_ADDRESS_TWICE, THEIR_ADDRESS_TWICE ->
          impostors.add(
              create(onset.copiesOurs(), numberOf(copied), copied.callsign, -onset.awayNm(), 0, 0)
                  .vanishes()
                  .at(fromS)
                  .seenBy(SceneFeed.ADSB));
      case WRONG_RADAR ->
          add(onset.copiesOurs(), "ECHO", onset.awayNm(), 0, 0)
              .squawks(Integer.toOctalString(02001 + numberOf(copied)))
              .vanishes()
              .at(fromS)
              .seenBy(SECOND_RADAR);
      case JAMMING -> List.of(ours, theirs).forEach(each -> each.at(fromS).hasIntegrity(false));
      case FLIGHT_ENDED, FLIGHT_AMENDED -> {}
    }
  }

  private SceneAircraft add(boolean isOurs, String name, double east, double north, int aboveFt) {
    int number = square * NUMBERS_PER_SQUARE + ++count;
    var aircraft = create(isOurs, number, "%s%02d".formatted(name, square), east, north, aboveFt);
    (isOurs ? ourSide : theirSide).add(aircraft);
    return aircraft.hasNoiseSeed(collision.noiseSeed() * NUMBERS_PER_SQUARE + count);
  }

  private SceneAircraft create(
      boolean isOurs, int number, String callsign, double east, double north, int aboveFt) {
    Path path = isOurs ? collision.ourPath() : collision.theirPath();
    int atS = collision.atS();
    double[] start =
        SceneAircraft.startOf(
            block.x() + east, block.y() + north, atS, each -> path.applyTo(each, atS, aboveFt));
    var aircraft = new SceneAircraft(number, callsign, start[0], start[1]);
    path.applyTo(aircraft, atS, aboveFt);
    return aircraft;
  }

  private static int numberOf(SceneAircraft aircraft) {
    return Integer.parseInt(aircraft.address(), 16) - 0xa10000;
  }

  Stream<SceneAircraft> aircraft() {
    return Stream.concat(ourSide.stream(), theirSide.stream());
  }

  /** Returns a pattern of the names that the tracks of these aircraft can have. */
  static String namesOf(List<SceneAircraft> side) {
    List<String> names = new ArrayList<>();
    for (SceneAircraft each : side) {
      names.addAll(List.of(each.callsign, each.address()));
      names.add("radar\\w*/(%d|%d)\\b".formatted(numberOf(each), RENUMBERING + numberOf(each)));
    }
    return String.join("|", names);
  }
}
