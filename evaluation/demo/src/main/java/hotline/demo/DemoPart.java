package hotline.demo;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The parts of the story, followed by the chapters that the visitor can choose afterwards. */
enum DemoPart {
  COLLISION("Collision course"),
  SORTIES("The day's sorties"),
  /** The end of {@link #COLLISION}, which has no name on the command line. */
  PASSING("The jets pass"),
  DISTRUST("Distrust"),
  READY("A late take-off"),
  CHANGE("A change in flight"),
  BROAD("A broad flight"),
  SUSPENSION("A keep-out"),
  TAMPERING("A forged record"),
  LEVELS("Divided levels"),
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
    return List.copyOf(EnumSet.range(COLLISION, DISTRUST));
  }

  /** Returns the parts that can be named on the command line. */
  static List<DemoPart> named() {
    return List.copyOf(EnumSet.complementOf(EnumSet.of(PASSING)));
  }

  /** Returns what is played for the named parts, in order. */
  static List<DemoPart> playedFor(List<DemoPart> named) {
    return Stream.of(values())
        .filter(part -> named.contains(part == PASSING ? COLLISION : part))
        .toList();
  }
}
