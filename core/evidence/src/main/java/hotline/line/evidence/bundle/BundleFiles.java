package hotline.line.evidence.bundle;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Defines the file names and size limits of a bundle. Files with other names are not read. */
public final class BundleFiles {
  /** The name of a bundle's index file, which lists all its other files. */
  public static final String INDEX_FILE_NAME = "BUNDLE";

  /** The name of the file that contains the line's genesis. */
  public static final String GENESIS_FILE_NAME = "genesis.cbor";

  /**
   * The folder for the files that are generated from a bundle's statements and evidence, such as
   * the report.
   */
  static final String DERIVED_FOLDER = "derived/";

  static final String EVIDENCE_FOLDER = "evidence/";

  private static final Pattern PROOF_NAME_PATTERN =
      Pattern.compile("(entries|outcomes)/([0-9]{12})\\.tlog-proof");
  private static final Pattern EVIDENCE_NAME_PATTERN = Pattern.compile("evidence/([0-9a-f]{64})");
  private static final Pattern DERIVED_NAME_PATTERN =
      Pattern.compile("derived/[a-z]{1,20}\\.(html|csv|geojson)");

  /** The maximum number of files in a bundle. */
  public static final int FILES_MAX = 50_000;

  /** The maximum size of one file, such as a recording, in bytes. */
  public static final int FILE_BYTES_MAX = 64 << 20;

  /** The maximum total size of a bundle's files, in bytes. */
  public static final long TOTAL_BYTES_MAX = 512L << 20;

  private BundleFiles() {}

  /**
   * Returns the name of the file that contains the record entry at the given index, with its
   * inclusion proof.
   */
  public static String entryFileName(long index) {
    return "entries/%012d.tlog-proof".formatted(index);
  }

  /**
   * Returns the name of the file that contains the outcome at the given index, with its inclusion
   * proof.
   */
  public static String outcomeFileName(long index) {
    return "outcomes/%012d.tlog-proof".formatted(index);
  }

  /** Returns the name of the evidence file with the given SHA-256 hash. */
  public static String evidenceFileName(String sha256Hex) {
    return EVIDENCE_FOLDER + sha256Hex;
  }

  /**
   * Returns whether a file name is allowed in a bundle. Paths that lead outside the bundle, and
   * alternative spellings of an allowed name, are rejected.
   */
  public static boolean isAllowedFileName(String name) {
    return name.equals(INDEX_FILE_NAME)
        || name.equals(GENESIS_FILE_NAME)
        || PROOF_NAME_PATTERN.matcher(name).matches()
        || EVIDENCE_NAME_PATTERN.matcher(name).matches()
        || DERIVED_NAME_PATTERN.matcher(name).matches();
  }

  /**
   * Returns the entry number in the name of an {@code entries/} file, or empty for any other name.
   */
  static OptionalLong parseEntryIndex(String name) {
    Matcher matcher = PROOF_NAME_PATTERN.matcher(name);
    return matcher.matches() && matcher.group(1).equals("entries")
        ? OptionalLong.of(Long.parseLong(matcher.group(2)))
        : OptionalLong.empty();
  }

  /** Returns the digest in the name of an {@code evidence/} file, or empty for any other name. */
  static Optional<String> parseEvidenceDigest(String name) {
    Matcher matcher = EVIDENCE_NAME_PATTERN.matcher(name);
    return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
  }
}
