package hotline.line.evidence.track;

import hotline.line.disclosure.EvidencePart;
import hotline.line.evidence.track.EvidenceTrack.Form;
import hotline.text.BadInput;
import hotline.text.Sentence;
import hotline.text.TextDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Reads the track in an evidence file. The file may be hostile, and never causes an exception. */
public final class TrackReader {
  /** The size of the largest file that is read. Every track that the line carries is drawn. */
  public static final int FILE_BYTES_MAX = EvidencePart.FILE_BYTES_MAX;

  /** The result for a file of more than {@link #FILE_BYTES_MAX} bytes. */
  public static final EvidenceTrack TOO_LARGE =
      EvidenceTrack.unreadable(
          Sentence.of("track-file.too-large", FILE_BYTES_MAX >> 20), Form.UNKNOWN);

  private static final EvidenceTrack UNKNOWN_FORMAT =
      EvidenceTrack.unreadable(Sentence.of("track-file.format"), Form.UNKNOWN);

  private TrackReader() {}

  public static EvidenceTrack read(byte[] file) {
    if (file.length > FILE_BYTES_MAX) {
      return TOO_LARGE;
    }
    // Nobody can be asked about a sealed file. A track needs only ASCII and the degree sign.
    String text =
        TextDecoder.decodeReplacing(
            file,
            TextDecoder.isUnicode(file) ? StandardCharsets.UTF_8 : StandardCharsets.ISO_8859_1);
    try {
      Optional<EvidenceTrack> track =
          GpxTrack.isGpx(text)
              ? Optional.of(GpxTrack.read(text, /* isVersion3= */ false))
              : TrackTable.read(text);
      return track.orElse(UNKNOWN_FORMAT);
    } catch (TrackBuilder.SeveralAircraftException e) {
      return EvidenceTrack.unreadable(e.sentence(), Form.SEVERAL_TRACKS);
    } catch (BadInput e) {
      return EvidenceTrack.unreadable(e.sentence(), Form.TRACK);
    }
  }
}
