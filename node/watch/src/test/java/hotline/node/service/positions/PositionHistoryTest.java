package hotline.node.service.positions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.PositionViews.SharedTraffic;
import hotline.line.terms.TermsDefaults;
import hotline.node.store.NodeDatabase;
import hotline.testkit.SqliteDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PositionHistoryTest {
  private static final Instant START = Instant.parse("2027-03-04T06:00:00Z");

  @TempDir private Path folder;

  private PositionHistory openAt(Instant now, long freeDiskBytesMin) {
    return new PositionHistory(
        folder,
        InstantSource.fixed(now),
        () -> now.minus(TermsDefaults.RETENTION.privateUs(), ChronoUnit.MICROS),
        NodeDatabase.Opener.FILE_OPENER,
        freeDiskBytesMin);
  }

  private static SharedTraffic pictureAt(Instant at) {
    var alert =
        new ReportedAlert(
            "a",
            AlertState.CURRENT,
            "south",
            "00",
            "N-1",
            null,
            "AREA",
            at,
            at,
            null,
            null,
            null,
            null,
            null,
            null,
            null);
    return new SharedTraffic(at, List.of(), List.of(), List.of(alert), null, 0);
  }

  @Test
  void expiredItemsAreDeletedWhileTheDiskIsTooFullForNewOnes() throws IOException {
    try (PositionHistory history = openAt(START, 0)) {
      var _ = history.write(pictureAt(START));
      assertThat(history.pictureAt(START)).isPresent();
    }
    Instant later =
        START.plus(TermsDefaults.RETENTION.privateUs(), ChronoUnit.MICROS).plusSeconds(1);
    try (PositionHistory history = openAt(later, Long.MAX_VALUE)) {
      assertThatThrownBy(() -> history.write(pictureAt(later))).hasMessageContaining("too full");
      assertThat(history.pictureAt(START)).isEmpty();
      assertThat(history.pictureAt(later)).isEmpty();
    }
  }

  /** An exception would sound as a failing task, although no alarm depends on this file. */
  @Test
  void damagedFileIsReplacedWithoutFailingAWrite() throws IOException {
    Files.writeString(folder.resolve("positions.db"), "no database".repeat(99));
    try (PositionHistory history = openAt(START, 0)) {
      var _ = history.write(pictureAt(START));
      SqliteDamage.zeroPages(folder.resolve("positions.db"));
      var _ = history.write(pictureAt(START));
      assertThat(history.pictureAt(START)).isPresent();
    }
    assertThat(folder.resolve("positions.db.damaged-2")).exists();
  }
}
