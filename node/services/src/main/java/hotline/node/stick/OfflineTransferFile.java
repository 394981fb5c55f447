package hotline.node.stick;

import hotline.api.query.OfflineTransferApi;
import hotline.record.statement.LineId;
import hotline.record.statement.Malformed;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.text.Sentence;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file of statements for offline transfer (spec/format.md §12). It consists of ASCII lines: a
 * header, one line per statement, and the SHA-256 hash of everything before it. The hash
 * distinguishes a damaged copy from a forged one.
 *
 * @param line the line to which the statements belong
 * @param from the party whose node wrote the file; this is not authenticated
 * @param written when the file was written, by that node's clock
 * @param part the number of this file in its set, starting at 1
 * @param parts the number of files in the set
 */
public record OfflineTransferFile(
    LineId line, String from, Instant written, int part, int parts, List<Statement> statements) {
  /** The maximum size of a file, in bytes. */
  public static final int FILE_BYTES_MAX = OfflineTransferApi.TRANSFER_FILE_BYTES_MAX;

  /** The maximum number of statements in one file. */
  public static final int STATEMENTS_PER_FILE_MAX = 2_000;

  /** The maximum number of files into which one export of statements is split. */
  public static final int FILES_PER_SET_MAX = 999;

  private static final String MAGIC_LINE = "hotline stick 1";

  /** The number of header lines before the first statement. */
  public static final int HEADER_LINE_COUNT = 5;

  /** An upper bound on the combined size of the header and the digest, in bytes. */
  private static final int HEADER_AND_DIGEST_BYTES_MAX = 400;

  private static final Pattern LINE_ID_HEADER_PATTERN = Pattern.compile("line ([0-9a-f]{64})");
  private static final Pattern FROM_HEADER_PATTERN = Pattern.compile("from ([a-z][a-z0-9-]{0,30})");
  private static final Pattern WRITTEN_HEADER_PATTERN =
      Pattern.compile("written ([0-9TZ:.-]{1,40})");
  private static final Pattern PART_HEADER_PATTERN =
      Pattern.compile("part ([1-9][0-9]{0,2}) of ([1-9][0-9]{0,2})");

  public OfflineTransferFile {
    statements = List.copyOf(statements);
  }

  /** The result of parsing a file. */
  public sealed interface ParseResult {
    /** The file is intact. The signatures have not been verified yet. */
    record Intact(OfflineTransferFile file) implements ParseResult {}

    /**
     * The file is rejected as a whole. {@code sentence} describes the fault and its line number.
     */
    record Fault(String code, Sentence sentence) implements ParseResult {}
  }

  private static final class ParseException extends Exception {
    private static final long serialVersionUID = 1;
    private final String code;
    private final transient Sentence sentence;

    ParseException(String code, Sentence sentence) {
      super(sentence.toString());
      this.sentence = sentence;
      this.code = code;
    }
  }

  /**
   * Packs the statements, in order, into as few files as possible. Without statements, the result
   * is one empty file.
   */
  public static List<OfflineTransferFile> packIntoFiles(
      LineId line, String fromParty, Instant writtenAt, List<Statement> statements) {
    List<List<Statement>> parts = new ArrayList<>();
    parts.add(new ArrayList<>());
    int bytes = HEADER_AND_DIGEST_BYTES_MAX;
    for (Statement each : statements) {
      int length = toBase64(each).length() + 1;
      if (bytes + length > FILE_BYTES_MAX || parts.getLast().size() == STATEMENTS_PER_FILE_MAX) {
        parts.add(new ArrayList<>());
        bytes = HEADER_AND_DIGEST_BYTES_MAX;
      }
      parts.getLast().add(each);
      bytes += length;
    }
    int count = Math.min(parts.size(), FILES_PER_SET_MAX);
    List<OfflineTransferFile> files = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      files.add(new OfflineTransferFile(line, fromParty, writtenAt, i + 1, count, parts.get(i)));
    }
    return files;
  }

  private static String toBase64(Statement statement) {
    return Base64.getEncoder().encodeToString(statement.bytes());
  }

  /** Returns the encoded file. */
  public byte[] bytes() {
    StringBuilder text = new StringBuilder();
    text.append(MAGIC_LINE).append('\n');
    text.append("line ").append(line).append('\n');
    text.append("from ").append(from).append('\n');
    text.append("written ").append(written).append('\n');
    text.append("part ").append(part).append(" of ").append(parts).append('\n');
    statements.forEach(each -> text.append(toBase64(each)).append('\n'));
    return text.append(formatDigestLine(text.toString()))
        .append('\n')
        .toString()
        .getBytes(StandardCharsets.US_ASCII);
  }

  private static String formatDigestLine(String text) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.ISO_8859_1));
      return "sha-256 " + HexFormat.of().formatHex(digest);
    } catch (NoSuchAlgorithmException e) {
      throw new LinkageError(
          "SHA-256 is unavailable, although every Java platform must provide it", e);
    }
  }

  /** Parses untrusted bytes, and returns either the whole file or its first fault. */
  public static ParseResult read(byte[] bytes) {
    try {
      return new ParseResult.Intact(parse(bytes));
    } catch (ParseException e) {
      return new ParseResult.Fault(e.code, e.sentence);
    }
  }

  private static OfflineTransferFile parse(byte[] bytes) throws ParseException {
    if (bytes.length > FILE_BYTES_MAX) {
      throw new ParseException("too-large", Sentence.of("stick-item.too-large"));
    }
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    if (!text.startsWith(MAGIC_LINE + "\n")) {
      throw new ParseException(
          "not-a-stick-file", Sentence.of("stick-item.other-file", MAGIC_LINE));
    }
    int digestOffset = text.lastIndexOf("\nsha-256 ") + 1;
    String content = text.substring(0, digestOffset);
    if (digestOffset == 0
        || !text.substring(digestOffset).equals(formatDigestLine(content) + "\n")) {
      throw new ParseException("file-changed", Sentence.of("stick-item.changed"));
    }
    String[] lines = content.split("\n", -1);
    int statements = lines.length - 1 - HEADER_LINE_COUNT;
    if (statements > STATEMENTS_PER_FILE_MAX) {
      throw malformedLineException(
          HEADER_LINE_COUNT + STATEMENTS_PER_FILE_MAX + 1, Sentence.of("stick-item.line.too-many"));
    }
    Matcher line = matchHeaderLine(lines, 2, LINE_ID_HEADER_PATTERN);
    Matcher part = matchHeaderLine(lines, 5, PART_HEADER_PATTERN);
    List<Statement> all = new ArrayList<>();
    for (int i = HEADER_LINE_COUNT; i < lines.length - 1; i++) {
      all.add(parseStatementLine(lines[i], i + 1));
    }
    OfflineTransferFile file =
        new OfflineTransferFile(
            LineId.of(HexFormat.of().parseHex(line.group(1))),
            matchHeaderLine(lines, 3, FROM_HEADER_PATTERN).group(1),
            parseWrittenTime(matchHeaderLine(lines, 4, WRITTEN_HEADER_PATTERN).group(1)),
            Integer.parseInt(part.group(1)),
            Integer.parseInt(part.group(2)),
            all);
    if (file.part > file.parts) {
      throw malformedLineException(5, Sentence.of("stick-item.line.part"));
    }
    return file;
  }

  private static Matcher matchHeaderLine(String[] lines, int lineNumber, Pattern pattern)
      throws ParseException {
    Matcher matcher = pattern.matcher(lines.length > lineNumber ? lines[lineNumber - 1] : "");
    if (!matcher.matches()) {
      throw malformedLineException(lineNumber, Sentence.of("stick-item.line.form"));
    }
    return matcher;
  }

  private static Instant parseWrittenTime(String text) throws ParseException {
    try {
      return Instant.parse(text);
    } catch (DateTimeException e) {
      throw malformedLineException(4, Sentence.of("stick-item.line.time"));
    }
  }

  private static Statement parseStatementLine(String text, int lineNumber) throws ParseException {
    byte[] bytes;
    try {
      bytes = Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException e) {
      throw malformedLineException(lineNumber, Sentence.of("stick-item.line.base64"));
    }
    return switch (Statements.parse(bytes)) {
      case Malformed(String _, String sentence) ->
          throw malformedLineException(
              lineNumber, Sentence.of("stick-item.line.statement", sentence));
      case Statement statement when toBase64(statement).equals(text) -> statement;
      case Statement _ ->
          throw malformedLineException(lineNumber, Sentence.of("stick-item.line.base64-form"));
    };
  }

  private static ParseException malformedLineException(int lineNumber, Sentence description) {
    return new ParseException(
        "file-malformed", Sentence.of("stick-item.line", lineNumber, description));
  }
}
