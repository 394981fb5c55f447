package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.api.view.Certainty;
import hotline.api.view.DisclosureDirection;
import hotline.api.view.FlightViews;
import hotline.api.view.Views;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.Commitment;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.DeclaredVolumes;
import hotline.line.commitment.DisclosureSecret;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.DetailAnswer;
import hotline.line.disclosure.DetailRequest;
import hotline.line.disclosure.Document;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerProblems;
import hotline.node.scenario.DetailRequestClient;
import hotline.node.scenario.EvidenceAssertions;
import hotline.node.scenario.TwoNodes;
import hotline.record.merkle.Hash;
import hotline.record.signature.Signer;
import hotline.record.signature.SigningKey;
import hotline.record.statement.LineId;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how South handles many kinds of false answers to its requests for North's exact volumes.
 */
@GateTest
public class FalseAnswersTest {
  private static final int NOTICE_SPACING_MINUTES = 15;

  @TempDir Path folder;

  /**
   * A function that receives a request for exact volumes and its true answer, and returns a false
   * reply.
   */
  private interface AnswerFalsifier extends BiFunction<Document, byte[], PeerEndpoints.PeerReply> {}

  private static PeerEndpoints withFalseAnswers(
      PeerEndpoints honest, AnswerFalsifier falsifier, AtomicInteger falseAnswerCount) {
    return new PeerEndpoints() {
      @Override
      public PeerReply post(Call call, byte[] body) {
        PeerReply answer = honest.post(call, body);
        if (call != Call.DETAILS) {
          return answer;
        }
        PeerReply falseReply = falsifier.apply(Document.parse(body).orElseThrow(), answer.body());
        falseAnswerCount.incrementAndGet();
        return falseReply;
      }

      @Override
      public PeerReply serveFile(Log log, String path) {
        return honest.serveFile(log, path);
      }
    };
  }

  public static PeerEndpoints.PeerReply okReply(byte[] body) {
    return PeerEndpoints.PeerReply.cose(200, body);
  }

  /**
   * Returns an answer with the header of {@code trueAnswer} and the given content, signed by {@code
   * signer}.
   */
  public static byte[] signAnswer(byte[] trueAnswer, Signer signer, DetailAnswer answer) {
    return Document.sign(
            signer, Document.parse(trueAnswer).orElseThrow().header(), answer.toPayload())
        .bytes();
  }

  private static DetailAnswer decodeAnswer(byte[] trueAnswer) {
    return DetailAnswer.decode(Document.parse(trueAnswer).orElseThrow().payload()).orElseThrow();
  }

  private static List<NoticeRef> requestedNotices(Document detailRequest) {
    return DetailRequest.decode(detailRequest.payload()).orElseThrow().wanted();
  }

  private static Map<String, AnswerFalsifier> falsifiersByName(TwoNodes line, Chance chance)
      throws IOException {
    Signer north =
        PartyKeys.openOrGenerate(line.dataFolder(NORTH).resolve("keys"), line.random).node();
    AtomicReference<byte[]> first = new AtomicReference<>();
    Map<String, AnswerFalsifier> falsifiers = new LinkedHashMap<>();
    falsifiers.put(
        "keeps the first answer",
        (_, trueAnswer) -> {
          first.compareAndSet(null, trueAnswer);
          return PeerProblems.problem(503, "busy", "Not now.");
        });
    falsifiers.put(
        "an old answer again",
        (_, trueAnswer) -> okReply(first.get() == null ? trueAnswer : first.get()));
    falsifiers.put("nothing", (_, _) -> PeerEndpoints.PeerReply.empty(200));
    falsifiers.put("noise", (_, _) -> okReply(chance.bytes(500)));
    falsifiers.put(
        "too large", (_, trueAnswer) -> okReply(Arrays.copyOf(trueAnswer, Document.BYTES_MAX + 1)));
    falsifiers.put(
        "cut short", (_, trueAnswer) -> okReply(Arrays.copyOf(trueAnswer, trueAnswer.length - 1)));
    falsifiers.put(
        "no status", (_, trueAnswer) -> new PeerEndpoints.PeerReply(204, "", trueAnswer));
    falsifiers.put(
        "one bit",
        (_, trueAnswer) -> {
          byte[] flipped = trueAnswer.clone();
          flipped[(int) chance.between(0, trueAnswer.length - 1)] ^=
              (byte) (1 << chance.between(0, 7));
          return okReply(flipped);
        });
    SigningKey unknownKey = SigningKey.generate(line.random);
    falsifiers.put(
        "a stranger",
        (_, trueAnswer) -> okReply(signAnswer(trueAnswer, unknownKey, decodeAnswer(trueAnswer))));
    Signer south = new DetailRequestClient(line).southSigner();
    falsifiers.put(
        "South itself",
        (_, trueAnswer) -> okReply(signAnswer(trueAnswer, south, decodeAnswer(trueAnswer))));
    falsifiers.put(
        "another question",
        (_, trueAnswer) ->
            okReply(
                signAnswer(
                    trueAnswer,
                    north,
                    new DetailAnswer(
                        Hash.of(chance.bytes(Hash.LENGTH)),
                        decodeAnswer(trueAnswer).opened(),
                        decodeAnswer(trueAnswer).withheld()))));
    falsifiers.put(
        "about nothing",
        (detailRequest, trueAnswer) ->
            okReply(
                signAnswer(
                    trueAnswer,
                    north,
                    new DetailAnswer(detailRequest.digest(), List.of(), List.of()))));
    falsifiers.put(
        "about another notice",
        (detailRequest, trueAnswer) ->
            okReply(
                signAnswer(
                    trueAnswer,
                    north,
                    new DetailAnswer(
                        detailRequest.digest(),
                        List.of(
                            new DetailAnswer.DisclosedNotice(
                                new NoticeRef(new EntityId(chance.bytes(EntityId.LENGTH_BYTES)), 1),
                                List.of())),
                        List.of()))));
    falsifiers.put(
        "it does not meet",
        (detailRequest, trueAnswer) ->
            okReply(
                signAnswer(
                    trueAnswer,
                    north,
                    new DetailAnswer(
                        detailRequest.digest(),
                        List.of(),
                        requestedNotices(detailRequest).stream()
                            .map(each -> new DetailAnswer.WithheldNotice(each, "does-not-meet"))
                            .toList()))));
    return falsifiers;
  }

  @Test
  void conflictsStayUnconfirmedAfterFalseAnswersUntilHonestAnswerArrives() throws Exception {
    Chance chance = Chance.of(Chance.seeds().findFirst().orElseThrow());
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      Map<String, AnswerFalsifier> falsifiers = falsifiersByName(line, chance);
      for (int i = 1; i <= falsifiers.size(); i++) {
        assertSucceeded(
            line.north()
                .submit(
                    line.circleNotice("47.0 N 8.0 E", "5 NM", 9_000, i * NOTICE_SPACING_MINUTES)));
      }
      line.waitUntil(
          () -> line.south().notices().notices(false).size() == falsifiers.size(),
          "South sees all notices");
      int slot = 0;
      for (Map.Entry<String, AnswerFalsifier> falsifier : falsifiers.entrySet()) {
        slot++;
        int pairs = slot;
        AtomicInteger falseAnswerCount = new AtomicInteger();
        line.interceptNorth(
            honest -> withFalseAnswers(honest, falsifier.getValue(), falseAnswerCount));
        assertSucceeded(
            line.south()
                .submit(
                    line.circleNotice(
                        "47.0 N 8.0 E", "5 NM", 9_000, slot * NOTICE_SPACING_MINUTES)));
        line.waitUntil(
            () ->
                falseAnswerCount.get() > 0
                    && line.south().conflicts().conflicts(false).size() == pairs,
            falsifier.getKey());
        assertThat(line.south().conflicts().conflicts(false))
            .as(falsifier.getKey())
            .allSatisfy(each -> assertThat(each.certainty()).isEqualTo(Certainty.POSSIBLE));
      }
      line.interceptNorth(honest -> honest);
      line.waitUntil(
          () ->
              line.south().conflicts().conflicts(false).stream()
                      .filter(each -> each.certainty() == Certainty.EXACT)
                      .count()
                  == falsifiers.size(),
          "all conflicts are exact once North answers honestly");
    }
  }

  @Test
  void disclosureThatBreaksTheCommitmentIsStoredAsEvidence() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      Signer north =
          PartyKeys.openOrGenerate(line.dataFolder(NORTH).resolve("keys"), line.random).node();
      line.interceptNorth(honest ->
          withFalseAnswers(
              honest,
              (detailRequest, trueAnswer) ->
                  okReply(
                      signAnswer(
                          trueAnswer, north, fabricatedAnswer(NORTH, detailRequest.bytes()))),
              new AtomicInteger()));
      assertSucceeded(line.north().submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 9_000, 30)));
      line.waitUntil(
          () -> line.south().notices().notices(false).size() == 1, "South sees the notice");
      assertSucceeded(line.south().submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 9_000, 30)));
      line.waitUntil(
          () ->
              line.south().line().troubles().stream()
                  .map(Views.Trouble::code)
                  .anyMatch("false-details"::equals),
          "the warning is raised");
      FlightViews.Conflict possible =
          ConflictsTest.findOnlyOpenConflict(line.south(), "POSSIBLE").orElseThrow();
      assertThat(line.findNotice(line.south(), possible.otherEntity()).volumes()).isEmpty();
      assertThat(line.south().disclosures().disclosures(10))
          .extracting(FlightViews.Disclosure::direction)
          .contains(DisclosureDirection.RECEIVED);
      line.waitUntil(
          () -> EvidenceAssertions.hasEvidence(line, TwoNodes.SOUTH, "false-details"),
          "the accusation is stored");
      EvidenceAssertions.assertEvidenceProvesFinding(
          line, TwoNodes.SOUTH, "false-details", "(not-committed");
    }
  }

  /**
   * Returns an answer that discloses, for each requested notice, a volume that does not match the
   * notice's commitment.
   */
  public static DetailAnswer fabricatedAnswer(String party, byte[] detailRequest) {
    Document request = Document.parse(detailRequest).orElseThrow();
    Volume volume =
        new Volume(
            new Circle(TwoNodes.position(47, 8), 1_000_000),
            new HeightBand(Datum.STANDARD_PRESSURE, 1_000, 2_000),
            new TimeInterval(0, 1));
    return new DetailAnswer(
        request.digest(),
        requestedNotices(request).stream()
            .map(notice -> fabricateDisclosure(request.header().line(), party, notice, volume))
            .toList(),
        List.of());
  }

  private static DetailAnswer.DisclosedNotice fabricateDisclosure(
      LineId line, String party, NoticeRef notice, Volume volume) {
    return new DetailAnswer.DisclosedNotice(
        notice,
        List.of(
            Commitment.of(
                    new CommitmentSubject(line, party, notice),
                    DeclaredVolumes.forDisclosure(List.of(new ExactVolume(volume, null))),
                    new DisclosureSecret(new byte[DisclosureSecret.LENGTH_BYTES]))
                .createOpening(0)));
  }
}
