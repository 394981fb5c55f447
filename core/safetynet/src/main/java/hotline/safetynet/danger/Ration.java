package hotline.safetynet.danger;

import java.util.Locale;

/**
 * Identifies the dangers that share {@linkplain SoundRations one sound a minute}, because they can
 * arise in bulk.
 *
 * @param subject distinguishes the rations of one kind
 */
public record Ration(Kind kind, String subject) {
  /** The absence of a ration: the danger sounds at once. */
  public static final Ration NONE = new Ration(Kind.NONE, "");

  /** What causes the dangers of a ration. */
  public enum Kind {
    NONE,
    /** False positions in the feeds. The subject is our aircraft if they threaten it. */
    SPOOFING,
    /** False positions in the reports of the party that is the subject. */
    REPORTS,
    /** The declarations of the party that is the subject. */
    DECLARED,
    /** Strangers that approach the keep-out that is the subject. */
    KEEP_OUT_APPROACH,
    /** Strangers that enter it. */
    KEEP_OUT_ENTRY,
    /** Shared positions that are missing. */
    POSITION_LACK,
    /** Aircraft that are not reliably checked. */
    UNRELIABLE_TRACKS
  }

  /**
   * Returns the ration of a pair whose aircraft have this ration and the given one. The ration for
   * false positions in the feeds takes precedence over that for a party's reports.
   */
  Ration combinedWith(Ration other) {
    return kind == Kind.NONE || other.kind == Kind.SPOOFING ? other : this;
  }

  boolean delays() {
    return kind != Kind.NONE;
  }

  /** Returns the text that identifies the sound of this ration at the given time. */
  String causeAt(long soundUs) {
    return kind.name().toLowerCase(Locale.ROOT) + "-" + subject + "-" + soundUs;
  }
}
