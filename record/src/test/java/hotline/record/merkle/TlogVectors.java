package hotline.record.merkle;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Test vectors for the log formats, computed by public Go modules. */
public final class TlogVectors {
  /** The parsed content of {@code tlog-vectors.json}. */
  public static final JsonNode ALL = read();

  private TlogVectors() {}

  /** Returns the entry that every log in the vectors has at the given index. */
  public static byte[] entry(long index) {
    return ("hotline test entry " + index).getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the first {@code count} entries. */
  public static List<byte[]> entries(int count) {
    return IntStream.range(0, count).mapToObj(TlogVectors::entry).toList();
  }

  /** Returns the tree over the first {@code count} entries. */
  public static MemoryTree tree(int count) {
    MemoryTree tree = new MemoryTree();
    IntStream.range(0, count).forEach(i -> tree.append(Merkle.leaf(entry(i))));
    return tree;
  }

  /** Returns the elements of the named array in the vectors. */
  public static List<JsonNode> list(String name) {
    return ALL.get(name).valueStream().toList();
  }

  /** Decodes a Base64 hash. */
  public static Hash hash(JsonNode base64) {
    return Hash.of(base64(base64));
  }

  /** Decodes an array of Base64 hashes. */
  public static List<Hash> hashes(JsonNode array) {
    return array.valueStream().map(TlogVectors::hash).toList();
  }

  public static byte[] base64(JsonNode text) {
    return Base64.getDecoder().decode(text.asString());
  }

  public static byte[] hex(JsonNode text) {
    return HexFormat.of().parseHex(text.asString());
  }

  /** Returns the seed of the named key. */
  public static byte[] seed(String key) {
    return hex(ALL.get("keys").get(key).get("seed_hex"));
  }

  /** Returns the verifier key (vkey) of the named key. */
  public static String vkey(String key) {
    return ALL.get("keys").get(key).get("vkey").asString();
  }

  private static JsonNode read() {
    try (InputStream in = TlogVectors.class.getResourceAsStream("tlog-vectors.json")) {
      return JsonMapper.shared().readTree(Objects.requireNonNull(in));
    } catch (IOException missing) {
      throw new UncheckedIOException(missing);
    }
  }
}
