package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TermsRequest;
import hotline.api.view.FlightViews;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.DetailAnswer;
import hotline.line.disclosure.DetailRequest;
import hotline.line.disclosure.DetailRequest.OnBehalfOf;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.Extents;
import hotline.line.terms.Limits;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.node.base.Micros;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerProblems;
import hotline.node.scenario.DetailRequestClient;
import hotline.node.scenario.TwoNodes;
import hotline.record.cbor.CborMap;
import hotline.record.signature.SigningKey;
import hotline.testkit.GateTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how North responds to requests for its exact volumes that ask for too much, are too
 * frequent, or do not come from South.
 */
@GateTest
class DetailRequestsTest {
  private static final int MAX_ENQUIRIES_PER_MINUTE = 3;

  @TempDir Path folder;

  /**
   * Declares a notice of North with two volumes half a degree apart, and returns South's view of
   * it.
   */
  private static FlightViews.Notice declareNoticeWithTwoVolumes(TwoNodes line) {
    List<NoticeRequest.Volume> volumes = new ArrayList<>();
    volumes.addAll(line.circleNotice("47.0 N 8.0 E", "3 NM", 10_000, 30).volumes());
    volumes.addAll(line.circleNotice("47.5 N 8.0 E", "3 NM", 10_000, 30).volumes());
    assertSucceeded(
        line.north()
            .submit(
                NoticeRequest.Declare.builder("transit").label("SECRET").volumes(volumes).build()));
    line.waitUntil(
        () -> line.south().notices().notices(false).size() == 1, "South sees the notice");
    return line.south().notices().notices(false).getFirst();
  }

  private static Extents extentsAround(double lat, double lng, Instant start) {
    Volume volume =
        new Volume(
            new Circle(TwoNodes.position(lat, lng), 1_000_000),
            new HeightBand(Datum.STANDARD_PRESSURE, 10_000, 12_000),
            new TimeInterval(
                Micros.fromInstant(start), Micros.fromInstant(start.plusSeconds(600))));
    return Extents.enclosing(List.of(new ExactVolume(volume, null)), TermsDefaults.GRANULARITY);
  }

  private static DetailRequest enquiryRequest(Extents extents, NoticeRef requestedNotice) {
    return new DetailRequest(new OnBehalfOf.Enquiry(extents), List.of(requestedNotice));
  }

  private static String statusAndErrorCode(PeerEndpoints.PeerReply answer) {
    return answer.status() + " " + PeerProblems.code(answer);
  }

  @Test
  void onlyVolumesThatOverlapTheEnquiryAreDisclosed() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      FlightViews.Notice notice = declareNoticeWithTwoVolumes(line);
      NoticeRef requestedNotice = DetailRequestClient.noticeRef(notice.entity(), 1);
      DetailRequestClient south = new DetailRequestClient(line);
      DetailAnswer overlapping =
          south.requestDetails(
              enquiryRequest(extentsAround(47.0, 8.0, notice.start()), requestedNotice));
      assertThat(overlapping.opened())
          .singleElement()
          .satisfies(opened ->
              assertThat(opened.openings())
                  .singleElement()
                  .satisfies(opening -> assertThat(opening.volumeIndex()).isZero()));
      DetailAnswer elsewhere =
          south.requestDetails(
              enquiryRequest(extentsAround(46.0, 7.0, notice.start()), requestedNotice));
      assertThat(elsewhere.withheld())
          .extracting(DetailAnswer.WithheldNotice::code)
          .containsExactly("does-not-meet");
      Instant tomorrow = notice.start().plusSeconds(86_400);
      assertThat(
              south
                  .requestDetails(
                      enquiryRequest(extentsAround(47.0, 8.0, tomorrow), requestedNotice))
                  .opened())
          .isEmpty();
      DetailAnswer falseClaim =
          south.requestDetails(
              new DetailRequest(new OnBehalfOf.Own(requestedNotice), List.of(requestedNotice)));
      assertThat(falseClaim.withheld())
          .extracting(DetailAnswer.WithheldNotice::code)
          .containsExactly("no-standing");
      assertThat(line.north().disclosures().disclosures(100))
          .extracting(each -> each.direction() + " " + each.opened() + " " + each.withheld())
          .containsExactly("GIVEN 0 1", "GIVEN 0 1", "GIVEN 0 1", "GIVEN 1 0");
      String disclosedBytes =
          new String(
              overlapping.opened().getFirst().openings().getFirst().volumeBytes(),
              StandardCharsets.ISO_8859_1);
      assertThat(disclosedBytes).doesNotContain("SECRET");
    }
  }

  @Test
  void forgedMalformedOrReplayedRequestsAreRejected() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      FlightViews.Notice notice = declareNoticeWithTwoVolumes(line);
      DetailRequestClient south = new DetailRequestClient(line);
      DetailRequest good =
          enquiryRequest(
              extentsAround(47.0, 8.0, notice.start()),
              DetailRequestClient.noticeRef(notice.entity(), 1));
      CborMap payload = good.toPayload();
      DocumentType type = DocumentType.DETAIL_REQUEST;
      SigningKey unknownKey = SigningKey.generate(line.random);

      assertThat(statusAndErrorCode(south.post(new byte[0]))).isEqualTo("422 malformed");
      assertThat(
              statusAndErrorCode(
                  south.post(Document.sign(unknownKey, south.newHeader(), payload).bytes())))
          .isEqualTo("403 signature");
      assertThat(
              statusAndErrorCode(
                  south.post(south.newHeader(NORTH, NORTH, type, Duration.ZERO), payload)))
          .isEqualTo("403 signature");
      assertThat(
              statusAndErrorCode(
                  south.post(south.newHeader(SOUTH, SOUTH, type, Duration.ZERO), payload)))
          .isEqualTo("403 signature");
      assertThat(
              statusAndErrorCode(
                  south.post(south.newHeader("east", NORTH, type, Duration.ZERO), payload)))
          .isEqualTo("403 signature");
      assertThat(
              statusAndErrorCode(
                  south.post(
                      south.newHeader(SOUTH, NORTH, DocumentType.DETAIL_ANSWER, Duration.ZERO),
                      payload)))
          .isEqualTo("403 signature");
      for (Duration ago : List.of(Duration.ofMinutes(6), Duration.ofMinutes(-6))) {
        assertThat(
                statusAndErrorCode(south.post(south.newHeader(SOUTH, NORTH, type, ago), payload)))
            .isEqualTo("409 replayed");
      }
      assertThat(
              statusAndErrorCode(
                  south.post(south.newHeader(), CborMap.builder().put(1, 1).build())))
          .isEqualTo("422 malformed");
      byte[] request = Document.sign(south.southSigner(), south.newHeader(), payload).bytes();
      for (int offset = 0; offset < request.length; offset += 7) {
        byte[] flipped = request.clone();
        flipped[offset] ^= 1;
        assertThat(south.post(flipped).status()).isIn(403, 422);
      }
      assertThat(line.north().disclosures().disclosures(100)).isEmpty();
      assertThat(south.post(request).status()).isEqualTo(200);
      assertThat(statusAndErrorCode(south.post(request))).isEqualTo("409 replayed");
      assertThat(line.north().disclosures().disclosures(100)).hasSize(1);
    }
  }

  @Test
  void termsLimitTheRateOfEnquiries() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      agreeOnLowEnquiryLimit(line);
      FlightViews.Notice notice = declareNoticeWithTwoVolumes(line);
      NoticeRef requestedNotice = DetailRequestClient.noticeRef(notice.entity(), 1);
      DetailRequestClient south = new DetailRequestClient(line);
      DetailRequest enquiry =
          enquiryRequest(extentsAround(47.0, 8.0, notice.start()), requestedNotice);
      for (int i = 0; i < MAX_ENQUIRIES_PER_MINUTE; i++) {
        assertThat(south.post(enquiry).status()).isEqualTo(200);
      }
      assertThat(statusAndErrorCode(south.post(enquiry))).isEqualTo("429 too-many-enquiries");
      // The limit does not apply to requests made on behalf of a recorded notice.
      assertThat(
              south
                  .post(
                      new DetailRequest(
                          new OnBehalfOf.Own(requestedNotice), List.of(requestedNotice)))
                  .status())
          .isEqualTo(200);
      assertThat(line.north().disclosures().disclosures(100)).hasSize(MAX_ENQUIRIES_PER_MINUTE + 1);
    }
  }

  private static void agreeOnLowEnquiryLimit(TwoNodes line) throws Exception {
    Terms current = line.defaultTerms();
    Limits limits = current.limits();
    Terms next =
        current
            .draftSuccessor()
            .set(
                Limits.CLAUSE,
                new Limits(
                    limits.volumesPerNotice(),
                    limits.noticeDurationUs(),
                    limits.enquiryCells(),
                    limits.enquiryDurationUs(),
                    MAX_ENQUIRIES_PER_MINUTE))
            .build();
    assertSucceeded(line.north().submit(new TermsRequest.Propose(next.encode())));
    line.waitUntil(
        () -> line.south().terms().currentTerms().size() == 2, "south sees the proposal");
    assertSucceeded(
        line.south()
            .submit(new TermsRequest.Decide(next.hash().hex(), TermsRequest.Verb.SIGN, "")));
    line.waitUntil(
        () ->
            Objects.requireNonNull(line.north().terms().currentTerms().getFirst()).number() == 2
                && line.south().terms().currentTerms().getFirst().number() == 2,
        "the new terms are in force");
  }
}
