package hotline.node.service.message;

import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.Volume;
import hotline.api.input.Distances;
import hotline.api.view.Understood;
import hotline.line.base.NoticeRef;
import hotline.line.body.MessageBody;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.node.message.PlaceText;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ViewContext;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Compares a read-back, in which a party repeats the position and levels of a notice, with that
 * notice. The node that owns the notice compares against the exact volumes. Other nodes have only
 * the extents, so they can show that a read-back is wrong, but not that it is right.
 */
final class ReadBacks {
  /**
   * The same AMSL height becomes slightly different W84 heights for a whole area and for one
   * position in it, because sea level varies. Such a difference is not a mismatch.
   */
  private static final long GEOID_TOLERANCE_MM = 10_000;

  private final ViewContext context;
  private final Function<NoticeRef, List<ExactVolume>> ownVolumeLookup;

  ReadBacks(ViewContext context, Function<NoticeRef, List<ExactVolume>> ownVolumeLookup) {
    this.context = context;
    this.ownVolumeLookup = ownVolumeLookup;
  }

  /**
   * Compares a read-back message with the notice that it repeats. Returns empty if the message is
   * not a read-back.
   */
  Optional<Understood.ReadBack> compareIfReadBack(MessageBody.Message message) {
    if (!(message.again().orElse(null) instanceof MessageBody.Again.ReadBack)) {
      return Optional.empty();
    }
    Optional<Notice> notice =
        message.notices().stream()
            .findFirst()
            .flatMap(named -> context.read(state -> state.notices().findLive(named.entity())))
            .filter(live -> message.notices().equals(List.of(live.versionRef())));
    if (notice.isEmpty()) {
      return Optional.of(mismatchResult(Sentence.of("read-back.changed")));
    }
    return Optional.of(
        message.position().isEmpty() || message.band().isEmpty()
            ? mismatchResult(Sentence.of("read-back.incomplete"))
            : compareWithNotice(notice.get(), message.position().get(), message.band().get()));
  }

  private Understood.ReadBack compareWithNotice(
      Notice notice, Position position, HeightBand readBackBand) {
    String noticeReference = NoticeText.shortReference(notice.entity());
    var positionText = PlaceText.describePosition(position, context.terms()).text();
    List<HeightBand> recorded = notice.extents().stream().map(Extent::heights).toList();
    if (!notice.party().equals(context.party())) {
      if (notice.extents().stream().noneMatch(each -> each.cells().contains(position))) {
        return mismatchResult(Sentence.of("read-back.outside-area", noticeReference, positionText));
      }
      return isBandWithinSpanOf(readBackBand, recorded)
          ? new Understood.ReadBack(true, Sentence.of("read-back.owner-compares", noticeReference))
          : heightMismatchResult(noticeReference, readBackBand, recorded);
    }
    List<Volume> volumes =
        ownVolumeLookup.apply(notice.versionRef()).stream().map(ExactVolume::volume).toList();
    if (volumes.isEmpty()) {
      return mismatchResult(Sentence.of("notice.volumes-missing"));
    }
    List<HeightBand> bandsAtPosition =
        volumes.stream()
            .filter(each -> each.footprint().contains(position))
            .map(Volume::heights)
            .toList();
    if (bandsAtPosition.isEmpty()) {
      long distanceMm =
          volumes.stream()
              .mapToLong(each -> each.footprint().distanceMm(position))
              .min()
              .orElseThrow();
      return mismatchResult(
          Sentence.of(
              "read-back.outside",
              noticeReference,
              positionText,
              Distances.formatSeparation(distanceMm)));
    }
    // The other party knows only the rounded heights in the record, so accept a band as wide as
    // those. Reject a band that omits part of the exact volume.
    return isBandWithinSpanOf(readBackBand, recorded)
            && bandsAtPosition.stream()
                .allMatch(each -> isBandWithinSpanOf(each, List.of(readBackBand)))
        ? new Understood.ReadBack(true, Sentence.of("read-back.same", noticeReference))
        : heightMismatchResult(noticeReference, readBackBand, bandsAtPosition);
  }

  /**
   * Returns whether {@code band} lies between the lowest floor and the highest ceiling in {@code
   * bands}. Only bands with the same datum as {@code band} are considered.
   */
  private static boolean isBandWithinSpanOf(HeightBand band, List<HeightBand> bands) {
    List<HeightBand> sameDatum =
        bands.stream().filter(each -> each.datum() == band.datum()).toList();
    long tolerance = band.datum() == Datum.W84 ? GEOID_TOLERANCE_MM : 0;
    return sameDatum.stream().anyMatch(each -> each.floor() - tolerance <= band.floor())
        && sameDatum.stream().anyMatch(each -> each.ceiling() + tolerance >= band.ceiling());
  }

  private static Understood.ReadBack heightMismatchResult(
      String noticeReference, HeightBand readBackBand, List<HeightBand> declaredBands) {
    var bands =
        declaredBands.stream().map(each -> PlaceText.describeBand(each).text()).distinct().toList();
    return mismatchResult(
        Sentence.of(
            "read-back.heights",
            noticeReference,
            PlaceText.describeBand(readBackBand).text(),
            bands));
  }

  private static Understood.ReadBack mismatchResult(Sentence reason) {
    return new Understood.ReadBack(false, reason);
  }
}
