package hotline.node.record.keys;

import hotline.node.keys.SecretFiles;
import hotline.record.merkle.Merkle;
import hotline.record.signature.KeyId;
import hotline.record.signature.PublicKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/*
 * The file has lines of space-separated words. The last holds the SHA-256 of all earlier ones.
 *   hotline-keys 1
 *   terms HASH            or: terms none
 *   counts PARTY NODE KEY
 *   revoked PARTY KEYID
 *   sha256 HASH
 */
/**
 * The valid and the revoked keys of every party, saved in a separate file. The urgent lane uses
 * them to verify who signed a STOP while the record is unavailable.
 *
 * @param terms the hash of the terms in force, or {@code none} before the first terms
 */
public record SavedKeys(String terms, Set<ValidKey> counting, Set<RevokedKey> revoked) {
  /** An instance without any keys. */
  public static final SavedKeys NONE = new SavedKeys("none", Set.of(), Set.of());

  private static final String FILE_HEADER = "hotline-keys 1";
  private static final int FILE_BYTES_MAX = 16 << 20;

  public SavedKeys {
    counting = Set.copyOf(counting);
    revoked = Set.copyOf(revoked);
  }

  /** A valid key of a node, or a party's root key. */
  public record ValidKey(String party, String node, PublicKey key) {
    private String toFileLine() {
      return "counts " + party + " " + node + " " + HexFormat.of().formatHex(key.encoded());
    }
  }

  /** A key that its party has revoked. */
  public record RevokedKey(String party, KeyId key) {
    private String toFileLine() {
      return "revoked " + party + " " + key;
    }
  }

  /** Returns the key with the given ID if it is valid for the node. */
  Optional<PublicKey> findValidKey(String party, String node, KeyId keyId) {
    return counting.stream()
        .filter(each -> each.party().equals(party) && each.node().equals(node))
        .map(ValidKey::key)
        .filter(each -> each.id().equals(keyId))
        .findFirst();
  }

  /** Returns the parties that own these keys, sorted, or an empty list before the first terms. */
  public List<String> parties() {
    return terms.equals(NONE.terms())
        ? List.of()
        : counting.stream().map(ValidKey::party).distinct().sorted().toList();
  }

  boolean hasNode(String party, String node) {
    return counting.stream()
        .anyMatch(each -> each.party().equals(party) && each.node().equals(node));
  }

  boolean isRevoked(String party, KeyId keyId) {
    return revoked.contains(new RevokedKey(party, keyId));
  }

  /**
   * Reads the saved keys.
   *
   * @return the keys, or {@link #NONE} if the file does not exist
   * @throws IOException if the file is damaged
   */
  public static SavedKeys read(Path file) throws IOException {
    if (!Files.exists(file)) {
      return NONE;
    }
    try {
      if (Files.size(file) <= FILE_BYTES_MAX) {
        return parse(Files.readString(file, StandardCharsets.US_ASCII));
      }
    } catch (IllegalArgumentException | IOException e) {
      throw new IOException(file + " is damaged. It will be rewritten once the record is open.", e);
    }
    throw new IOException(file + " is too long. It will be rewritten once the record is open.");
  }

  /** Writes the file atomically and durably. */
  public void write(Path file) throws IOException {
    SecretFiles.replace(file, toFileText());
  }

  private String toFileText() {
    String lines =
        Stream.concat(
                Stream.of(FILE_HEADER, "terms " + terms),
                Stream.concat(
                        counting.stream().map(ValidKey::toFileLine),
                        revoked.stream().map(RevokedKey::toFileLine))
                    .sorted())
            .collect(Collectors.joining("\n", "", "\n"));
    return lines + "sha256 " + sha256Hex(lines) + "\n";
  }

  private static String sha256Hex(String lines) {
    return Merkle.plain(lines.getBytes(StandardCharsets.US_ASCII)).hex();
  }

  private static SavedKeys parse(String text) {
    int end = text.lastIndexOf("sha256 ");
    if (end < 0
        || !text.substring(end).equals("sha256 " + sha256Hex(text.substring(0, end)) + "\n")) {
      throw new IllegalArgumentException("the checksum does not match");
    }
    List<String> lines = text.substring(0, end).lines().toList();
    if (lines.size() < 2 || !lines.getFirst().equals(FILE_HEADER)) {
      throw new IllegalArgumentException("the file was written by another version");
    }
    Set<ValidKey> validKeys = new HashSet<>();
    Set<RevokedKey> revoked = new HashSet<>();
    for (String line : lines.subList(2, lines.size())) {
      String[] fields = line.split(" ", -1);
      byte[] lastFieldBytes = HexFormat.of().parseHex(fields[fields.length - 1]);
      if (fields.length == 4 && fields[0].equals("counts")) {
        validKeys.add(
            new ValidKey(fields[1], fields[2], PublicKey.decode(lastFieldBytes).orElseThrow()));
      } else if (fields.length == 3 && fields[0].equals("revoked")) {
        revoked.add(new RevokedKey(fields[1], KeyId.of(lastFieldBytes).orElseThrow()));
      } else {
        throw new IllegalArgumentException("the file was written by another version");
      }
    }
    return new SavedKeys(lines.get(1).substring("terms ".length()), validKeys, revoked);
  }
}
