package hotline.line.planning;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.HeightBand;
import hotline.airspace.Minima;
import hotline.airspace.Volume;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.Commitment;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.DeclaredVolumes;
import hotline.line.commitment.DisclosureSecret;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.DetailAnswer;
import hotline.line.disclosure.DetailRequest;
import hotline.line.disclosure.DisclosurePolicy;
import hotline.line.disclosure.Enquiries;
import hotline.line.disclosure.Extents;
import hotline.line.disclosure.RecordedNotice;
import hotline.line.terms.SeparationTerms;
import hotline.line.terms.TermsDefaults;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.statement.LineId;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import hotline.traffic.LossSearch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests the declaration and disclosure of notices and the search for conflicts on recorded real
 * traffic. The results are compared with a brute-force search.
 */
@GateTest
class SwissTrafficSampleTest {
  private static final SeparationTerms SEPARATION_TERMS = TermsDefaults.SEPARATION;
  private static final LineId LINE_ID = LineId.of(new byte[LineId.BYTES]);

  /**
   * The disclosure test checks only one in this many of North's notices, to save time. The long
   * test suite checks all of them.
   */
  private static final int NOTICE_SAMPLING_STEP = Suite.isLong() ? 1 : 4;

  private static SwissTrafficSample traffic;
  private static List<NoticeVolumes> northNotices;
  private static List<NoticeVolumes> southNotices;

  @BeforeAll
  static void loadTrafficAndBuildNotices() throws IOException {
    traffic = SwissTrafficSample.load();
    northNotices = SwissTrafficSample.noticesForTracks(1, traffic.northTracks);
    southNotices = SwissTrafficSample.noticesForTracks(2, traffic.southTracks);
    assertThat(northNotices).hasSize(128);
    assertThat(southNotices).hasSize(142);
  }

  @Test
  void conflictsMatchBruteForceAndIncludeEveryLossOfSeparation() {
    List<Conflict> conflicts = NoticeConflicts.search(northNotices, southNotices, SEPARATION_TERMS);
    assertThat(noticePairKeys(conflicts))
        .hasSameSizeAs(conflicts)
        .isEqualTo(findOverlappingPairKeysByBruteForce(northNotices, southNotices));
    assertThat(conflicts).isSortedAccordingTo(Conflict.SOONEST_FIRST).hasSizeBetween(200, 500);

    Minima minima = new Minima(SEPARATION_TERMS.horizontalMm(), SEPARATION_TERMS.verticalFt());
    Set<String> losses =
        LossSearch.continuous(traffic.northTracks, traffic.southTracks, minima).stream()
            .map(loss ->
                noticePairKey(
                    SwissTrafficSample.noticeRef(1, loss.first()),
                    SwissTrafficSample.noticeRef(2, loss.second())))
            .collect(Collectors.toSet());
    assertThat(losses).hasSizeGreaterThanOrEqualTo(60);
    assertThat(noticePairKeys(conflicts)).containsAll(losses);

    // The conflicts whose closest approach is inside the separation minima must be exactly the
    // losses of separation found in the recorded tracks.
    Set<String> inside =
        noticePairKeys(
            conflicts.stream()
                .filter(c -> c.closest() != null && c.closest().inside(minima))
                .toList());
    assertThat(inside).isEqualTo(losses);
  }

  /**
   * Checks that North finds all its conflicts from only the volumes that South discloses when North
   * sends a request for each of its own notices, and enquires about the airspace within its minima.
   */
  @Test
  void disclosedVolumesSufficeToFindAllConflicts() {
    DisclosureSecret secret = new DisclosureSecret(new byte[DisclosureSecret.LENGTH_BYTES]);
    SortedMap<NoticeRef, RecordedNotice> recordedNotices = new TreeMap<>();
    northNotices.forEach(
        notice -> recordedNotices.put(notice.notice(), toRecordedNotice("north", notice, secret)));
    southNotices.forEach(
        notice -> recordedNotices.put(notice.notice(), toRecordedNotice("south", notice, secret)));
    SortedMap<NoticeRef, List<ExactVolume>> southVolumesByNotice = new TreeMap<>();
    southNotices.forEach(notice -> southVolumesByNotice.put(notice.notice(), notice.volumes()));
    DisclosurePolicy disclosure =
        new DisclosurePolicy(
            LINE_ID,
            "south",
            secret,
            new DisclosurePolicy.DisclosureLimits(
                TermsDefaults.GRANULARITY, TermsDefaults.LIMITS, 3_000));
    DisclosurePolicy.NoticeSource noticeSource =
        new DisclosurePolicy.NoticeSource() {
          @Override
          public Optional<RecordedNotice> findRecordedNotice(NoticeRef notice) {
            return Optional.ofNullable(recordedNotices.get(notice));
          }

          @Override
          public Optional<DeclaredVolumes> ownVolumes(NoticeRef notice) {
            return Optional.ofNullable(southVolumesByNotice.get(notice))
                .map(DeclaredVolumes::forDisclosure);
          }
        };
    List<Conflict> conflicts = new ArrayList<>();
    int disclosedVolumeCount = 0;
    List<NoticeVolumes> sampledNotices =
        IntStream.range(0, northNotices.size())
            .filter(i -> i % NOTICE_SAMPLING_STEP == 0)
            .mapToObj(northNotices::get)
            .toList();
    for (NoticeVolumes own : sampledNotices) {
      SortedMap<NoticeRef, SortedMap<Integer, ExactVolume>> disclosed = new TreeMap<>();
      for (DetailRequest request : detailRequestsFor(own, recordedNotices)) {
        Hash digest = Merkle.plain(request.toPayload().encode());
        DetailAnswer answer = disclosure.answer("north", digest, request, noticeSource);
        Decoded<SortedMap<NoticeRef, DetailAnswer.DisclosureResult>> results =
            answer.verify(
                digest,
                request,
                LINE_ID,
                "south",
                ref -> Optional.ofNullable(recordedNotices.get(ref)));
        results
            .orElseThrow()
            .forEach((ref, result) -> {
              assertThat(result).isInstanceOf(DetailAnswer.DisclosureResult.Volumes.class);
              if (result instanceof DetailAnswer.DisclosureResult.Volumes volumes) {
                disclosed.computeIfAbsent(ref, _ -> new TreeMap<>()).putAll(volumes.byItem());
              }
            });
      }
      List<NoticeVolumes> otherNotices = new ArrayList<>();
      disclosed.forEach((ref, volumes) ->
          otherNotices.add(new NoticeVolumes(ref, List.copyOf(volumes.values()))));
      disclosedVolumeCount += otherNotices.stream().mapToInt(other -> other.volumes().size()).sum();
      conflicts.addAll(KnownVolumes.of(otherNotices, SEPARATION_TERMS).conflictsOf(own));
    }
    assertThat(noticePairKeys(conflicts))
        .hasSameSizeAs(conflicts)
        .isEqualTo(findOverlappingPairKeysByBruteForce(sampledNotices, southNotices));
    // South's selective disclosure must amount to less than a tenth of the volumes that it would
    // send if it answered each of North's requests with all its volumes.
    int all = southVolumesByNotice.values().stream().mapToInt(List::size).sum();
    assertThat(disclosedVolumeCount).isLessThan(all * sampledNotices.size() / 10);
  }

  private static List<DetailRequest> detailRequestsFor(
      NoticeVolumes own, SortedMap<NoticeRef, RecordedNotice> recordedNotices) {
    Map<DetailRequest.OnBehalfOf, Extents> areas = new LinkedHashMap<>();
    areas.put(
        new DetailRequest.OnBehalfOf.Own(own.notice()),
        Optional.ofNullable(recordedNotices.get(own.notice())).orElseThrow().extents());
    // Above FL410, the minima reach beyond the notice's own extents.
    if (own.volumes().stream().anyMatch(each -> each.volume().heights().ceiling() >= 40_000)) {
      Extents surroundings =
          Extents.enclosingWithMinima(
              own.volumes(), SEPARATION_TERMS.minimaWith(List.of()), TermsDefaults.GRANULARITY);
      Enquiries.planEnquiriesCovering(
              surroundings.list(), TermsDefaults.GRANULARITY, TermsDefaults.LIMITS)
          .orElseThrow()
          .forEach(each -> areas.put(new DetailRequest.OnBehalfOf.Enquiry(each), each));
    }
    List<DetailRequest> requests = new ArrayList<>();
    areas.forEach((onBehalfOf, extents) ->
        requests.addAll(
            DetailRequest.covering(
                onBehalfOf,
                recordedNotices.values().stream()
                    .filter(other -> other.party().equals("south"))
                    .filter(other ->
                        other.extents().overlaps(extents, SEPARATION_TERMS.datumMarginFt()))
                    .map(RecordedNotice::notice)
                    .collect(Collectors.toSet()))));
    return requests;
  }

  private static RecordedNotice toRecordedNotice(
      String party, NoticeVolumes notice, DisclosureSecret secret) {
    Commitment commitment =
        Commitment.of(
            new CommitmentSubject(LINE_ID, party, notice.notice()),
            DeclaredVolumes.forDisclosure(notice.volumes()),
            secret);
    Extents extents = Extents.enclosing(notice.volumes(), TermsDefaults.GRANULARITY);
    assertThat(extents.findGranularityViolation(TermsDefaults.GRANULARITY)).isEmpty();
    return new RecordedNotice(
        notice.notice(), party, extents, commitment.root(), commitment.leafCount(), true);
  }

  private static Set<String> noticePairKeys(Collection<Conflict> conflicts) {
    return conflicts.stream()
        .map(conflict -> noticePairKey(conflict.own(), conflict.other()))
        .collect(Collectors.toSet());
  }

  /** Returns the overlapping pairs of notices, by comparing every volume with every other. */
  private static Set<String> findOverlappingPairKeysByBruteForce(
      List<NoticeVolumes> ownNotices, List<NoticeVolumes> otherNotices) {
    Set<String> found = new HashSet<>();
    for (NoticeVolumes one : ownNotices) {
      for (NoticeVolumes other : otherNotices) {
        if (one.volumes().stream()
            .anyMatch(a -> other.volumes().stream().anyMatch(b -> overlap(a, b)))) {
          found.add(noticePairKey(one.notice(), other.notice()));
        }
      }
    }
    return found;
  }

  /** The buffers contain the general vertical minimum. Above FL410, it is 1,000 ft larger. */
  private static boolean overlap(ExactVolume a, ExactVolume b) {
    HeightBand heights = a.volume().heights();
    long extraFeet = isAboveFl410(a) || isAboveFl410(b) ? 1_000 : 0;
    var widened =
        new HeightBand(heights.datum(), heights.floor() - extraFeet, heights.ceiling() + extraFeet);
    return new Volume(a.volume().footprint(), widened, a.volume().times())
        .overlaps(b.volume(), SEPARATION_TERMS.datumMarginFt());
  }

  private static boolean isAboveFl410(ExactVolume volume) {
    return volume.volume().heights().ceiling() - SEPARATION_TERMS.bufferVerticalFt() > 41_000;
  }

  private static String noticePairKey(NoticeRef one, NoticeRef other) {
    return one + " " + other;
  }
}
