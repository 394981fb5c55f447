package hotline.node.tls;

import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One block of a PEM file (RFC 7468). Bouncy Castle's parser is not used, because every command
 * reads a certificate, and loading that library would delay {@code hotline stop}.
 *
 * @param label the type of the content, such as {@code CERTIFICATE}
 * @param body the text between the two boundary lines
 */
record PemBlock(String label, String body) {
  static final String CERTIFICATE = "CERTIFICATE";
  static final String PRIVATE_KEY = "PRIVATE KEY";

  private static final Pattern BEGIN_PATTERN = Pattern.compile("-----BEGIN ");
  private static final Pattern BLOCK_PATTERN =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);

  /** Creates the block for a DER encoding. */
  static PemBlock of(String label, byte[] der) {
    String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
    return new PemBlock(label, "\n" + lines + "\n");
  }

  /**
   * Returns the blocks in a text, and ignores anything between them.
   *
   * @throws IllegalArgumentException if a block has no end
   */
  static List<PemBlock> parseAll(String text) {
    List<PemBlock> blocks =
        BLOCK_PATTERN
            .matcher(text)
            .results()
            .map(each -> new PemBlock(each.group(1), each.group(2)))
            .toList();
    if (blocks.size() != BEGIN_PATTERN.matcher(text).results().count()) {
      throw new IllegalArgumentException("a PEM block has no end");
    }
    return blocks;
  }

  /**
   * Returns the block's DER encoding.
   *
   * @throws IllegalArgumentException if the body is not in Base64
   */
  byte[] decode() {
    return Base64.getMimeDecoder().decode(body);
  }

  /** Returns the block as it appears in a file. */
  String toText() {
    return "-----BEGIN " + label + "-----" + body + "-----END " + label + "-----\n";
  }

  /** Returns only the label, because the body may be a private key. */
  @Override
  public String toString() {
    return label;
  }
}
