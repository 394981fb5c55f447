package hotline.line.evidence.track;

import hotline.line.disclosure.EvidencePart;
import hotline.line.evidence.track.EvidenceTrack.Form;
import hotline.text.BadInput;
import hotline.text.EncodedText;
import hotline.text.Sentence;
import hotline.text.TextDecoder;
import java.nio.charset.Charset;
import java.util.List;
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
    return read(file, /* isVersion5= */ false);
  }

  /**
   * Reads a file.
   *
   * @param isVersion5 whether to read it as version 5 of a bundle does, in order to verify one
   */
  public static EvidenceTrack read(byte[] file, boolean isVersion5) {
    if (file.length > FILE_BYTES_MAX) {
      return TOO_LARGE;
    }
    // Nobody can be asked about the encoding of a sealed file, so it must make no difference.
    List<EvidenceTrack> readings =
        EncodedText.of(file).map(EncodedText::choices).orElse(List.of("UTF-8")).stream()
            .map(encoding -> TextDecoder.decodeReplacing(file, Charset.forName(encoding)))
            .distinct()
            .map(text -> readText(text, isVersion5))
            .filter(track -> track.form() != Form.UNKNOWN)
            .toList();
    if (readings.stream().map(EvidenceTrack::points).distinct().count() > 1) {
      return EvidenceTrack.unreadable(Sentence.of("track-file.encoding"), Form.TRACK);
    }
    return readings.isEmpty() ? UNKNOWN_FORMAT : readings.getFirst();
  }

  private static EvidenceTrack readText(String text, boolean isVersion5) {
    try {
      Optional<EvidenceTrack> track =
          GpxTrack.isGpx(text)
              ? Optional.of(GpxTrack.read(text, /* isVersion3= */ false))
              : TrackTable.read(text, isVersion5);
      return track.orElse(UNKNOWN_FORMAT);
    } catch (TrackBuilder.SeveralAircraftException e) {
      return EvidenceTrack.unreadable(e.sentence(), Form.SEVERAL_TRACKS);
    } catch (BadInput e) {
      return EvidenceTrack.unreadable(e.sentence(), Form.TRACK);
    }
  }
}
