package hotline.line.disclosure;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.Commitment;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.DeclaredVolumes;
import hotline.line.commitment.DisclosureSecret;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.DetailAnswer.DisclosureResult;
import hotline.line.terms.Granularity;
import hotline.line.terms.Limits;
import hotline.line.terms.TermsDefaults;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.statement.LineId;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Tests which exact volumes a node discloses when another party requests them, and how the
 * requesting node verifies the answer.
 */
class DisclosureTest {
  private static final LineId LINE_ID = LineId.of(Chance.of(9).bytes(LineId.BYTES));
  private static final DisclosureSecret DISCLOSURE_SECRET =
      RandomVolumes.randomDisclosureSecret(Chance.of(10));
  private static final Granularity GRANULARITY = TermsDefaults.GRANULARITY;
  private static final Limits ENQUIRY_LIMITS =
      new Limits(256, 86_400_000_000L, 40, 7_200_000_000L, 60);
  private static final Hash REQUEST_DIGEST = Merkle.plain(new byte[] {1});
  private static final NoticeRef REQUESTER_NOTICE = noticeRef(1);
  private static final NoticeRef REQUESTED_NOTICE = noticeRef(2);

  /** The notices that the test treats as recorded, keyed by notice id and version. */
  private final SortedMap<NoticeRef, RecordedNotice> recordedNotices = new TreeMap<>();

  private final SortedMap<NoticeRef, List<ExactVolume>> southVolumes = new TreeMap<>();
  private final DisclosurePolicy.NoticeSource noticeSource =
      new DisclosurePolicy.NoticeSource() {
        @Override
        public Optional<RecordedNotice> findRecordedNotice(NoticeRef notice) {
          return Optional.ofNullable(recordedNotices.get(notice));
        }

        @Override
        public Optional<DeclaredVolumes> ownVolumes(NoticeRef notice) {
          return Optional.ofNullable(southVolumes.get(notice)).map(DeclaredVolumes::forDisclosure);
        }
      };

  DisclosureTest() {
    declareNotice("north", REQUESTER_NOTICE, true, List.of(circularVolume(0, 34_000, 0)));
    // Only the first of South's volumes overlaps North's notice. The second lies further east, the
    // third is higher, and the fourth begins later.
    declareNotice(
        "south",
        REQUESTED_NOTICE,
        true,
        List.of(
            circularVolume(0, 34_200, 60),
            circularVolume(3, 34_200, 60),
            circularVolume(0, 40_000, 60),
            circularVolume(0, 34_200, 3_000)));
  }

  @Test
  void onlyVolumesOverlappingRequestersNoticeAreDisclosed() {
    DetailAnswer answer =
        answerRequest(
            "north", new DetailRequest.OnBehalfOf.Own(REQUESTER_NOTICE), REQUESTED_NOTICE);
    assertThat(answer.withheld()).isEmpty();
    DisclosureResult result = verifyAnswer(answer).orElseThrow().get(REQUESTED_NOTICE);
    assertThat(result).isInstanceOf(DisclosureResult.Volumes.class);
    if (result instanceof DisclosureResult.Volumes(SortedMap<Integer, ExactVolume> byItem)) {
      assertThat(byItem).containsOnlyKeys(0).containsValue(circularVolume(0, 34_200, 60));
    }
  }

  @Test
  void nothingIsDisclosedToRequesterWithoutLiveNotice() {
    // The requests below are made on behalf of another party's notice, an unrecorded notice and an
    // ended notice. None of these entitles the requester to a disclosure.
    NoticeRef ended = noticeRef(3);
    declareNotice("north", ended, false, List.of(circularVolume(0, 34_000, 0)));
    assertThat(
            requestVolumesAndGetWithholdReasonCode(
                "north", new DetailRequest.OnBehalfOf.Own(REQUESTED_NOTICE), REQUESTED_NOTICE))
        .isEqualTo("no-standing");
    assertThat(
            requestVolumesAndGetWithholdReasonCode(
                "east", new DetailRequest.OnBehalfOf.Own(REQUESTER_NOTICE), REQUESTED_NOTICE))
        .isEqualTo("no-standing");
    assertThat(
            requestVolumesAndGetWithholdReasonCode(
                "north", new DetailRequest.OnBehalfOf.Own(noticeRef(99)), REQUESTED_NOTICE))
        .isEqualTo("no-standing");
    assertThat(
            requestVolumesAndGetWithholdReasonCode(
                "north", new DetailRequest.OnBehalfOf.Own(ended), REQUESTED_NOTICE))
        .isEqualTo("no-standing");
  }

  @Test
  void unknownEndedOrDistantNoticeIsWithheldWithReason() {
    DetailRequest.OnBehalfOf own = new DetailRequest.OnBehalfOf.Own(REQUESTER_NOTICE);
    declareNotice("south", noticeRef(4), false, List.of(circularVolume(0, 34_200, 60)));
    declareNotice("south", noticeRef(5), true, List.of(circularVolume(9, 34_200, 60)));
    declareNotice("south", noticeRef(6), true, List.of(circularVolume(0, 44_000, 60)));
    declareNotice("south", noticeRef(7), true, List.of(circularVolume(0, 34_200, 90_000)));
    assertThat(requestVolumesAndGetWithholdReasonCode("north", own, noticeRef(98)))
        .isEqualTo("unknown-notice");
    assertThat(requestVolumesAndGetWithholdReasonCode("north", own, REQUESTER_NOTICE))
        .isEqualTo("unknown-notice");
    assertThat(requestVolumesAndGetWithholdReasonCode("north", own, noticeRef(4)))
        .isEqualTo("not-live");
    assertThat(requestVolumesAndGetWithholdReasonCode("north", own, noticeRef(5)))
        .isEqualTo("does-not-meet");
    assertThat(requestVolumesAndGetWithholdReasonCode("north", own, noticeRef(6)))
        .isEqualTo("does-not-meet");
    assertThat(requestVolumesAndGetWithholdReasonCode("north", own, noticeRef(7)))
        .isEqualTo("does-not-meet");
  }

  @Test
  void lostOrChangedVolumesAreReportedAsMissing() {
    DetailRequest.OnBehalfOf own = new DetailRequest.OnBehalfOf.Own(REQUESTER_NOTICE);
    southVolumes.put(REQUESTED_NOTICE, List.of(circularVolume(0, 34_201, 60)));
    assertThat(requestVolumesAndGetWithholdReasonCode("north", own, REQUESTED_NOTICE))
        .isEqualTo("volumes-missing");
    southVolumes.remove(REQUESTED_NOTICE);
    assertThat(requestVolumesAndGetWithholdReasonCode("north", own, REQUESTED_NOTICE))
        .isEqualTo("volumes-missing");
  }

  /**
   * Checks enquiries whose cell count and duration are just below, at and just above the limits in
   * the terms.
   */
  @Test
  void enquiriesAreBoundedInAreaAndTime() {
    long minute = 60_000_000;
    // Use every second S2 cell of level 10, so that no four sibling cells are present and merged
    // into their parent cell.
    long first =
        parentCellAtLevel(Cells.covering(new Circle(new Position(0, 0), 1), 13, 8).id(0), 10);
    List<Long> fineCellIds = LongStream.range(0, 50).mapToObj(i -> first + (i << 42)).toList();
    for (int cellCount = 38; cellCount <= 42; cellCount++) {
      for (long minutes = 119; minutes <= 121; minutes++) {
        List<Extent> extents = new ArrayList<>();
        for (int i = 0; i < cellCount; i++) {
          // An enquiry may contain only a few extents, so each extent gets ten cells instead of
          // one.
          if (i % 10 == 0) {
            extents.add(
                extentOfCells(
                    fineCellIds.subList(i, Math.min(cellCount, i + 10)), minutes * minute));
          }
        }
        Optional<WithholdReason> fault =
            DisclosurePolicy.checkEnquiryLimits(new Extents(extents), GRANULARITY, ENQUIRY_LIMITS);
        Optional<WithholdReason> expected =
            cellCount > 40
                ? Optional.of(WithholdReason.ENQUIRY_TOO_WIDE)
                : minutes > 120 ? Optional.of(WithholdReason.ENQUIRY_TOO_LONG) : Optional.empty();
        assertThat(fault).as("%d cells, %d minutes", cellCount, minutes).isEqualTo(expected);
      }
    }
    // When the area of an enquiry is measured, a large cell counts as all the finest-level cells
    // that it contains.
    long parent = parentCellAtLevel(fineCellIds.getFirst(), 7);
    assertThat(
            DisclosurePolicy.checkEnquiryLimits(
                new Extents(List.of(extentOfCells(List.of(parent), minute))),
                GRANULARITY,
                ENQUIRY_LIMITS))
        .contains(WithholdReason.ENQUIRY_TOO_WIDE);
    assertThat(
            DisclosurePolicy.checkEnquiryLimits(
                new Extents(List.of(extentOfCells(List.of(fineCellIds.getFirst()), minute + 1))),
                GRANULARITY,
                ENQUIRY_LIMITS))
        .contains(WithholdReason.ENQUIRY_TOO_FINE);
  }

  @Test
  void enquiryIsAnsweredOnlyWithinLimits() {
    Extents near = Extents.enclosing(List.of(circularVolume(0, 34_000, 0)), GRANULARITY);
    DetailAnswer answer =
        answerRequest("north", new DetailRequest.OnBehalfOf.Enquiry(near), REQUESTED_NOTICE);
    assertThat(answer.opened().getFirst().openings()).hasSize(1);
    Extents globe =
        new Extents(
            List.of(
                extentOfCells(List.of(1L << 60, 3L << 60, 5L << 60, 7L << 60), 3_600_000_000L)));
    assertThat(
            requestVolumesAndGetWithholdReasonCode(
                "north", new DetailRequest.OnBehalfOf.Enquiry(globe), REQUESTED_NOTICE))
        .isEqualTo("enquiry-too-wide");
  }

  @GateTest
  @Test
  void answerWithholdsNoticesThatExceedItsSizeLimit() {
    List<NoticeRef> many = new ArrayList<>();
    for (int i = 0; i < DetailRequest.NOTICES_MAX; i++) {
      NoticeRef notice = noticeRef(1_000 + i);
      List<ExactVolume> volumes = new ArrayList<>();
      for (int j = 0; j < 150; j++) {
        volumes.add(circularVolume(0, 34_000 + j, 60));
      }
      declareNotice("south", notice, true, volumes);
      many.add(notice);
    }
    DetailAnswer answer =
        new DisclosurePolicy(LINE_ID, "south", DISCLOSURE_SECRET, disclosureLimits())
            .answer(
                "north",
                REQUEST_DIGEST,
                new DetailRequest(new DetailRequest.OnBehalfOf.Own(REQUESTER_NOTICE), many),
                noticeSource);
    assertThat(answer.toPayload().encode().length).isLessThan(Document.BYTES_MAX - 1_000);
    assertThat(answer.opened()).isNotEmpty();
    assertThat(answer.withheld())
        .isNotEmpty()
        .allMatch(withheld -> withheld.code().equals("answer-full"));
  }

  @Test
  void answerThatDoesNotMatchRequestIsRejected() {
    DetailAnswer answer =
        answerRequest(
            "north", new DetailRequest.OnBehalfOf.Own(REQUESTER_NOTICE), REQUESTED_NOTICE);
    DetailRequest detailRequest =
        new DetailRequest(
            new DetailRequest.OnBehalfOf.Own(REQUESTER_NOTICE),
            List.of(REQUESTED_NOTICE, noticeRef(5)));
    assertThat(
            answer
                .verify(
                    REQUEST_DIGEST,
                    detailRequest,
                    LINE_ID,
                    "south",
                    noticeSource::findRecordedNotice)
                .fault())
        .isPresent();
    assertThat(
            answer
                .verify(
                    Merkle.plain(new byte[0]),
                    requestFor(REQUESTED_NOTICE),
                    LINE_ID,
                    "south",
                    noticeSource::findRecordedNotice)
                .fault())
        .isPresent();
    DetailAnswer both =
        new DetailAnswer(
            REQUEST_DIGEST,
            answer.opened(),
            List.of(new DetailAnswer.WithheldNotice(REQUESTED_NOTICE, "not-live")));
    assertThat(verifyAnswer(both).fault()).isPresent();
  }

  @Test
  void disclosureThatContradictsRecordedNoticeIsReportedAsInvalid() {
    DetailAnswer answer =
        answerRequest(
            "north", new DetailRequest.OnBehalfOf.Own(REQUESTER_NOTICE), REQUESTED_NOTICE);
    // Change the recorded commitment, so that the disclosed volumes no longer match it.
    RecordedNotice requestedNotice =
        Optional.ofNullable(recordedNotices.get(REQUESTED_NOTICE)).orElseThrow();
    recordedNotices.put(
        REQUESTED_NOTICE,
        new RecordedNotice(
            REQUESTED_NOTICE,
            "south",
            requestedNotice.extents(),
            Merkle.plain(new byte[0]),
            requestedNotice.leaves(),
            true));
    assertThat(verifyAnswer(answer).orElseThrow().get(REQUESTED_NOTICE))
        .isInstanceOfSatisfying(
            DisclosureResult.Invalid.class,
            result -> assertThat(result.code()).isEqualTo("not-committed"));
    // Change the recorded extents, so that the disclosed volumes match the commitment but lie
    // outside the extents.
    recordedNotices.put(
        REQUESTED_NOTICE,
        new RecordedNotice(
            REQUESTED_NOTICE,
            "south",
            Extents.enclosing(List.of(circularVolume(3, 34_200, 60)), GRANULARITY),
            requestedNotice.commitment(),
            requestedNotice.leaves(),
            true));
    assertThat(verifyAnswer(answer).orElseThrow().get(REQUESTED_NOTICE))
        .isInstanceOfSatisfying(
            DisclosureResult.Invalid.class,
            result -> assertThat(result.code()).isEqualTo("outside-extents"));
    recordedNotices.remove(REQUESTED_NOTICE);
    assertThat(verifyAnswer(answer).orElseThrow().get(REQUESTED_NOTICE))
        .isInstanceOf(DisclosureResult.Invalid.class);
  }

  @Test
  void requestsAndAnswersSurviveRoundTrip() {
    DetailRequest own = requestFor(REQUESTED_NOTICE);
    DetailRequest enquiry =
        new DetailRequest(
            new DetailRequest.OnBehalfOf.Enquiry(
                Extents.enclosing(List.of(circularVolume(0, 34_000, 0)), GRANULARITY)),
            List.of(REQUESTER_NOTICE, REQUESTED_NOTICE));
    assertThat(DetailRequest.decode(own.toPayload()).orElseThrow()).isEqualTo(own);
    assertThat(DetailRequest.decode(enquiry.toPayload()).orElseThrow()).isEqualTo(enquiry);
    DetailAnswer answer = answerRequest("north", own.onBehalfOf(), REQUESTED_NOTICE, noticeRef(98));
    assertThat(DetailAnswer.decode(answer.toPayload()).orElseThrow()).isEqualTo(answer);
  }

  @Test
  void corruptedPayloadIsRejectedOrReencodesIdentically() {
    byte[] request = requestFor(REQUESTED_NOTICE).toPayload().encode();
    byte[] answer =
        answerRequest(
                "north",
                new DetailRequest.OnBehalfOf.Own(REQUESTER_NOTICE),
                REQUESTED_NOTICE,
                noticeRef(98))
            .toPayload()
            .encode();
    Chance.seeds()
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          byte[] changed = withOneByteChanged(chance, request);
          decodeCborMap(changed)
              .flatMap(map -> DetailRequest.decode(map).toOptional())
              .ifPresent(read -> assertThat(read.toPayload().encode()).isEqualTo(changed));
          byte[] other = withOneByteChanged(chance, answer);
          decodeCborMap(other)
              .flatMap(map -> DetailAnswer.decode(map).toOptional())
              .ifPresent(read -> assertThat(read.toPayload().encode()).isEqualTo(other));
        });
  }

  @Test
  void everyWithholdReasonHasDistinctCodeAndMessage() {
    for (WithholdReason reason : WithholdReason.values()) {
      assertThat(WithholdReason.ofCode(reason.code())).contains(reason);
      assertThat(reason.advice()).endsWith(".");
    }
    assertThat(WithholdReason.ofCode("because")).isEmpty();
  }

  private static byte[] withOneByteChanged(Chance chance, byte[] bytes) {
    byte[] changed = bytes.clone();
    changed[(int) chance.between(0, bytes.length - 1)] = chance.bytes(1)[0];
    return changed;
  }

  private static Optional<CborMap> decodeCborMap(byte[] bytes) {
    return CborReader.read(bytes, 1 << 20)
        .toOptional()
        .filter(CborMap.class::isInstance)
        .map(CborMap.class::cast);
  }

  private static DisclosurePolicy.DisclosureLimits disclosureLimits() {
    return new DisclosurePolicy.DisclosureLimits(GRANULARITY, ENQUIRY_LIMITS, 3_000);
  }

  private static DetailRequest requestFor(NoticeRef... requestedNotices) {
    return new DetailRequest(
        new DetailRequest.OnBehalfOf.Own(REQUESTER_NOTICE), List.of(requestedNotices));
  }

  private DetailAnswer answerRequest(
      String requester, DetailRequest.OnBehalfOf onBehalfOf, NoticeRef... requestedNotices) {
    return new DisclosurePolicy(LINE_ID, "south", DISCLOSURE_SECRET, disclosureLimits())
        .answer(
            requester,
            REQUEST_DIGEST,
            new DetailRequest(onBehalfOf, List.of(requestedNotices)),
            noticeSource);
  }

  private String requestVolumesAndGetWithholdReasonCode(
      String requester, DetailRequest.OnBehalfOf onBehalfOf, NoticeRef requestedNotice) {
    DetailAnswer answer = answerRequest(requester, onBehalfOf, requestedNotice);
    assertThat(answer.opened()).isEmpty();
    return answer.withheld().getFirst().code();
  }

  private Decoded<SortedMap<NoticeRef, DisclosureResult>> verifyAnswer(DetailAnswer answer) {
    return answer.verify(
        REQUEST_DIGEST,
        requestFor(REQUESTED_NOTICE),
        LINE_ID,
        "south",
        noticeSource::findRecordedNotice);
  }

  private void declareNotice(
      String party, NoticeRef notice, boolean isLive, List<ExactVolume> volumes) {
    Commitment commitment =
        Commitment.of(
            new CommitmentSubject(LINE_ID, party, notice),
            DeclaredVolumes.forDisclosure(volumes),
            DISCLOSURE_SECRET);
    recordedNotices.put(
        notice,
        new RecordedNotice(
            notice,
            party,
            Extents.enclosing(volumes, GRANULARITY),
            commitment.root(),
            commitment.leafCount(),
            isLive));
    if (party.equals("south")) {
      southVolumes.put(notice, volumes);
    }
  }

  /**
   * Returns a circular volume with the given floor. Its centre is {@code eastOffsetDeg} degrees
   * east of 47° N 8° E, and it begins {@code startOffsetS} seconds after the start of 2026.
   */
  private static ExactVolume circularVolume(int eastOffsetDeg, long floorFt, long startOffsetS) {
    long startUs = RandomVolumes.START_OF_2026_US + startOffsetS * 1_000_000;
    return new ExactVolume(
        new Volume(
            new Circle(
                new Position(47_000_000_000L, 8_000_000_000L + eastOffsetDeg * 1_000_000_000L),
                5_000_000),
            new HeightBand(Datum.STANDARD_PRESSURE, floorFt, floorFt + 900),
            new TimeInterval(startUs, startUs + 120_000_000)),
        null);
  }

  private static Extent extentOfCells(List<Long> cellIds, long durationUs) {
    return new Extent(
        Cells.of(cellIds.stream().mapToLong(Long::longValue).toArray()),
        new HeightBand(Datum.STANDARD_PRESSURE, 30_000, 40_000),
        new TimeInterval(
            RandomVolumes.START_OF_2026_US, RandomVolumes.START_OF_2026_US + durationUs));
  }

  private static long parentCellAtLevel(long cellId, int level) {
    long lowest = 1L << (2 * (30 - level));
    return (cellId & -lowest) | lowest;
  }

  private static NoticeRef noticeRef(long number) {
    return new NoticeRef(
        new EntityId(ByteBuffer.allocate(EntityId.LENGTH_BYTES).putLong(8, number).array()), 1);
  }
}
