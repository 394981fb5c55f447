package hotline.node.own;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.flight.FlightAirspace;
import hotline.flight.MovedVolumes;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.commitment.VolumeCodec;
import hotline.node.details.DeclaredVolumeStore.Commitments;
import hotline.node.scenario.TwoNodes;
import hotline.node.store.NodeDatabase;
import hotline.planner.Displacement;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what becomes of stored routes and volumes through damage, older releases and age. */
class PrivateStoreTest {
  private static final long HOUR_US = 3_600_000_000L;
  private static final long DAY_US = 24 * HOUR_US;
  private static final long START_US = 20_000 * DAY_US;
  private static final String REQUEST = "{\"volumes\":[],\"route\":\"SECRET\"}";
  private static final NoticeRef FIRST = version(0, 1);
  private static final NoticeRef SECOND = version(0, 2);
  private static final List<ExactVolume> ROUTE = List.of(circle(47.2, 0), circle(47.3, 0));
  static final FlightAirspace BROAD = FlightAirspace.broad(ROUTE);

  @TempDir Path folder;
  private Commitments commitments = _ -> Optional.empty();
  private PrivateStore store;

  @BeforeEach
  void open() throws IOException {
    store =
        PrivateStore.open(
            folder.resolve("private.db"),
            NodeDatabase.Opener.FILE_OPENER,
            commitments,
            InstantSource.system());
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  @Test
  void wrongBitInAnyByteIsALoss() throws IOException {
    int length = VolumeCodec.encode(ROUTE.getFirst()).length;
    List<String> damage = new ArrayList<>();
    for (int i = 0; i < length; i++) {
      store.saveOwnNotice(version(i, 1), null, REQUEST, BROAD);
      store.saveOwnNotice(version(i, 2), null, "{\"broad\":false}", FlightAirspace.exact(ROUTE));
      byte[] bytes = VolumeCodec.encode(ROUTE.getFirst());
      bytes[i] ^= 1;
      String change =
          " SET bytes = x'%s' WHERE item = 0 AND entity = x'%s'"
              .formatted(HexFormat.of().formatHex(bytes), version(i, 1).entity().hex());
      damage.add("UPDATE private_volume" + change);
      damage.add("UPDATE own_volume" + change + " AND version = 2");
    }
    reopenAfter(damage.toArray(String[]::new));

    for (int i = 0; i < length; i++) {
      assertThat(store.ownAirspace(version(i, 1)).hasLostRoute()).isTrue();
      assertThat(store.ownAirspace(version(i, 2))).isEqualTo(FlightAirspace.UNKNOWN);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM private_volume WHERE item = 1",
        "DELETE FROM private_route",
        "DELETE FROM own_notice",
        "UPDATE own_notice SET typed = replace(typed, 'true', 'trud')"
      })
  void damagedOrMissingRowLosesTheRouteAndLeavesTheFlightBroad(String damage) throws IOException {
    store.saveOwnNotice(FIRST, null, REQUEST, BROAD);
    reopenAfter(damage);
    assertThat(store.ownAirspace(FIRST).hasLostRoute()).isTrue();
  }

  @Test
  void latestLabelsAreListedAfterARestart() throws IOException {
    store.saveOwnNotice(FIRST, "REGA 7", REQUEST, BROAD);
    store.saveOwnNotice(SECOND, "REGA 8", REQUEST, BROAD);
    store.saveOwnNotice(version(1, 1), "", REQUEST, BROAD);
    reopenAfter();

    List<String> labels = new ArrayList<>();
    store.forEachRecentLabel((_, label) -> labels.add(label));
    assertThat(labels).containsExactly("REGA 8");
  }

  @Test
  void missingRowLosesAllDeclaredVolumes() throws IOException {
    store.saveOwnNotice(FIRST, null, REQUEST, FlightAirspace.exact(ROUTE));
    reopenAfter("DELETE FROM own_volume WHERE item = 1");
    assertThat(store.exchanges().declared().find(FIRST)).isEmpty();
  }

  @Test
  void routeWithoutChecksumIsComparedWithItsBlocksAndThenGetsOne() throws IOException {
    store.saveOwnNotice(FIRST, null, REQUEST, BROAD);
    reopenAfter("DELETE FROM private_volume_checksum", moveRouteTo(51.2));
    assertThat(store.ownAirspace(FIRST).hasLostRoute()).isTrue();

    reopenAfter(moveRouteTo(47.2));
    assertThat(store.ownAirspace(FIRST)).isEqualTo(BROAD);
    store.writeAdoptedChecksums();
    reopenAfter(moveRouteTo(47.21));
    assertThat(store.ownAirspace(FIRST).hasLostRoute()).isTrue();
  }

  @Test
  void versionThatAnOlderReleaseHasRewrittenIsNotDamaged() throws IOException {
    store.saveOwnNotice(FIRST, null, REQUEST, FlightAirspace.exact(ROUTE));
    List<ExactVolume> other = List.of(circle(50, 0));
    declareAsOlderRelease(FIRST, "{}", other);
    assertThat(store.ownAirspace(FIRST)).isEqualTo(FlightAirspace.exact(other));
  }

  @Test
  void volumesWithoutChecksumAreRejectedOnceTheirCommitmentIsRecorded() throws IOException {
    List<List<ExactVolume>> recorded = new ArrayList<>();
    commitments = _ -> recorded.stream().findFirst().map(volumes -> volumes::equals);
    declareAsOlderRelease(FIRST, "{}", ROUTE.subList(0, 1));
    assertThat(store.ownAirspace(FIRST).declared()).hasSize(1);

    recorded.add(ROUTE);
    assertThat(store.ownAirspace(FIRST)).isEqualTo(FlightAirspace.UNKNOWN);
  }

  @Test
  void routeIsLostForBlocksThatAnOlderReleaseHasMoved() throws IOException {
    store.saveOwnNotice(FIRST, null, REQUEST, BROAD);
    declareAsOlderRelease(
        SECOND, "{\"verticalFeet\":1000}", moved(BROAD.declared(), new Displacement(1_000, 0)));
    assertThat(store.ownAirspace(SECOND).hasLostRoute()).isTrue();
  }

  @Test
  void flightExpiresWithItsLastVersionUnlessItIsInUse() throws IOException {
    store.saveOwnNotice(FIRST, null, REQUEST, BROAD);
    store.saveOwnNotice(SECOND, null, REQUEST, FlightAirspace.broad(List.of(circle(47.2, 24))));
    expireAt(START_US + DAY_US + 2 * HOUR_US, false);
    assertThat(store.ownAirspace(FIRST)).isEqualTo(BROAD);
    expireAt(START_US + 3 * DAY_US, true);
    assertThat(store.ownAirspace(FIRST)).isEqualTo(BROAD);

    expireAt(START_US + 5 * DAY_US, false);
    assertThat(store.ownAirspace(FIRST))
        .isEqualTo(FlightAirspace.ofBlocks(BROAD.declared(), List.of()));
    assertThat(store.ownAirspace(SECOND).hasLostRoute()).isTrue();
    assertThat(store.declarationKeys().findRequestJson(FIRST)).isEmpty();
  }

  @Test
  void localShiftSurvivesARestartAndAMoveAndChangesNothingThatIsDeclared() throws IOException {
    store.saveOwnNotice(FIRST, null, REQUEST, BROAD);
    store.setLocalShift(FIRST, 120_000_000);
    store.setLocalShift(FIRST, 180_000_000);
    reopenAfter();
    FlightAirspace shifted = store.ownAirspace(FIRST);
    assertThat(shifted.flown().startUs()).isEqualTo(BROAD.flown().startUs() + 180_000_000);
    assertThat(shifted.declared()).isEqualTo(BROAD.declared());

    var up = new Displacement(1_000, 0);
    store.saveOwnNotice(SECOND, null, REQUEST, shifted.moved(up).orElseThrow());
    reopenAfter();
    assertThat(store.localShiftUs(SECOND)).isEqualTo(180_000_000);
    assertThat(store.ownAirspace(SECOND).planned()).isEqualTo(BROAD.moved(up).orElseThrow());

    expireAt(START_US + 5 * DAY_US, false);
    store.saveOwnNotice(FIRST, null, REQUEST, BROAD);
    reopenAfter();
    assertThat(store.ownAirspace(FIRST)).isEqualTo(BROAD);
  }

  @Test
  void intendedMeetingIsDeletedWithEitherFlight() throws IOException {
    EntityId tanker = version(1, 1).entity();
    EntityId first = version(2, 1).entity();
    EntityId second = version(3, 1).entity();
    store.intendedMeetings().set(tanker, first, true);
    store.intendedMeetings().set(second, tanker, true);
    store.intendedMeetings().deleteUnless(each -> !each.equals(first));
    reopenAfter();
    assertThat(store.intendedMeetings().partnersOf(tanker)).containsExactly(second);
    store.intendedMeetings().set(tanker, second, false);
    assertThat(store.intendedMeetings().partnersOf(second)).isEmpty();
  }

  @Test
  void rowOfABroadFlightThatWasNeverDeclaredExpires() throws IOException {
    store.importedRows().save(FIRST, 0, REQUEST, "row", true);
    store.importedRows().save(version(1, 1), 0, REQUEST, "row", false);
    expireAt(START_US, false);
    expireAt(START_US + 2 * DAY_US, false);
    assertThat(store.importedRows().hasRow(FIRST.entity())).isFalse();
    assertThat(store.importedRows().hasRow(version(1, 1).entity())).isTrue();
  }

  @GateTest
  @Test
  void expiredRoutesLeaveNoTraceInTheFiles() throws IOException {
    var random = new Random(1);
    List<String> traces = new ArrayList<>(List.of("EXPIRED"));
    for (int i = 0; i < 250; i++) {
      boolean expires = i % 3 > 0;
      ExactVolume volume = circle(47.1 + random.nextDouble() / 4, expires ? 0 : 100);
      String text = (expires ? "EXPIRED" : "KEPT").repeat(1 + random.nextInt(100));
      String request = REQUEST.replace("SECRET", text);
      NoticeRef notice = version(random.nextInt(), 1);
      store.importedRows().save(notice, 0, request, text, true);
      store.saveOwnNotice(notice, null, request, FlightAirspace.broad(List.of(volume)));
      if (expires) {
        traces.add(new String(VolumeCodec.encode(volume), StandardCharsets.ISO_8859_1));
      }
    }
    assertThat(traces).allMatch(readFiles()::contains);

    expireAt(START_US + 2 * DAY_US, false);
    assertThat(traces).noneMatch(readFiles()::contains);
    assertThat(store.importedRows().rowsEndingAfter(-1)).hasSize(84);
  }

  private String readFiles() throws IOException {
    Path copy = folder.resolve(".private.db.copy");
    return Files.readString(folder.resolve("private.db"), StandardCharsets.ISO_8859_1)
        + Files.readString(folder.resolve("private.db-wal"), StandardCharsets.ISO_8859_1)
        + (Files.exists(copy) ? Files.readString(copy, StandardCharsets.ISO_8859_1) : "");
  }

  private void expireAt(long nowUs, boolean isInUse) throws IOException {
    long _ = store.recovery().refreshCopy(Set.of());
    boolean isDone = false;
    while (!isDone) {
      isDone = store.routeRetention().deleteSome(nowUs, DAY_US, (_, _) -> isInUse);
    }
  }

  /** Writes a version as release 0.7.0 does, whereupon a trigger of 0.9.0 deleted its checksum. */
  private void declareAsOlderRelease(NoticeRef notice, String request, List<ExactVolume> volumes)
      throws IOException {
    String key = "x'%s', %d".formatted(notice.entity().hex(), notice.version());
    List<String> sql = new ArrayList<>();
    sql.add("INSERT OR REPLACE INTO own_notice VALUES (%s, NULL, '%s')".formatted(key, request));
    sql.add("DELETE FROM own_volume WHERE (entity, version) = (%s)".formatted(key));
    sql.add("DELETE FROM own_volume_checksum WHERE (entity, version) = (%s)".formatted(key));
    for (int i = 0; i < volumes.size(); i++) {
      sql.add("INSERT INTO own_volume VALUES (%s, %d, %s)".formatted(key, i, blob(volumes.get(i))));
    }
    reopenAfter(sql.toArray(String[]::new));
  }

  private void reopenAfter(String... sql) throws IOException {
    close();
    try (NodeDatabase database =
        NodeDatabase.open(
            folder.resolve("private.db"), NodeDatabase.Opener.FILE_OPENER, List.of())) {
      database.inTransaction(() -> {
        for (String each : sql) {
          int _ = database.executeUpdate(each);
        }
      });
    }
    open();
  }

  private static String moveRouteTo(double latitude) {
    return "UPDATE private_volume SET bytes = " + blob(circle(latitude, 0)) + " WHERE item = 0";
  }

  private static String blob(ExactVolume volume) {
    return "x'" + HexFormat.of().formatHex(VolumeCodec.encode(volume)) + "'";
  }

  private static List<ExactVolume> moved(List<ExactVolume> volumes, Displacement move) {
    return MovedVolumes.of(volumes, move).orElseThrow();
  }

  private static NoticeRef version(int flight, long version) {
    return new NoticeRef(new EntityId(ByteBuffer.allocate(16).putInt(flight).array()), version);
  }

  private static ExactVolume circle(double latitude, int startHour) {
    long startUs = START_US + startHour * HOUR_US;
    return new ExactVolume(
        new Volume(
            new Circle(TwoNodes.position(latitude, 8.2), 2_000_000),
            new HeightBand(Datum.STANDARD_PRESSURE, 10_000, 11_000),
            new TimeInterval(startUs, startUs + HOUR_US)),
        null);
  }
}
