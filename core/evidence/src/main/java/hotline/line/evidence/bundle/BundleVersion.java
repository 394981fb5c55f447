package hotline.line.evidence.bundle;

/**
 * The versions of the bundle format. They differ only in the first line of the index file and in
 * the generated files in {@code derived/}.
 */
public enum BundleVersion {
  /** In this version, the generated reports show text exactly as it was signed. */
  ONE(1),

  /**
   * In this version, the generated reports show invisible characters as their code points, and
   * label a message that lifts a STOP or DISTRESS as such.
   */
  TWO(2),

  /**
   * This version has the reports of version 2, and finds the columns of a track by their headings,
   * which the earlier versions ignore.
   */
  THREE(3),

  /** This version also reads columns for the hemispheres, and never joins two aircraft. */
  FOUR(4),

  /**
   * This version reads tracks as the page of an incident does, including minutes and seconds in
   * their own columns. Its report shows who has declined to sign a finding.
   */
  FIVE(5),

  /** This version takes a hemisphere from the heading of a track only if it is unmistakable. */
  SIX(6);

  /**
   * The only version that is written. The others remain so that their bundles verify. Until a
   * release has written it, further changes of the generated files can join this version.
   */
  static final BundleVersion NEWEST = SIX;

  private final int number;

  BundleVersion(int number) {
    this.number = number;
  }

  boolean isAtLeast(BundleVersion other) {
    return number >= other.number;
  }

  /** Returns the first line of the bundle's index file, which identifies the format version. */
  String indexFileFirstLine() {
    return "hotline/" + number + " incident bundle";
  }

  /**
   * Prepares a text for the generated reports. From version 2 of the bundle format, invisible
   * characters are replaced by their code points.
   */
  String toDisplayText(String text) {
    return this == ONE ? text : HiddenCharacters.replaceWithCodePointLabels(text);
  }
}
