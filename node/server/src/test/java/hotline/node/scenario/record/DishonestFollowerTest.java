package hotline.node.scenario.record;

import static hotline.node.scenario.ThreeNodes.EAST;
import static hotline.node.scenario.ThreeNodes.NORTH;
import static hotline.node.scenario.ThreeNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.NoticeRequest;
import hotline.line.evidence.accusation.Accusation;
import hotline.line.evidence.accusation.AccusationCheck;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.ThreeNodes;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.notice.FalseAnswersTest;
import hotline.record.cbor.Decoded;
import hotline.record.note.Note;
import hotline.record.signature.Signer;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a follower that discloses to another follower volumes that do not match its notice's
 * commitment. The proof against it needs a checkpoint that it has cosigned. That checkpoint is
 * fetched from the dishonest follower or, if it withholds its cosignature, from the host.
 */
@GateTest
class DishonestFollowerTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void cosignaturesProveFalseDisclosureByFollower(boolean hidesItsCosignatures) throws Exception {
    try (ThreeNodes line = new ThreeNodes(folder)) {
      Signer east = line.keys(EAST).node();
      line.endpointInterceptorsByParty.put(
          EAST, honest -> withFalseDetails(honest, east, hidesItsCosignatures));
      declareOverlappingNotices(line);
      line.waitUntil(
          () -> findAccusationFolder(line).isPresent(), "South stores an accusation against East");
      assertThat(judgeAccusation(line).proved())
          .get()
          .asString()
          .startsWith("east has signed details")
          .contains("(not-committed");
      assertThat(listEvidence(line.dataFolder(NORTH))).isEmpty();
    }
  }

  /**
   * South must not accuse a follower of a false disclosure until it has that follower's
   * cosignature, without which the accusation cannot be proved.
   */
  @Test
  void followerIsNotAccusedWhileItsCosignaturesAreUnavailable() throws Exception {
    try (ThreeNodes line = new ThreeNodes(folder)) {
      Signer east = line.keys(EAST).node();
      AtomicBoolean hidden = new AtomicBoolean(true);
      line.endpointInterceptorsByParty.put(
          EAST, honest -> withFalseDetails(honest, east, hidden.get()));
      line.endpointInterceptorsByParty.put(
          NORTH, honest -> hidden.get() ? withoutCosignatures(honest) : honest);
      declareOverlappingNotices(line);
      line.waitUntil(
          () ->
              line.api(SOUTH).line().troubles().stream()
                  .anyMatch(each -> each.code().equals("false-details")),
          "the warning is raised");
      assertThat(findAccusationFolder(line)).isEmpty();
      hidden.set(false);
      line.waitUntil(
          () -> findAccusationFolder(line).isPresent(),
          "the accusation is stored once the cosignatures are visible");
    }
  }

  private static void declareOverlappingNotices(ThreeNodes line) {
    var _ = assertSucceeded(line.api(EAST).submit(circleNotice()));
    line.waitUntil(
        () -> line.api(SOUTH).notices().notices(false).size() == 1, "South sees the notice");
    var _ = assertSucceeded(line.api(SOUTH).submit(circleNotice()));
  }

  private static NoticeRequest.Declare circleNotice() {
    Instant start = TwoNodes.START.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1_800);
    return NoticeRequest.Declare.builder("transit")
        .label("TEST01")
        .volumes(
            List.of(
                new NoticeRequest.Volume(
                    List.of("47.0 N 8.0 E"),
                    "5 NM",
                    "9000 ft STD",
                    "11000 ft STD",
                    start.toString(),
                    start.plusSeconds(600).toString(),
                    null)))
        .build();
  }

  /**
   * Returns peer endpoints that answer requests for exact volumes with a validly signed volume that
   * does not match the notice's commitment.
   */
  private static PeerEndpoints withFalseDetails(
      PeerEndpoints honest, Signer signer, boolean hidesCosignatures) {
    PeerEndpoints files = hidesCosignatures ? withoutCosignatures(honest) : honest;
    return new PeerEndpoints() {
      @Override
      public PeerReply post(Call call, byte[] body) {
        PeerReply answer = honest.post(call, body);
        return call == Call.DETAILS && answer.status() == 200
            ? FalseAnswersTest.okReply(
                FalseAnswersTest.signAnswer(
                    answer.body(), signer, FalseAnswersTest.fabricatedAnswer(EAST, body)))
            : answer;
      }

      @Override
      public PeerReply serveFile(Log log, String path) {
        return files.serveFile(log, path);
      }
    };
  }

  /**
   * Returns peer endpoints that serve checkpoints with the host's signature only, without any
   * cosignatures.
   */
  private static PeerEndpoints withoutCosignatures(PeerEndpoints honest) {
    return new PeerEndpoints() {
      @Override
      public PeerReply post(Call call, byte[] body) {
        return honest.post(call, body);
      }

      @Override
      public PeerReply serveFile(Log log, String path) {
        PeerReply answer = honest.serveFile(log, path);
        if (!path.equals("checkpoint") || answer.status() != 200) {
          return answer;
        }
        Note note = Note.parse(answer.body()).asOptional().orElseThrow();
        return new PeerReply(
            200,
            answer.mediaType(),
            new Note(note.text(), note.signatures().subList(0, 1)).bytes());
      }
    };
  }

  private static List<Path> listEvidence(Path dataFolder) {
    Path folder = dataFolder.resolve("evidence");
    try (Stream<Path> found = Files.exists(folder) ? Files.list(folder) : Stream.empty()) {
      return found.toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Optional<Path> findAccusationFolder(ThreeNodes line) {
    return listEvidence(line.dataFolder(SOUTH)).stream()
        .filter(each -> String.valueOf(each.getFileName()).startsWith("false-details"))
        .findFirst();
  }

  private static AccusationCheck.Judgement judgeAccusation(ThreeNodes line) throws IOException {
    byte[] file =
        Files.readAllBytes(findAccusationFolder(line).orElseThrow().resolve("accusation"));
    if (!(Accusation.decode(file) instanceof Decoded.Value<Accusation>(Accusation accusation))) {
      throw new AssertionError("not an accusation");
    }
    return new AccusationCheck(line.genesis(), line.terms(), _ -> Optional.empty())
        .verify(accusation);
  }
}
