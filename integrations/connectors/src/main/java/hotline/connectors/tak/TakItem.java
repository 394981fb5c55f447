package hotline.connectors.tak;

import hotline.airspace.Position;
import hotline.api.view.LineMode;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Polygon;

/** A shape or an emergency that TAK clients display until the node withdraws it. */
sealed interface TakItem {
  Identity identity();

  /**
   * The data that the node needs to remove a shape or an emergency from the TAK clients' maps, even
   * after a restart.
   *
   * @param message the id of the STOP or DISTRESS, or null for a shape
   * @param title the title of an emergency, or an empty string for a shape
   */
  record Identity(String uid, @Nullable String message, LineMode mode, String title) {
    /** Rejects null components, which can come from a damaged state file. */
    public Identity {
      Objects.requireNonNull(uid);
      Objects.requireNonNull(mode);
      Objects.requireNonNull(title);
    }

    boolean isForEmergency() {
      return message != null;
    }
  }

  /**
   * One polygon of a flight's area, as it is drawn on a TAK map.
   *
   * @param rgb the colour as 0xRRGGBB
   * @param end when the volume ends
   */
  record Shape(
      Identity identity, String label, String remarks, int rgb, Polygon outline, Instant end)
      implements TakItem {}

  /**
   * A STOP or DISTRESS that is in effect.
   *
   * @param summary the description that this node has composed
   * @param text the sender's free text, or null if the message has none
   * @param position the position in the message, or null if it has none
   */
  record Emergency(
      Identity identity, String summary, @Nullable String text, @Nullable Position position)
      implements TakItem {
    String remarks() {
      return text == null ? summary : summary + " Text: " + text;
    }

    /** Returns this emergency with a pointer to the console in place of the sender's text. */
    Emergency withoutText() {
      return text == null ? this : new Emergency(identity, summary, "see Hotline.", position);
    }
  }
}
