package hotline.line.disclosure;

import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Key.addedKey;
import static hotline.record.cbor.Key.key;

import hotline.line.base.Codecs;
import hotline.line.party.PartyTerms;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.Codec;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.Names;
import hotline.record.cbor.RecordCodec;
import hotline.record.signature.PublicKey;
import hotline.record.signature.Signer;
import hotline.record.statement.LineId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A party's keys, posts, addresses and TLS authority, signed by its root key. Parties exchange this
 * file in person, and two people compare the root key by voice.
 *
 * @param nodes 1 to {@link #NODES_MAX} nodes, sorted by name
 * @param log the key that signs the record while this party is the host
 * @param outcome the key that signs the outcome log while this party is the host
 * @param cosigner the key that cosigns the logs of other hosts
 * @param posts 1 to {@link #POSTS_MAX} post names, sorted
 * @param urls up to {@link #URLS_MAX} addresses of the party's nodes
 * @param authority the issuer of its nodes' TLS certificates; empty if they have none
 * @param telephone the telephone number of its officer on watch
 */
public record PartyFile(
    String party,
    PublicKey root,
    List<Node> nodes,
    PublicKey log,
    PublicKey outcome,
    PublicKey cosigner,
    List<String> posts,
    List<String> urls,
    Optional<TlsAuthority> authority,
    Optional<String> telephone) {
  /** The maximum number of nodes of a party. */
  public static final int NODES_MAX = PartyTerms.NODES_MAX;

  /** The maximum number of posts of a party. */
  public static final int POSTS_MAX = PartyTerms.POSTS_MAX;

  /** The maximum number of node URLs in a party file. */
  public static final int URLS_MAX = 15;

  /** The node name that is reserved for statements and documents signed by the root key. */
  public static final String ROOT_NODE = PartyTerms.ROOT_NODE;

  private static final int URL_CHARACTERS_MAX = 200;

  /** Matches a plain HTTP or HTTPS URL, without credentials, query or fragment. */
  private static final Pattern URL_PATTERN =
      Pattern.compile("https?://[a-zA-Z0-9.\\-\\[\\]:]+(/[a-zA-Z0-9._~/\\-]*)?");

  private static final int TELEPHONE_CHARACTERS_MAX = 32;
  private static final Pattern TELEPHONE_PATTERN =
      Pattern.compile("\\+?[0-9(][0-9 ()./-]{0,29}[0-9]");

  private static final int TLS_AUTHORITY_CBOR_KEY = 9;

  private static final Codec<Node> NODE_CODEC =
      RecordCodec.of(
              key(0, "node", NAME, Node::name),
              key(1, "key", Codecs.PUBLIC_KEY, Node::key),
              Node::new)
          .inArray();
  private static final Codec<TlsAuthority> CERTIFICATE_CODEC =
      Codec.bytes(1, TlsAuthority.CERTIFICATE_BYTES_MAX)
          .as(TlsAuthority::of, TlsAuthority::derBytes);

  public static final RecordCodec<PartyFile> CODEC =
      RecordCodec.of(
          key(1, "party", NAME, PartyFile::party),
          key(2, "rootKey", Codecs.PUBLIC_KEY, PartyFile::root),
          key(3, "nodes", NODE_CODEC.list(1, NODES_MAX), PartyFile::nodes),
          key(4, "logKey", Codecs.PUBLIC_KEY, PartyFile::log),
          key(5, "outcomeKey", Codecs.PUBLIC_KEY, PartyFile::outcome),
          key(6, "cosignerKey", Codecs.PUBLIC_KEY, PartyFile::cosigner),
          key(7, "posts", NAME.list(1, POSTS_MAX), PartyFile::posts),
          key(8, "urls", Codec.text(URL_CHARACTERS_MAX).list(0, URLS_MAX), PartyFile::urls),
          key(
              TLS_AUTHORITY_CBOR_KEY,
              "authority",
              CERTIFICATE_CODEC.nullable(),
              PartyFile::authority),
          addedKey(10, "telephone", Codec.text(TELEPHONE_CHARACTERS_MAX), PartyFile::telephone),
          PartyFile::new);

  /** A node and the key it signs with. */
  public record Node(String name, PublicKey key) {}

  /**
   * Creates a party file without a TLS certificate authority. Without one, the party's nodes accept
   * connections only from the local machine.
   */
  public PartyFile(
      String party,
      PublicKey root,
      List<Node> nodes,
      PublicKey log,
      PublicKey outcome,
      PublicKey cosigner,
      List<String> posts,
      List<String> urls) {
    this(party, root, nodes, log, outcome, cosigner, posts, urls, Optional.empty());
  }

  /** Creates a party file without a telephone number. */
  public PartyFile(
      String party,
      PublicKey root,
      List<Node> nodes,
      PublicKey log,
      PublicKey outcome,
      PublicKey cosigner,
      List<String> posts,
      List<String> urls,
      Optional<TlsAuthority> authority) {
    this(party, root, nodes, log, outcome, cosigner, posts, urls, authority, Optional.empty());
  }

  /** Rejects invalid names, keys, URLs and telephone numbers. */
  public PartyFile {
    nodes = List.copyOf(nodes);
    posts = List.copyOf(posts);
    urls = List.copyOf(urls);
    require(Names.isName(party), "the party must have a valid name");
    require(
        !nodes.isEmpty() && nodes.size() <= NODES_MAX,
        "a party must have 1 to " + NODES_MAX + " nodes");
    require(
        !posts.isEmpty() && posts.size() <= POSTS_MAX,
        "a party must have 1 to " + POSTS_MAX + " posts");
    require(urls.size() <= URLS_MAX, "a party may have at most " + URLS_MAX + " addresses");
    requireSortedNames(nodes.stream().map(Node::name).toList());
    requireSortedNames(posts);
    require(
        nodes.stream().noneMatch(node -> node.name().equals(ROOT_NODE)),
        "no node may be called " + ROOT_NODE);
    require(
        urls.stream()
            .allMatch(
                url -> url.length() <= URL_CHARACTERS_MAX && URL_PATTERN.matcher(url).matches()),
        "give addresses as http://host:port or https://host:port, without user or query");
    require(
        telephone.stream().allMatch(TELEPHONE_PATTERN.asMatchPredicate()),
        "give the telephone number in digits, as in +41 22 555 0142");
    Set<PublicKey> keys = new HashSet<>(List.of(root));
    boolean allDistinct = keys.add(log) && keys.add(outcome) && keys.add(cosigner);
    for (Node node : nodes) {
      allDistinct &= keys.add(node.key());
    }
    require(allDistinct, "all keys of a party must be different");
  }

  /** Returns whether a party file can hold this telephone number. */
  public static boolean isValidTelephone(String number) {
    return number.length() <= TELEPHONE_CHARACTERS_MAX
        && TELEPHONE_PATTERN.matcher(number).matches();
  }

  /**
   * Returns a copy of this party file with the given telephone number. An empty argument removes
   * the number.
   */
  public PartyFile withTelephone(Optional<String> telephoneNumber) {
    return new PartyFile(
        party, root, nodes, log, outcome, cosigner, posts, urls, authority, telephoneNumber);
  }

  /** Signs the file with the party's root key. */
  public Document sign(Signer rootSigner, Nonce nonce, long timeUs) {
    require(rootSigner.publicKey().equals(root), "a party file must be signed by its own root key");
    return Document.sign(
        rootSigner,
        new Document.Header(
            allZeroLineId(), party, ROOT_NODE, party, DocumentType.PARTY_FILE, nonce, timeUs),
        toPayload());
  }

  /**
   * Parses an untrusted party file, and verifies that it is signed by the root key that it names.
   */
  public static Decoded<PartyFile> parseAndVerify(byte[] bytes) {
    return Document.parse(bytes)
        .then(document -> {
          Document.Header header = document.header();
          if (header.type() != DocumentType.PARTY_FILE) {
            return new Decoded.Fault<>("the document is not a party file");
          }
          return decode(document.payload())
              .then(file ->
                  header.line().equals(allZeroLineId())
                          && header.node().equals(ROOT_NODE)
                          && header.from().equals(file.party())
                          && header.to().equals(file.party())
                          && document.isSignedBy(file.root())
                      ? new Decoded.Value<>(file)
                      : new Decoded.Fault<>(
                          "the party file is not signed by the root key that it contains"));
        });
  }

  /** Encodes this party file as the payload of a document. */
  public CborMap toPayload() {
    return CODEC.encode(this);
  }

  /**
   * Decodes an untrusted payload. Unlike {@link #parseAndVerify}, this does not verify the
   * signature.
   */
  public static Decoded<PartyFile> decode(CborMap payload) {
    if (payload.get(TLS_AUTHORITY_CBOR_KEY).isEmpty()) {
      return new Decoded.Fault<>(
          "the party file was created by an older version and has no TLS authority; ask the party for a new one");
    }
    return CODEC.decode(payload);
  }

  private static LineId allZeroLineId() {
    return LineId.of(new byte[LineId.BYTES]);
  }

  private static void requireSortedNames(List<String> names) {
    for (int i = 0; i < names.size(); i++) {
      require(Names.isName(names.get(i)), "nodes and posts must have valid names");
      require(
          i == 0 || names.get(i - 1).compareTo(names.get(i)) < 0,
          "nodes and posts must be sorted by name, without duplicates");
    }
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }
}
