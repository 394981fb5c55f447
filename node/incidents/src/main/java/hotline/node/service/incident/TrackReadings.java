package hotline.node.service.incident;

import hotline.api.view.casefile.EvidenceViews.TrackPosition;
import hotline.api.view.casefile.EvidenceViews.TrackReading;
import hotline.line.body.IncidentBody;
import hotline.line.evidence.track.EvidenceTrack;
import hotline.line.evidence.track.TrackReader;
import java.io.IOException;
import java.util.Optional;

/**
 * Reads evidence files as tracks for the pages. A result is empty if the file neither is said to be
 * a track nor has the form of one, so that no reason is given for not drawing a photograph.
 */
final class TrackReadings {
  private TrackReadings() {}

  static Optional<TrackReading> of(byte[] file, boolean isTrack) {
    return toView(TrackReader.read(file), isTrack);
  }

  static Optional<TrackReading> of(IncidentBody.Evidence seal, SealedFiles sealedFiles)
      throws IOException {
    boolean isTrack = seal.sort() == IncidentBody.Sort.TRACK;
    return seal.bytes() > TrackReader.FILE_BYTES_MAX
        ? toView(TrackReader.TOO_LARGE, isTrack)
        : sealedFiles
            .readContent(seal.digest(), seal.bytes())
            .flatMap(content -> of(content.toByteArray(), isTrack));
  }

  private static Optional<TrackReading> toView(EvidenceTrack track, boolean isTrack) {
    if (!isTrack && track.form() == EvidenceTrack.Form.UNKNOWN) {
      return Optional.empty();
    }
    return Optional.of(
        new TrackReading(
            track.callSign(),
            track.aircraft(),
            track.points().stream()
                .map(each ->
                    new TrackPosition(
                        each.at(),
                        each.position().latNanodegrees(),
                        each.position().lngNanodegrees(),
                        each.pressureFeet()))
                .toList(),
            track.fault()));
  }
}
