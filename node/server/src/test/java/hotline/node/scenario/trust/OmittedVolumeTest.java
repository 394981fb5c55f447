package hotline.node.scenario.trust;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static hotline.node.scenario.trust.Interception.warnings;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.IncidentRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.Content;
import hotline.api.view.FlightViews;
import hotline.line.disclosure.DetailAnswer;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.SignedExchange;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.scenario.EvidenceAssertions;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.notice.FalseAnswersTest;
import hotline.record.signature.Signer;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a party that signs the answer "no volumes here" although it has one there. */
@GateTest
class OmittedVolumeTest {
  private final AtomicInteger falseAnswerCount = new AtomicInteger();
  private TwoNodes line;

  @BeforeEach
  void startLineWithALyingNorth(@TempDir Path folder) throws IOException {
    line = new TwoNodes(folder).start().agreeOnTerms();
    Signer north =
        PartyKeys.openOrGenerate(line.dataFolder(NORTH).resolve("keys"), line.random).node();
    // North asks nothing itself, so that its honest code sends no CONFLICT message.
    line.unreachableTargets.put(SOUTH + " DETAILS", true);
    line.interceptNorth(
        Interception.ofPosts((honest, call, body) -> {
          PeerReply reply = honest.post(call, body);
          if (call != Call.DETAILS || reply.status() != 200) {
            return reply;
          }
          DetailAnswer answer =
              DetailAnswer.decode(Document.parse(reply.body()).orElseThrow().payload())
                  .orElseThrow();
          List<DetailAnswer.DisclosedNotice> emptied =
              answer.opened().stream()
                  .map(each -> new DetailAnswer.DisclosedNotice(each.notice(), List.of()))
                  .toList();
          falseAnswerCount.addAndGet(emptied.size());
          return PeerReply.cose(
              200,
              FalseAnswersTest.signAnswer(
                  reply.body(),
                  north,
                  new DetailAnswer(answer.request(), emptied, answer.withheld())));
        }));
  }

  @AfterEach
  void closeLine() throws IOException {
    line.close();
  }

  /** The request covers all of North's extents, so an empty answer cannot be true. */
  @Test
  void emptyAnswerAboutAWholeNoticeDoesNotClearTheConflict() throws IOException {
    NoticeRequest.Declare flight = line.circleNotice("47.0 N 8.0 E", "5 NM", 9_000, 30);
    declareBoth(flight, flight);

    assertProved("omits every volume");
    assertThat(line.south().conflicts().conflicts(false)).hasSize(1);
  }

  /** South cannot detect this lie when it is told, because the flights overlap only in part. */
  @Test
  void volumeThatIsDisclosedLaterProvesTheEarlierAnswerFalse() throws IOException {
    declareBoth(
        line.circleNotice("47.0 N 8.0 E", "30 NM", 9_000, 30),
        line.circleNotice("47.0 N 8.0 E", "5 NM", 9_000, 30));
    line.waitUntil(
        () -> line.south().conflicts().conflicts(false).isEmpty(), "South believes North");
    assertThat(warnings(line.south())).doesNotContain("false-details");
    FlightViews.Notice northern =
        line.north().notices().notices(false).stream()
            .filter(FlightViews.Notice::own)
            .findFirst()
            .orElseThrow();
    Instant now = line.clock.instant().truncatedTo(ChronoUnit.SECONDS);
    IncidentRequest.Open open =
        new IncidentRequest.Open(
            "Near pass",
            now.minusSeconds(600).toString(),
            now.minusSeconds(60).toString(),
            null,
            null,
            null,
            "We had declared this flight first.",
            List.of());
    String incident = Objects.requireNonNull(assertSucceeded(line.north().submit(open)).id());
    assertSucceeded(
        line.north()
            .submit(new IncidentRequest.Disclose(incident, northern.entity(), 1L, 0, null)));
    line.awaitAllEntriesConfirmedAtSouth();

    assertProved("omits volume 0");
    line.waitUntil(
        () -> !line.south().conflicts().conflicts(false).isEmpty(), "the conflict is shown");
    assertExchangesCanBeAttached(incident, northern.entity());
  }

  private void assertExchangesCanBeAttached(String incident, String notice) throws IOException {
    String digest = line.south().disclosures().disclosures(100).getLast().requestDigest();
    assertThat(attach(new IncidentRequest.AttachExchanges(incident, null, digest.substring(0, 12))))
        .singleElement()
        .satisfies(each -> assertThat(each.requestDocument().digest().hex()).isEqualTo(digest));
    assertThat(attach(new IncidentRequest.AttachExchanges(incident, notice, null)))
        .isNotEmpty()
        .allSatisfy(each ->
            assertThat(each.answer().opened()).allMatch(opened -> opened.openings().isEmpty()));
    for (String unknown : List.of("", "%", digest.substring(0, 4), "0".repeat(64))) {
      assertThat(
              line.south()
                  .submit(new IncidentRequest.AttachExchanges(incident, null, unknown))
                  .done())
          .as(unknown)
          .isFalse();
    }
  }

  private List<SignedExchange> attach(IncidentRequest.AttachExchanges request) throws IOException {
    String exhibit = Objects.requireNonNull(assertSucceeded(line.south().submit(request)).id());
    line.waitUntil(() -> line.south().line().outbox().waiting() == 0, "the seal is recorded");
    return SignedExchange.decodeFile(
        line.south().sealedFiles().sealedContent(exhibit).map(Content::toByteArray).orElseThrow());
  }

  private void assertProved(String finding) throws IOException {
    line.waitUntil(() -> warnings(line.south()).contains("false-details"), "South warns");
    line.waitUntil(
        () -> EvidenceAssertions.hasEvidence(line, SOUTH, "omitted-volume"),
        "South stores a proof");
    EvidenceAssertions.assertEvidenceProvesFinding(line, SOUTH, "omitted-volume", finding);
  }

  private void declareBoth(NoticeRequest.Declare northern, NoticeRequest.Declare southern) {
    assertSucceeded(line.north().submit(northern));
    line.awaitAllEntriesConfirmedAtSouth();
    assertSucceeded(line.south().submit(southern));
    line.waitUntil(() -> falseAnswerCount.get() > 0, "North answers falsely");
  }
}
