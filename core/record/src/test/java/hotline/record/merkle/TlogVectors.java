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
  public static final JsonNode VECTORS_JSON = loadVectors();

  private TlogVectors() {}

  /** Returns the entry that every log in the vectors has at the given index. */
  public static byte[] entryAt(long index) {
    return ("hotline test entry " + index).getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the first {@code count} entries. */
  public static List<byte[]> firstEntries(int count) {
    return IntStream.range(0, count).mapToObj(TlogVectors::entryAt).toList();
  }

  /** Returns the tree over the first {@code count} entries. */
  public static MemoryTree treeOfFirstEntries(int count) {
    MemoryTree tree = new MemoryTree();
    IntStream.range(0, count).forEach(i -> tree.append(Merkle.leaf(entryAt(i))));
    return tree;
  }

  /** Returns the elements of the named array in the vectors. */
  public static List<JsonNode> vectorsNamed(String name) {
    return VECTORS_JSON.get(name).valueStream().toList();
  }

  /** Decodes a Base64 hash. */
  public static Hash decodeHash(JsonNode base64) {
    return Hash.of(decodeBase64(base64));
  }

  /** Decodes an array of Base64 hashes. */
  public static List<Hash> decodeHashes(JsonNode array) {
    return array.valueStream().map(TlogVectors::decodeHash).toList();
  }

  public static byte[] decodeBase64(JsonNode text) {
    return Base64.getDecoder().decode(text.asString());
  }

  public static byte[] decodeHex(JsonNode text) {
    return HexFormat.of().parseHex(text.asString());
  }

  /** Returns the seed of the named key. */
  public static byte[] keySeed(String keyName) {
    return decodeHex(VECTORS_JSON.get("keys").get(keyName).get("seed_hex"));
  }

  /** Returns the verifier key (vkey) of the named key. */
  public static String verifierKeyText(String keyName) {
    return VECTORS_JSON.get("keys").get(keyName).get("vkey").asString();
  }

  private static JsonNode loadVectors() {
    try (InputStream in = TlogVectors.class.getResourceAsStream("tlog-vectors.json")) {
      return JsonMapper.shared().readTree(Objects.requireNonNull(in));
    } catch (IOException missing) {
      throw new UncheckedIOException(missing);
    }
  }
}
