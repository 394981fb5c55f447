package hotline.line.evidence.bundle;

import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The versions of the bundle format. They differ only in the first line of the index file and in
 * the generated files in {@code derived/}.
 */
public enum BundleVersion {
  /**
   * In this version, the generated reports show text exactly as it was signed. Every release of
   * Hotline can verify it.
   */
  ONE(1, null),

  /**
   * In this version, the generated reports show invisible characters as their code points, and
   * label a message that lifts a STOP or DISTRESS as such.
   */
  TWO(2, "0.3.0"),

  /**
   * This version has the reports of version 2, and finds the columns of a track by their headings,
   * which the earlier versions ignore.
   */
  THREE(3, "0.9.0"),

  /**
   * This version has the reports of version 2, and reads tracks as the page of an incident does.
   */
  FOUR(4, "0.10.0");

  private final int number;
  private final @Nullable String requiredRelease;

  BundleVersion(int number, @Nullable String requiredRelease) {
    this.number = number;
    this.requiredRelease = requiredRelease;
  }

  /** Returns the oldest release that can verify this version, or null if every release can. */
  public @Nullable String requiredRelease() {
    return requiredRelease;
  }

  /** Returns the version with this number, if this program knows it. */
  public static Optional<BundleVersion> of(long number) {
    return Arrays.stream(values()).filter(each -> each.number == number).findFirst();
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
