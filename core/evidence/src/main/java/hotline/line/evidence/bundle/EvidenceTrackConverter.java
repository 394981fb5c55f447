package hotline.line.evidence.bundle;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Converts a track to GeoJSON points as bundles of versions 1 and 2 do. It skips the first row, and
 * takes the second and third columns as latitude and longitude whatever their headings say. This is
 * a released format, and must not be corrected.
 */
final class EvidenceTrackConverter {
  private static final Pattern DEGREES_PATTERN = Pattern.compile("-?[0-9]{1,3}(\\.[0-9]{1,9})?");
  private static final int POINTS_PER_TRACK_MAX = 100_000;

  private EvidenceTrackConverter() {}

  /** Returns the points of a track in GeoJSON, or an empty list if the file is not a track. */
  static List<String> parseTrackPoints(BundlePart.Source csv) {
    TrackParser parser = new TrackParser();
    csv.emit(parser);
    return parser.finish();
  }

  /** Parses a file byte by byte, because a single line may be as long as the file. */
  private static final class TrackParser implements Consumer<byte[]> {
    /** The length at which a field is cut off. No valid coordinate is as long. */
    private static final int FIELD_LENGTH_MAX = 16;

    private final List<String> points = new ArrayList<>();
    private final StringBuilder latitude = new StringBuilder();
    private final StringBuilder longitude = new StringBuilder();
    private boolean isHeader = true;
    private boolean isLineEmpty = true;
    private boolean isDone;
    private int column;
    private byte previous;

    @Override
    public void accept(byte[] piece) {
      for (int i = 0; i < piece.length && !isDone; i++) {
        if (piece[i] != '\r' && piece[i] != '\n') {
          addToLine(piece[i]);
        } else if (piece[i] == '\r' || previous != '\r') {
          endLine();
        }
        previous = piece[i];
      }
    }

    private void addToLine(byte next) {
      isLineEmpty = false;
      if (next == ',') {
        column++;
      } else if (column == 1 || column == 2) {
        StringBuilder field = column == 1 ? latitude : longitude;
        if (field.length() < FIELD_LENGTH_MAX) {
          field.append((char) Byte.toUnsignedInt(next));
        }
      }
    }

    private void endLine() {
      if (isHeader) {
        isHeader = false;
      } else if (DEGREES_PATTERN.matcher(latitude).matches()
          && DEGREES_PATTERN.matcher(longitude).matches()) {
        points.add("[" + longitude + "," + latitude + "]");
        isDone = points.size() == POINTS_PER_TRACK_MAX;
      } else {
        points.clear();
        isDone = true;
      }
      latitude.setLength(0);
      longitude.setLength(0);
      column = 0;
      isLineEmpty = true;
    }

    private List<String> finish() {
      if (!isLineEmpty) {
        endLine();
      }
      return points;
    }
  }
}
