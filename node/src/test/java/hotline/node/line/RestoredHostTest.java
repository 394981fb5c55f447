package hotline.node.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.api.LineApi;
import hotline.node.api.MessageKind;
import hotline.node.api.MessageRequest;
import hotline.node.api.RecordRequest;
import hotline.node.api.Reply;
import hotline.node.api.SequencerState;
import hotline.node.peer.PeerEndpoints;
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

/** A host whose data is older than what it has signed, and one that is only said to be. */
class RestoredHostTest {
  @TempDir Path folder;
  private TwoNodes line;

  @BeforeEach
  void agree() throws Exception {
    line = new TwoNodes(folder).onRatis().start().agree();
    confirmed();
  }

  @AfterEach
  void close() throws IOException {
    line.close();
  }

  @Test
  void nothingIsOrderedOnAnOldBackupAndNobodyIsAccused() throws Exception {
    String later = restored();
    // What waits in the restored outbox would be the first entry of a second history.
    line.start(TwoNodes.SOUTH);
    line.start(TwoNodes.NORTH);
    line.until(() -> sentence(line.north(), "record-lost").contains("south shows"), "found out");
    assertThat(line.north().line().record().sequencer()).isEqualTo(SequencerState.STOPPED);
    assertThat(say("on the old backup").state()).isEqualTo(Reply.State.QUEUED);
    assertThat(line.north().say(new RecordRequest.Sequencer(true)))
        .returns("sequencer-failed", Reply::code)
        .satisfies(said -> assertThat(said.sentence()).contains("second history"));
    assertThat(line.south().messages().message(later)).isPresent();
    assertThat(line.data(TwoNodes.SOUTH).resolve("evidence")).doesNotExist();
  }

  /** Its own sequencer's log is as old as the backup; South's copy has all that was confirmed. */
  @Test
  void goesOnWithTheCopyOfAnotherParty() throws Exception {
    String later = restored();
    for (String log : List.of("record", "outcomes")) {
      Path old = line.data(TwoNodes.NORTH).resolve(log);
      Files.move(old, folder.resolve("old-" + log));
      copy(line.data(TwoNodes.SOUTH).resolve(log), old);
    }
    line.start(TwoNodes.NORTH);
    line.start(TwoNodes.SOUTH);
    assertThat(line.north().messages().message(later)).isPresent();
    String next = Objects.requireNonNull(say("on the copy").id());
    line.until(
        () -> line.south().messages().message(next).isPresent(), "south has what comes next");
    confirmed();
    assertThat(sentence(line.north(), "record-lost")).isEmpty();
    assertThat(line.data(TwoNodes.SOUTH).resolve("evidence")).doesNotExist();
    // What was handed in again is in the sequencer's log now, which may also be gone whole.
    for (boolean gone : new boolean[] {false, true}) {
      line.stop(TwoNodes.NORTH);
      if (gone) {
        Files.move(line.data(TwoNodes.NORTH).resolve("order"), folder.resolve("old-order"));
      }
      line.start(TwoNodes.NORTH);
      assertThat(line.north().messages().message(next)).isPresent();
    }
  }

  @Test
  void aHostWaitsForThoseWhoMayKnowMore() throws Exception {
    line.stop(TwoNodes.SOUTH);
    line.stop(TwoNodes.NORTH);
    line.start(TwoNodes.NORTH);
    assertThat(line.north().line().record().sequencer()).isEqualTo(SequencerState.WAITING);
    line.until(
        () -> sentence(line.north(), "asking-the-others").contains("waits for south"),
        "it is said");
    Reply waits = say("waits");
    assertThat(waits.state()).isEqualTo(Reply.State.QUEUED);
    line.start(TwoNodes.SOUTH);
    String id = Objects.requireNonNull(waits.id());
    line.until(() -> line.south().messages().message(id).isPresent(), "goes on with south there");
    assertThat(line.north().line().record().sequencer()).isEqualTo(SequencerState.RUNNING);
    assertThat(sentence(line.north(), "asking-the-others")).isEmpty();
  }

  @Test
  void aPersonCanGoOnWithoutThem() throws Exception {
    line.stop(TwoNodes.SOUTH);
    line.stop(TwoNodes.NORTH);
    line.start(TwoNodes.NORTH);
    TwoNodes.expectDone(line.north().say(new RecordRequest.Sequencer(true)));
    String id = Objects.requireNonNull(say("alone").id());
    line.until(() -> line.north().line().outbox().waiting() == 0, "ordered");
    assertThat(line.north().messages().message(id)).isPresent();
    assertThat(sentence(line.north(), "asking-the-others")).isEmpty();
  }

  /** One who goes on by hand finds out as soon as the other is there, and goes no further. */
  @Test
  void aSecondHistoryThatWasBegunByHandEndsWithTheFirstMeeting() throws Exception {
    String _ = restored();
    line.start(TwoNodes.NORTH);
    TwoNodes.expectDone(line.north().say(new RecordRequest.Sequencer(true)));
    String _ = Objects.requireNonNull(say("another").id());
    line.until(() -> line.north().line().outbox().waiting() == 0, "ordered alone");
    line.start(TwoNodes.SOUTH);
    line.until(() -> !sentence(line.north(), "record-lost").isEmpty(), "found out");
    assertThat(line.north().line().record().sequencer()).isEqualTo(SequencerState.STOPPED);
  }

  /** Its word alone stops nobody: it would stop every host that it does not like. */
  @Test
  void aPartyThatOnlyClaimsToHoldMoreIsNotBelieved() {
    line.southLies(honest ->
        new PeerEndpoints() {
          @Override
          public PeerReply post(Call call, byte[] body) {
            return call == Call.ADD_CHECKPOINT
                ? new PeerReply(
                    409, "text/x.tlog.size", "1000\n".getBytes(StandardCharsets.US_ASCII))
                : honest.post(call, body);
          }

          @Override
          public PeerReply file(Log log, String path) {
            return honest.file(log, path);
          }
        });
    String id = Objects.requireNonNull(say("goes on").id());
    line.until(
        () -> sentence(line.north(), "cosigning-south").contains("holds 1000 entries"),
        "it is said");
    assertThat(line.north().line().record().sequencer()).isEqualTo(SequencerState.RUNNING);
    assertThat(line.north().messages().message(id)).isPresent();
    line.southLies(honest -> honest);
    String _ = Objects.requireNonNull(say("and on").id());
    confirmed();
    assertThat(sentence(line.north(), "cosigning-south")).isEmpty();
  }

  /** North has an old backup in place, South what came later; both are stopped. */
  private String restored() throws IOException {
    line.stop(TwoNodes.NORTH);
    Path north = line.data(TwoNodes.NORTH);
    Path backup = folder.resolve("backup");
    copy(north, backup);
    line.start(TwoNodes.NORTH);
    String later = Objects.requireNonNull(say("after the backup").id());
    line.until(() -> line.south().messages().message(later).isPresent(), "it is at south");
    confirmed();
    line.stop(TwoNodes.NORTH);
    line.stop(TwoNodes.SOUTH);
    Files.move(north, folder.resolve("lost"));
    copy(backup, north);
    return later;
  }

  private void confirmed() {
    line.until(
        () -> line.north().line().record().confirmedSize() == line.north().line().record().size(),
        "confirmed");
  }

  private Reply say(String text) {
    return line.north().say(MessageRequest.Send.toAll(MessageKind.TEXT, text, "en"));
  }

  private static String sentence(LineApi api, String trouble) {
    return api.line().troubles().stream()
        .filter(each -> each.code().equals(trouble))
        .map(each -> each.sentence().toString())
        .findFirst()
        .orElse("");
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.sorted().toList()) {
        Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }
}
