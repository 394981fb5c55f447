package hotline.node.keys;

import hotline.node.store.StoredFiles;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;

/**
 * The keys of one party's node, each with a single purpose. The root key signs terms and key
 * changes, and may be stored offline (see {@link KeyFiles}). The node key signs statements and
 * documents. The log and outcome keys sign checkpoints while this party is the host, and the
 * cosigner key cosigns them. The disclosure secret salts commitments. All are stored in owner-only
 * files in {@code DATA/keys}.
 *
 * @param disclosureSecret a secret of 32 bytes; a party that loses it can no longer disclose the
 *     volumes of its existing notices
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record PartyKeys(
    RootKey root,
    SigningKey node,
    SigningKey log,
    SigningKey outcome,
    SigningKey cosigner,
    byte[] disclosureSecret) {
  static final String KEY_FILE_TYPE_PREFIX = "hotline-ed25519-seed";
  private static final String ROOT_KEY_NAME = "root";
  private static final List<String> NON_ROOT_KEY_NAMES =
      List.of("node", "log", "outcome", "cosigner");
  private static final String DISCLOSURE_SECRET_FILE = "disclosure.secret";
  private static final String DISCLOSURE_SECRET_TYPE_PREFIX = "hotline-disclosure-secret";

  /** Reads the keys in {@code folder}, generating all of them if the folder does not exist. */
  public static PartyKeys openOrGenerate(Path folder, SecureRandom random) throws IOException {
    if (!StoredFiles.exists(folder)) {
      generateAllKeys(folder, random);
    }
    return new PartyKeys(
        loadRootKey(folder),
        readSigningKey(folder, "node"),
        readSigningKey(folder, "log"),
        readSigningKey(folder, "outcome"),
        readSigningKey(folder, "cosigner"),
        SecretFiles.readSecret(
            folder.resolve(DISCLOSURE_SECRET_FILE), DISCLOSURE_SECRET_TYPE_PREFIX));
  }

  /**
   * Generates all keys and creates the key folder in one atomic step. If a key is later missing
   * from the folder, it must therefore have been lost, and it is never silently replaced.
   */
  private static void generateAllKeys(Path folder, SecureRandom random) throws IOException {
    Path draft = generateNonRootKeysInTempFolder(folder, random);
    SecretFiles.generateSecret(draft.resolve(ROOT_KEY_NAME + ".key"), KEY_FILE_TYPE_PREFIX, random);
    SecretFiles.renameFolderAtomically(draft, folder);
  }

  /**
   * Generates the disclosure secret and all keys except the root key, in a temporary folder next to
   * {@code folder}. Returns the temporary folder.
   */
  private static Path generateNonRootKeysInTempFolder(Path folder, SecureRandom random)
      throws IOException {
    Path draft = folder.resolveSibling(folder.getFileName() + ".new");
    SecretFiles.createEmptyFolder(draft);
    for (String name : NON_ROOT_KEY_NAMES) {
      SecretFiles.generateSecret(draft.resolve(name + ".key"), KEY_FILE_TYPE_PREFIX, random);
    }
    SecretFiles.generateSecret(
        draft.resolve(DISCLOSURE_SECRET_FILE), DISCLOSURE_SECRET_TYPE_PREFIX, random);
    return draft;
  }

  /**
   * Generates new keys for a party that has lost all of its keys except the root key, which was
   * stored offline.
   *
   * @throws IOException if the key folder already exists, since its keys may still be valid
   */
  public static PartyKeys regenerateNonRootKeys(
      Path folder, PublicKey rootPublicKey, SecureRandom random) throws IOException {
    if (Files.exists(folder)) {
      throw new IOException(
          folder + " already exists. Restore its missing files, or use another data folder.");
    }
    Files.createDirectories(folder.toAbsolutePath().resolveSibling(""));
    Path draft = generateNonRootKeysInTempFolder(folder, random);
    SecretFiles.write(
        draft.resolve(KeyFiles.ROOT_PUBLIC_KEY_FILE), KeyFiles.formatPublicKeyLine(rootPublicKey));
    SecretFiles.renameFolderAtomically(draft, folder);
    return openOrGenerate(folder, random);
  }

  private static RootKey loadRootKey(Path folder) throws IOException {
    Path file = folder.resolve(ROOT_KEY_NAME + ".key");
    Path publicKeyFile = folder.resolve(KeyFiles.ROOT_PUBLIC_KEY_FILE);
    return new RootKey(
        file,
        StoredFiles.exists(publicKeyFile)
            ? KeyFiles.readPublicKey(publicKeyFile)
            : readSigningKey(folder, ROOT_KEY_NAME).publicKey());
  }

  static SigningKey readSigningKey(Path folder, String name) throws IOException {
    return SigningKey.fromSeed(
        SecretFiles.readSecret(folder.resolve(name + ".key"), KEY_FILE_TYPE_PREFIX));
  }
}
