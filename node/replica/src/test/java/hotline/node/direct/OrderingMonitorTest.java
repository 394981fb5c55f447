package hotline.node.direct;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.alarm.CheckName;
import hotline.api.alarm.WarningKind;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.node.base.Heartbeats;
import hotline.node.base.Warnings;
import hotline.record.merkle.Merkle;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OrderingMonitorTest {
  private long nowNs;
  private Duration roundTrip = Duration.ZERO;
  private final Set<StatementId> recorded = new HashSet<>();
  private final Warnings warnings =
      new Warnings(() -> Instant.EPOCH, () -> {}, new Heartbeats(() -> nowNs));
  private final OrderingMonitor monitor =
      new OrderingMonitor(warnings, recorded::contains, _ -> roundTrip);
  private final List<Statement> waiting = new ArrayList<>(List.of(signStop()));

  private static Statement signStop() {
    Chain chain = new Chain("south", "a", new Incarnation(7, 1), Lane.URGENT);
    LineId line = new LineId(Merkle.plain(new byte[] {1}));
    Header header = new Header(line, chain, 0, null, null, null, Mode.LIVE, Kind.STOP.code(), 1);
    return Statements.sign(
        SigningKey.generate(new SecureRandom()),
        header,
        MessageBody.Message.withoutContent(Kind.STOP).content());
  }

  private boolean soundsAt(int second) {
    nowNs = second * 1_000_000_000L;
    boolean _ = monitor.update(waiting, "north", Instant.ofEpochSecond(second), _ -> List.of());
    return warnings.activeWarnings().stream()
        .anyMatch(each -> each.id().kind() == WarningKind.NOT_ORDERED && each.alarm());
  }

  @Test
  void reachableHostThatDoesNotRecordSoundsAfterTenSeconds() {
    assertThat(soundsAt(0)).isFalse();
    assertThat(soundsAt(9)).isFalse();
    assertThat(soundsAt(10)).isTrue();
  }

  @Test
  void queueThatMovesRaisesNoWarningUntilAStatementHasWaitedForAMinute() {
    for (int second = 0; second < 60; second += 5) {
      waiting.add(signStop());
      assertThat(soundsAt(second)).isFalse();
      assertThat(warnings.activeWarnings()).isEmpty();
      recorded.add(waiting.removeLast().id());
    }
    assertThat(soundsAt(60)).isTrue();
  }

  @Test
  void statementThatLeavesTheQueueUnrecordedIsNoProgress() {
    waiting.add(signStop());
    assertThat(soundsAt(0)).isFalse();
    waiting.removeLast();
    assertThat(soundsAt(8)).isFalse();
    assertThat(soundsAt(10)).isTrue();
  }

  @Test
  void slowLinkIsGivenMoreTime() {
    roundTrip = Duration.ofMillis(600);
    assertThat(soundsAt(0)).isFalse();
    assertThat(soundsAt(33)).isFalse();
    assertThat(warnings.activeWarnings()).isEmpty();
    assertThat(soundsAt(34)).isTrue();
  }

  @Test
  void hostThatHasStoppedAnsweringIsLeftToTheAlarmOfTheLink() {
    warnings.heartbeats().recordSuccess(CheckName.PEER, "north");
    assertThat(soundsAt(0)).isFalse();
    assertThat(soundsAt(12)).isFalse();
    assertThat(warnings.isActive(WarningKind.NOT_ORDERED)).isTrue();
  }

  @Test
  void hostThatReturnsHasTenSecondsToRecordWhatHasWaited() {
    warnings.raise(WarningKind.NOT_REACHABLE.about("north"), "North is not reachable.");
    assertThat(soundsAt(0)).isFalse();
    assertThat(soundsAt(60)).isFalse();
    warnings.clear(WarningKind.NOT_REACHABLE.about("north"));
    assertThat(soundsAt(61)).isFalse();
    assertThat(soundsAt(69)).isFalse();
    assertThat(soundsAt(70)).isTrue();
  }
}
