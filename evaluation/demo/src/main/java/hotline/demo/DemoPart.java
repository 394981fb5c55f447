package hotline.demo;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;

/** The parts of the story, followed by the chapters that the visitor can choose afterwards. */
enum DemoPart {
  COLLISION("Collision course"),
  BROAD("A broad flight"),
  SUSPENSION("Suspension and keep-out"),
  TAMPERING("Tampering"),
  CONFLICT("A conflict"),
  STOP("A STOP"),
  CALL("A call"),
  POSITIONS("No transponder"),
  SPOOFING("Spoofing"),
  CROSSING("Is this yours?"),
  BUSY_SKY("Busy sky"),
  CONDITIONS("A dispute"),
  WARNING("A WARNING"),
  HOST_DOWN("Host down"),
  INCIDENT("An incident"),
  GROUP("Working group"),
  CHEATING("Cheating");

  private final String displayName;

  DemoPart(String displayName) {
    this.displayName = displayName;
  }

  /** Returns the name on the guide page. */
  String displayName() {
    return displayName;
  }

  /** Returns the name on the command line. */
  String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the parts of the story, in order. */
  static List<DemoPart> story() {
    return List.copyOf(EnumSet.range(COLLISION, TAMPERING));
  }
}
