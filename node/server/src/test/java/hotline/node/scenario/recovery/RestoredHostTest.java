package hotline.node.scenario.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.RecordRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.SequencerState;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a host that is restored from a backup and so lacks entries that it has already signed. Also
 * tests a host that another party falsely claims to have lost entries.
 */
@GateTest
class RestoredHostTest {
  @TempDir Path folder;
  private TwoNodes line;

  @BeforeEach
  void startLine() throws Exception {
    line = new TwoNodes(folder).useRatis().start().agreeOnTerms();
    awaitAllEntriesConfirmed();
  }

  @AfterEach
  void closeLine() throws IOException {
    line.close();
  }

  @Test
  void hostRestoredFromOldBackupStopsSequencerAndIsNotAccused() throws Exception {
    String later = restoreNorthFromOldBackup();
    // A statement queued in the restored outbox would be the first entry of a forked history.
    line.start(TwoNodes.SOUTH);
    line.start(TwoNodes.NORTH);
    line.waitUntil(
        () -> warningText(line.north(), "record-lost").contains("south shows"),
        "North detects that its record is outdated");
    assertThat(line.north().line().record().sequencer()).isEqualTo(SequencerState.STOPPED);
    assertThat(sendTextFromNorth("on the old backup").state()).isEqualTo(Reply.State.QUEUED);
    assertThat(line.north().submit(new RecordRequest.Sequencer(true)))
        .returns("sequencer-failed", Reply::code)
        .satisfies(reply -> assertThat(reply.sentence()).contains("second history"));
    assertThat(line.south().messages().message(later)).isPresent();
    assertThat(line.dataFolder(TwoNodes.SOUTH).resolve("evidence")).doesNotExist();
  }

  /**
   * The restored host's Raft log is as old as the backup, but South's copy of the record has every
   * confirmed entry, so the host can resume from that copy.
   */
  @Test
  void hostResumesFromAnotherPartysCopyOfTheRecord() throws Exception {
    String later = restoreNorthFromOldBackup();
    for (String log : List.of("record", "outcomes")) {
      Path old = line.dataFolder(TwoNodes.NORTH).resolve(log);
      Files.move(old, folder.resolve("old-" + log));
      copyRecursively(line.dataFolder(TwoNodes.SOUTH).resolve(log), old);
    }
    line.start(TwoNodes.NORTH);
    line.start(TwoNodes.SOUTH);
    assertThat(line.north().messages().message(later)).isPresent();
    String next = Objects.requireNonNull(sendTextFromNorth("on the copy").id());
    line.waitUntil(
        () -> line.south().messages().message(next).isPresent(), "South receives the next message");
    awaitAllEntriesConfirmed();
    assertThat(warningText(line.north(), "record-lost")).isEmpty();
    assertThat(line.dataFolder(TwoNodes.SOUTH).resolve("evidence")).doesNotExist();
    // The resubmitted entries are now in the sequencer's log. A restart must work both with and
    // without that log.
    for (boolean deleteSequencerLog : new boolean[] {false, true}) {
      line.stop(TwoNodes.NORTH);
      if (deleteSequencerLog) {
        Files.move(line.dataFolder(TwoNodes.NORTH).resolve("order"), folder.resolve("old-order"));
      }
      line.start(TwoNodes.NORTH);
      assertThat(line.north().messages().message(next)).isPresent();
    }
  }

  @Test
  void restartedHostWaitsForPartiesThatMayHaveMoreEntries() throws Exception {
    line.stop(TwoNodes.SOUTH);
    line.stop(TwoNodes.NORTH);
    line.start(TwoNodes.NORTH);
    assertThat(line.north().line().record().sequencer()).isEqualTo(SequencerState.WAITING);
    line.waitUntil(
        () -> warningText(line.north(), "asking-the-others").contains("waits for south"),
        "the warning is raised");
    Reply queued = sendTextFromNorth("waits");
    assertThat(queued.state()).isEqualTo(Reply.State.QUEUED);
    line.start(TwoNodes.SOUTH);
    String id = Objects.requireNonNull(queued.id());
    line.waitUntil(
        () -> line.south().messages().message(id).isPresent(),
        "ordering resumes once South is running");
    assertThat(line.north().line().record().sequencer()).isEqualTo(SequencerState.RUNNING);
    assertThat(warningText(line.north(), "asking-the-others")).isEmpty();
  }

  @Test
  void operatorCanStartTheSequencerWithoutWaitingForOtherParties() throws Exception {
    line.stop(TwoNodes.SOUTH);
    line.stop(TwoNodes.NORTH);
    line.start(TwoNodes.NORTH);
    TwoNodes.assertSucceeded(line.north().submit(new RecordRequest.Sequencer(true)));
    String id = Objects.requireNonNull(sendTextFromNorth("alone").id());
    line.waitUntil(() -> line.north().line().outbox().waiting() == 0, "the message is recorded");
    assertThat(line.north().messages().message(id)).isPresent();
    assertThat(warningText(line.north(), "asking-the-others")).isEmpty();
  }

  /**
   * An operator starts the sequencer of a host restored from an old backup, which forks the record.
   * The host must detect the fork as soon as it reaches the other party, and stop.
   */
  @Test
  void hostThatForksRecordStopsAtFirstContactWithAnotherParty() throws Exception {
    String _ = restoreNorthFromOldBackup();
    line.start(TwoNodes.NORTH);
    TwoNodes.assertSucceeded(line.north().submit(new RecordRequest.Sequencer(true)));
    String _ = Objects.requireNonNull(sendTextFromNorth("another").id());
    line.waitUntil(
        () -> line.north().line().outbox().waiting() == 0, "the message is recorded without South");
    line.start(TwoNodes.SOUTH);
    line.waitUntil(
        () -> !warningText(line.north(), "record-lost").isEmpty(), "North detects the fork");
    assertThat(line.north().line().record().sequencer()).isEqualTo(SequencerState.STOPPED);
  }

  /**
   * A party's unproven claim that it has more entries than the host must not stop the host.
   * Otherwise any party could stop the host at will.
   */
  @Test
  void unprovenClaimOfMoreEntriesDoesNotStopTheHost() {
    line.interceptSouth(honest ->
        new PeerEndpoints() {
          @Override
          public PeerReply post(Call call, byte[] body) {
            return call == Call.ADD_CHECKPOINT
                ? new PeerReply(
                    409, "text/x.tlog.size", "1000\n".getBytes(StandardCharsets.US_ASCII))
                : honest.post(call, body);
          }

          @Override
          public PeerReply serveFile(Log log, String path) {
            return honest.serveFile(log, path);
          }
        });
    String id = Objects.requireNonNull(sendTextFromNorth("goes on").id());
    line.waitUntil(
        () -> warningText(line.north(), "cosigning-south").contains("claims to hold 1000 entries"),
        "the warning is raised");
    assertThat(line.north().line().record().sequencer()).isEqualTo(SequencerState.RUNNING);
    assertThat(line.north().messages().message(id)).isPresent();
    line.interceptSouth(honest -> honest);
    String _ = Objects.requireNonNull(sendTextFromNorth("and on").id());
    awaitAllEntriesConfirmed();
    assertThat(warningText(line.north(), "cosigning-south")).isEmpty();
  }

  /**
   * Stops both nodes and restores North from an old backup. Returns the id of a later message that
   * only South has.
   */
  private String restoreNorthFromOldBackup() throws IOException {
    line.stop(TwoNodes.NORTH);
    Path north = line.dataFolder(TwoNodes.NORTH);
    Path backup = folder.resolve("backup");
    copyRecursively(north, backup);
    line.start(TwoNodes.NORTH);
    String later = Objects.requireNonNull(sendTextFromNorth("after the backup").id());
    line.waitUntil(
        () -> line.south().messages().message(later).isPresent(), "South has the message");
    awaitAllEntriesConfirmed();
    line.stop(TwoNodes.NORTH);
    line.stop(TwoNodes.SOUTH);
    Files.move(north, folder.resolve("lost"));
    copyRecursively(backup, north);
    return later;
  }

  private void awaitAllEntriesConfirmed() {
    line.waitUntil(
        () -> line.north().line().record().confirmedSize() == line.north().line().record().size(),
        "all entries are confirmed");
  }

  private Reply sendTextFromNorth(String text) {
    return line.north().submit(MessageRequest.Send.toAll(MessageKind.TEXT, text, "en"));
  }

  private static String warningText(LineApi api, String code) {
    return api.line().troubles().stream()
        .filter(each -> each.code().equals(code))
        .map(each -> each.sentence().toString())
        .findFirst()
        .orElse("");
  }

  private static void copyRecursively(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.sorted().toList()) {
        Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }
}
