package hotline.node.account;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.auth.TokenScope;
import hotline.node.keys.OwnerOnlyJsonFile;
import hotline.node.store.FileCache;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the hashes of a node's named API tokens beside its accounts. Every lookup checks whether
 * the file has changed, so a token that another process revokes is refused on its next use.
 *
 * <p>This class is thread-safe.
 */
public final class ScopedTokens {
  /** The name under which the audit log shows the use of {@code api.token}. */
  public static final String MACHINE_TOKEN_NAME = "machine";

  private static final int TOKEN_COUNT_MAX = 200;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final Path folder;

  private final OwnerOnlyJsonFile<TokenFileContent> file;
  private final FileCache<List<ScopedToken>> cache;

  private record TokenFileContent(List<ScopedToken> tokens) {
    TokenFileContent {
      tokens = List.copyOf(tokens);
    }
  }

  /**
   * A newly created token with its secret. The secret is not stored, so it must be shown to the
   * user immediately.
   */
  public record Created(ScopedToken token, String secret) {
    @Override
    public String toString() {
      return token.name();
    }
  }

  private ScopedTokens(Path folder) {
    this.folder = folder;
    Path path = folder.resolve("tokens.json");
    this.file =
        new OwnerOnlyJsonFile<>(
            path, TokenFileContent.class, "Delete it, and create the tokens again.");
    this.cache = new FileCache<>(path, this::readFile);
  }

  /** Returns the token store of a data folder. The folder need not contain any tokens. */
  public static ScopedTokens inDataFolder(Path dataFolder) {
    return new ScopedTokens(Accounts.inDataFolder(dataFolder).folder());
  }

  /** Returns all tokens, including expired ones, sorted by name. */
  public List<ScopedToken> listAll() throws IOException {
    return cache.get();
  }

  private List<ScopedToken> readFile() throws IOException {
    return file.read().map(TokenFileContent::tokens).orElse(List.of());
  }

  /** Returns the token with the given id, even if it has expired. */
  public Optional<ScopedToken> findById(String id) throws IOException {
    return listAll().stream().filter(each -> each.id().equals(id)).findFirst();
  }

  /** Returns the stored token that a client has presented, even if it has expired. */
  public Optional<ScopedToken> findIncludingExpired(String secret) throws IOException {
    Optional<String> id = ScopedToken.idOf(secret);
    if (id.isEmpty()) {
      return Optional.empty();
    }
    byte[] hash = ScopedToken.hashOf(secret).getBytes(StandardCharsets.US_ASCII);
    return findById(id.get())
        .filter(
            token -> MessageDigest.isEqual(hash, token.hash().getBytes(StandardCharsets.US_ASCII)));
  }

  /**
   * Creates a token. It is durable when this method returns.
   *
   * @param expires the end of the token's validity, or null for none
   * @throws RefusedException if the name is invalid or taken, no scope is given, the expiry is not
   *     in the future, or the node has too many tokens
   */
  public Created create(
      String name, Collection<TokenScope> scopes, @Nullable Instant expires, Instant now)
      throws IOException {
    require(Account.isValidSignInName(name), Sentence.of("admin.name-invalid"));
    require(!scopes.isEmpty(), Sentence.of("admin.token.no-scope"));
    require(expires == null || expires.isAfter(now), Sentence.of("admin.token.expiry-invalid"));
    String id = HexFormat.of().formatHex(randomBytes(8));
    String secret =
        ScopedToken.PREFIX
            + id
            + "_"
            + Base64.getUrlEncoder().withoutPadding().encodeToString(randomBytes(32));
    ScopedToken token =
        new ScopedToken(
            name,
            id,
            ScopedToken.hashOf(secret),
            List.copyOf(scopes),
            now.truncatedTo(ChronoUnit.SECONDS),
            expires);
    AccountFolderLock.runLocked(
        folder,
        () -> {
          List<ScopedToken> existing = readFile();
          require(
              !name.equals(MACHINE_TOKEN_NAME)
                  && existing.stream().noneMatch(each -> each.name().equals(name)),
              Sentence.of("admin.token.name-taken", name));
          require(
              existing.size() < TOKEN_COUNT_MAX,
              Sentence.of("admin.token.too-many", TOKEN_COUNT_MAX));
          writeFile(Stream.concat(existing.stream(), Stream.of(token)));
        });
    return new Created(token, secret);
  }

  /**
   * Deletes a token.
   *
   * @throws RefusedException if there is no token with this name
   */
  public void revoke(String name) throws IOException {
    AccountFolderLock.runLocked(
        folder,
        () -> {
          List<ScopedToken> existing = readFile();
          require(
              existing.stream().anyMatch(each -> each.name().equals(name)),
              Sentence.of("admin.token.unknown", name));
          writeFile(existing.stream().filter(each -> !each.name().equals(name)));
        });
  }

  private void writeFile(Stream<ScopedToken> tokens) throws IOException {
    file.write(
        new TokenFileContent(tokens.sorted(Comparator.comparing(ScopedToken::name)).toList()));
    cache.invalidate();
  }

  private static byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  private static void require(boolean condition, Sentence reason) {
    if (!condition) {
      throw new RefusedException(RefusalCodes.TOKEN, reason);
    }
  }
}
