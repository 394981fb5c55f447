package hotline.line.disclosure;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.Commitment;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.DeclaredVolumes;
import hotline.line.commitment.ExactVolume;
import hotline.line.commitment.Opening;
import hotline.line.disclosure.DetailAnswer.DisclosureResult;
import hotline.line.terms.TermsDefaults;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.statement.LineId;
import hotline.testkit.Chance;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the verification of an answer that repeats a volume of an earlier one. */
class RepeatedVolumeTest {
  private static final LineId LINE = LineId.of(Chance.of(1).bytes(LineId.BYTES));
  private static final NoticeRef NOTICE =
      new NoticeRef(new EntityId(new byte[EntityId.LENGTH_BYTES]), 1);
  private static final Hash REQUEST_DIGEST = Merkle.plain(new byte[0]);
  private static final ExactVolume VOLUME =
      new ExactVolume(
          new Volume(
              new Circle(Position.ofDegrees(47, 8), 9_260_000),
              new HeightBand(Datum.STANDARD_PRESSURE, 10_000, 11_000),
              new TimeInterval(0, 600_000_000)),
          null);

  private static Commitment commit(long secretSeed) {
    return Commitment.of(
        new CommitmentSubject(LINE, "south", NOTICE),
        DeclaredVolumes.forDisclosure(List.of(VOLUME)),
        RandomVolumes.randomDisclosureSecret(Chance.of(secretSeed)));
  }

  private static DisclosureResult verifyRepetition(Commitment recorded, Opening opening) {
    Extents extents = Extents.enclosing(List.of(VOLUME), TermsDefaults.GRANULARITY);
    var notice =
        new RecordedNotice(NOTICE, "south", extents, recorded.root(), recorded.leafCount(), true);
    var disclosed = new DetailAnswer.DisclosedNotice(NOTICE, List.of(opening));
    return new DetailAnswer(REQUEST_DIGEST, List.of(disclosed), List.of())
        .verify(
            REQUEST_DIGEST,
            new DetailRequest(new DetailRequest.OnBehalfOf.Enquiry(extents), List.of(NOTICE)),
            LINE,
            "south",
            _ -> Optional.of(notice),
            Map.of(NOTICE, Map.of(0, VOLUME)))
        .orElseThrow()
        .firstEntry()
        .getValue();
  }

  @Test
  void volumeThatWasVerifiedBeforeStillNeedsItsProof() {
    Commitment recorded = commit(2);

    assertThat(verifyRepetition(recorded, recorded.createOpening(0)))
        .isEqualTo(new DisclosureResult.Volumes(new TreeMap<>(Map.of(0, VOLUME))));
    assertThat(verifyRepetition(recorded, commit(3).createOpening(0)))
        .isInstanceOf(DisclosureResult.Invalid.class);
  }
}
