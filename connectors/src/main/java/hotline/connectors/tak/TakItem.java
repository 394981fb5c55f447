package hotline.connectors.tak;

import hotline.airspace.Position;
import hotline.api.view.LineMode;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Polygon;

/** Something that the node shows on the TAK clients until it withdraws it. */
sealed interface TakItem {
  Identity identity();

  /**
   * What the node must remember of an item in order to withdraw it, even after a restart.
   *
   * @param message the id of the STOP or DISTRESS, or null for a shape
   * @param title the title of an emergency, or an empty string for a shape
   */
  record Identity(String uid, @Nullable String message, LineMode mode, String title) {
    /** Rejects the missing values of a damaged file. */
    public Identity {
      Objects.requireNonNull(uid);
      Objects.requireNonNull(mode);
      Objects.requireNonNull(title);
    }

    boolean forEmergency() {
      return message != null;
    }
  }

  /**
   * One polygon of a flight.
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
   * @param position the position in the message, or null if it has none
   */
  record Emergency(Identity identity, String remarks, @Nullable Position position)
      implements TakItem {}
}
