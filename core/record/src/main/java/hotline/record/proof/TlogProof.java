package hotline.record.proof;

import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.merkle.MerkleProofs;
import hotline.record.note.Note;
import hotline.record.note.Parsed;
import hotline.record.note.Strict;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An inclusion proof that can be verified offline, in the format {@code c2sp.org/tlog-proof@v1}.
 * Its files have the extension {@code .tlog-proof}.
 *
 * @param extra optional application data in Base64; it is unsigned, and must not be trusted
 * @param index the entry's index in the log
 * @param path the inclusion proof, beginning with the leaf's sibling
 * @param note the signed checkpoint with its cosignatures, verbatim
 */
public record TlogProof(Optional<String> extra, long index, List<Hash> path, Note note) {
  /** The maximum size of a proof, in bytes. */
  public static final int BYTES_MAX = Note.NOTE_BYTES_MAX + 128 * 1024;

  /** The maximum length of the extra data, in characters of Base64. */
  public static final int EXTRA_MAX = 96 * 1024;

  private static final String FORMAT_IDENTIFIER_LINE = "c2sp.org/tlog-proof@v1";
  private static final String EXTRA_LINE_PREFIX = "extra ";
  private static final String INDEX_LINE_PREFIX = "index ";

  /**
   * The maximum number of lines before the checkpoint: the format line, the extra data, the index,
   * the inclusion path and an empty line.
   */
  private static final int HEADER_LINES_MAX = MerkleProofs.LENGTH_MAX + 4;

  /** Rejects values that the format cannot represent. */
  public TlogProof {
    if (index < 0 || path.size() > MerkleProofs.LENGTH_MAX) {
      throw new IllegalArgumentException(
          "a proof needs an index that is not negative, and at most 63 hashes");
    }
    if (extra.isPresent() && !isValidExtraData(extra.get())) {
      throw new IllegalArgumentException("the extra data is not canonical Base64, or is too long");
    }
    path = List.copyOf(path);
  }

  /** Returns a proof without extra data. */
  public static TlogProof of(long index, List<Hash> path, Note note) {
    return new TlogProof(Optional.empty(), index, path, note);
  }

  /** Returns a copy of this proof with the given application data. */
  public TlogProof withExtra(byte[] opaque) {
    return new TlogProof(
        Optional.of(Base64.getEncoder().encodeToString(opaque)), index, path, note);
  }

  /** Parses a proof without verifying it. */
  public static Parsed<TlogProof> parse(byte[] bytes) {
    if (bytes.length > BYTES_MAX) {
      return malformedResult("the proof is longer than " + BYTES_MAX + " bytes");
    }
    List<String> head = new ArrayList<>();
    int at = 0;
    do {
      int end = at;
      while (end < bytes.length && bytes[end] != '\n') {
        end++;
      }
      if (end == bytes.length || head.size() == HEADER_LINES_MAX) {
        return malformedResult("there is no empty line before the checkpoint");
      }
      head.add(new String(bytes, at, end - at, StandardCharsets.ISO_8859_1));
      at = end + 1;
    } while (!head.getLast().isEmpty());
    byte[] rest = Arrays.copyOfRange(bytes, at, bytes.length);
    return parseHeader(head.subList(0, head.size() - 1))
        .then(read ->
            Note.parse(rest)
                .then(note ->
                    Parsed.good(new TlogProof(read.extra(), read.index(), read.path(), note))));
  }

  private record ProofHeader(Optional<String> extra, long index, List<Hash> path) {}

  private static Parsed<ProofHeader> parseHeader(List<String> lines) {
    if (lines.isEmpty() || !lines.getFirst().equals(FORMAT_IDENTIFIER_LINE)) {
      return Parsed.refused("proof.malformed", "the first line is not " + FORMAT_IDENTIFIER_LINE);
    }
    int at = 1;
    Optional<String> extra = Optional.empty();
    if (at < lines.size() && lines.get(at).startsWith(EXTRA_LINE_PREFIX)) {
      extra = Optional.of(lines.get(at++).substring(EXTRA_LINE_PREFIX.length()));
      if (!isValidExtraData(extra.get())) {
        return Parsed.refused(
            "proof.malformed", "the extra data is not canonical Base64, or is too long");
      }
    }
    if (at >= lines.size() || !lines.get(at).startsWith(INDEX_LINE_PREFIX)) {
      return Parsed.refused("proof.malformed", "there is no line with the index");
    }
    OptionalLong index = Strict.decimal(lines.get(at++).substring(INDEX_LINE_PREFIX.length()));
    if (index.isEmpty()) {
      return Parsed.refused("proof.malformed", "the index is not a plain decimal number");
    }
    List<Hash> path = new ArrayList<>();
    for (String line : lines.subList(at, lines.size())) {
      Optional<Hash> hash = Strict.hash(line);
      if (hash.isEmpty() || path.size() == MerkleProofs.LENGTH_MAX) {
        return Parsed.refused(
            "proof.malformed", "the path is not up to 63 lines, each the base64 of 32 bytes");
      }
      path.add(hash.get());
    }
    return Parsed.good(new ProofHeader(extra, index.getAsLong(), path));
  }

  /** Returns the contents of the proof's file. */
  public byte[] bytes() {
    StringBuilder head = new StringBuilder(FORMAT_IDENTIFIER_LINE).append('\n');
    extra.ifPresent(base64 -> head.append(EXTRA_LINE_PREFIX).append(base64).append('\n'));
    head.append(INDEX_LINE_PREFIX).append(index).append('\n');
    path.forEach(hash -> head.append(hash.base64()).append('\n'));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(head.append('\n').toString().getBytes(StandardCharsets.US_ASCII));
    out.writeBytes(note.bytes());
    return out.toByteArray();
  }

  /**
   * Verifies that a log of the policy contains {@code entry} at this index, under a checkpoint that
   * the policy's quorum has cosigned. The times of the cosignatures are returned, but not checked.
   */
  public Parsed<Policy.Approved> verify(byte[] entry, Policy policy) {
    return verify(Merkle.leaf(entry), policy);
  }

  /** Verifies an entry by its leaf hash, in the same way as {@link #verify(byte[], Policy)}. */
  public Parsed<Policy.Approved> verify(Hash leaf, Policy policy) {
    return policy
        .approve(note)
        .then(approved ->
            MerkleProofs.verifyInclusion(
                    leaf, index, approved.checkpoint().size(), path, approved.checkpoint().root())
                ? Parsed.good(approved)
                : Parsed.refused(
                    "proof.inclusion",
                    "the path does not lead from this entry to the checkpoint's root"));
  }

  private static boolean isValidExtraData(String base64) {
    return !base64.isEmpty() && base64.length() <= EXTRA_MAX && Strict.base64(base64).isPresent();
  }

  private static Parsed<TlogProof> malformedResult(String sentence) {
    return Parsed.refused("proof.malformed", sentence);
  }
}
