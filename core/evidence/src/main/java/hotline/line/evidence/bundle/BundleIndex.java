package hotline.line.evidence.bundle;

import hotline.record.merkle.Merkle;
import hotline.record.note.Strict;
import hotline.record.statement.LineId;
import hotline.record.statement.StatementId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/*
 * The index file has the following format:
 *
 * hotline/<version> incident bundle
 * line <64 hex digits>
 * incident <64 hex digits>
 * complete <from> <to>
 *
 * <sha256> <length> <name>
 */
/**
 * The index of a bundle, which lists its files with their hashes and lengths.
 *
 * @param incident the statement that opened the incident
 * @param completeFrom the first index of the range in which no entry of the record is omitted
 * @param completeTo the end of that range, exclusive
 * @param files the files by name, excluding the index itself
 */
public record BundleIndex(
    BundleVersion version,
    LineId line,
    StatementId incident,
    long completeFrom,
    long completeTo,
    SortedMap<String, FileDigest> files) {
  private static final int HEADER_LINE_COUNT = 5;
  private static final int TEXT_LINE_BYTES_MAX = 160;
  private static final Pattern HEX_ID_PATTERN = Pattern.compile("[0-9a-f]{64}");
  private static final Pattern FILE_LINE_PATTERN =
      Pattern.compile("([0-9a-f]{64}) ([0-9]{1,9}) (.{1,80})");

  public BundleIndex {
    files = new TreeMap<>(files);
  }

  /**
   * Describes the range of record entries that the bundle includes without gaps, with both ends
   * inclusive. Returns empty if there is no such range.
   */
  Optional<String> describeGapFreeRange() {
    return completeFrom < completeTo
        ? Optional.of("from " + completeFrom + " to " + (completeTo - 1))
        : Optional.empty();
  }

  /** The hash and length of one file. */
  public record FileDigest(String sha256, long length) {
    static FileDigest of(byte[] bytes) {
      return new FileDigest(Merkle.plain(bytes).hex(), bytes.length);
    }
  }

  /** Creates the index of a bundle that consists of the given files. */
  static BundleIndex of(
      BundleVersion version,
      LineId line,
      StatementId incident,
      long gapFreeFromIndex,
      long gapFreeToIndex,
      Map<String, BundlePart> files) {
    SortedMap<String, FileDigest> lines = new TreeMap<>();
    files.forEach((name, part) -> lines.put(name, part.digest()));
    return new BundleIndex(version, line, incident, gapFreeFromIndex, gapFreeToIndex, lines);
  }

  /** Returns the canonical text of the bundle's index file, as bytes. */
  byte[] encode() {
    StringBuilder text = new StringBuilder();
    text.append(version.indexFileFirstLine()).append('\n');
    text.append("line ").append(line).append('\n');
    text.append("incident ").append(incident).append('\n');
    text.append("complete ").append(completeFrom).append(' ').append(completeTo).append("\n\n");
    files.forEach((name, file) ->
        text.append(file.sha256())
            .append(' ')
            .append(file.length())
            .append(' ')
            .append(name)
            .append('\n'));
    return text.toString().getBytes(StandardCharsets.US_ASCII);
  }

  /** Parses a bundle's index file. Returns empty if it is malformed or not in canonical form. */
  static Optional<BundleIndex> parse(byte[] bytes) {
    if (bytes.length > (long) TEXT_LINE_BYTES_MAX * (BundleFiles.FILES_MAX + HEADER_LINE_COUNT)) {
      return Optional.empty();
    }
    List<String> lines = new String(bytes, StandardCharsets.ISO_8859_1).lines().toList();
    if (lines.size() < HEADER_LINE_COUNT
        || lines.size() > BundleFiles.FILES_MAX + HEADER_LINE_COUNT) {
      return Optional.empty();
    }
    Optional<BundleVersion> version =
        Arrays.stream(BundleVersion.values())
            .filter(each -> each.indexFileFirstLine().equals(lines.getFirst()))
            .findFirst();
    Optional<byte[]> line = parseIdLine(lines.get(1), "line ");
    Optional<byte[]> incident = parseIdLine(lines.get(2), "incident ");
    List<Long> complete = new ArrayList<>();
    for (String each : lines.get(3).replaceFirst("^complete ", "").split(" ", 3)) {
      Strict.decimal(each).ifPresent(complete::add);
    }
    if (version.isEmpty() || line.isEmpty() || incident.isEmpty() || complete.size() != 2) {
      return Optional.empty();
    }
    SortedMap<String, FileDigest> files = new TreeMap<>();
    for (String each : lines.subList(HEADER_LINE_COUNT, lines.size())) {
      Matcher matcher = FILE_LINE_PATTERN.matcher(each);
      if (matcher.matches()) {
        files.put(
            matcher.group(3), new FileDigest(matcher.group(1), Long.parseLong(matcher.group(2))));
      }
    }
    BundleIndex index =
        new BundleIndex(
            version.get(),
            LineId.of(line.get()),
            StatementId.of(incident.get()),
            complete.get(0),
            complete.get(1),
            files);
    return Arrays.equals(index.encode(), bytes) ? Optional.of(index) : Optional.empty();
  }

  private static Optional<byte[]> parseIdLine(String line, String prefix) {
    return line.startsWith(prefix)
            && HEX_ID_PATTERN.matcher(line.substring(prefix.length())).matches()
        ? Optional.of(HexFormat.of().parseHex(line.substring(prefix.length())))
        : Optional.empty();
  }
}
