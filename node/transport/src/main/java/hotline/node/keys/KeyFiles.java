package hotline.node.keys;

import hotline.node.base.TextFiles;
import hotline.node.store.StoredFiles;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;

/** Moves the root key to offline storage, and replaces the node key and the cosigner key. */
public final class KeyFiles {
  /**
   * The name of the file that holds the public half of the root key after the private half has been
   * moved to offline storage.
   */
  static final String ROOT_PUBLIC_KEY_FILE = "root.pub";

  private static final String ROOT_KEY_FILE = "root.key";
  private static final String NODE_KEY_FILE = "node.key";
  private static final String COSIGNER_KEY_FILE = "cosigner.key";
  private static final String NEXT_NODE_KEY_FILE = "node.next.key";
  private static final String PUBLIC_KEY_LINE_PREFIX = "hotline-public-key ";

  private final Path keyFolder;

  /** Creates an instance for a party's existing key folder. */
  public KeyFiles(Path keyFolder) {
    this.keyFolder = keyFolder;
  }

  /** Returns whether the private root key is in the folder. */
  public boolean hasRootKey() throws IOException {
    return StoredFiles.exists(keyFolder.resolve(ROOT_KEY_FILE));
  }

  /**
   * Copies the root key to another location, verifies the copy, and only then deletes the original.
   *
   * @param destination the destination file, which must not exist
   * @throws IOException if the copy cannot be written, in which case the original is retained
   */
  public PublicKey moveRootKeyOffline(Path destination) throws IOException {
    SigningKey root =
        SigningKey.fromSeed(
            SecretFiles.readSecret(
                keyFolder.resolve(ROOT_KEY_FILE), PartyKeys.KEY_FILE_TYPE_PREFIX));
    byte[] line = Files.readAllBytes(keyFolder.resolve(ROOT_KEY_FILE));
    if (destination
        .toAbsolutePath()
        .normalize()
        .startsWith(keyFolder.toAbsolutePath().normalize())) {
      throw new IOException(
          destination
              + " is inside the key folder. Choose a file on a removable medium that you can store"
              + " in a safe.");
    }
    SecretFiles.writeToAnyMedium(destination, line);
    if (!Arrays.equals(Files.readAllBytes(destination), line)) {
      throw new IOException(
          destination + " does not contain what was written to it. Use another medium.");
    }
    SecretFiles.replace(
        keyFolder.resolve(ROOT_PUBLIC_KEY_FILE), formatPublicKeyLine(root.publicKey()));
    Files.delete(keyFolder.resolve(ROOT_KEY_FILE));
    return root.publicKey();
  }

  /**
   * Reads a root key from a file on any medium, without checking its permissions.
   *
   * @throws IOException if the file is missing or does not contain a key
   */
  public static SigningKey readRootKey(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw new IOException(
          "There is no file " + file + ". Insert the medium that holds the root key.");
    }
    return SigningKey.fromSeed(
        SecretFiles.readSecretWithoutPermissionCheck(file, PartyKeys.KEY_FILE_TYPE_PREFIX));
  }

  /**
   * Generates the key that will replace this node's signing key, unless it has already been
   * generated. The current key remains in use.
   *
   * @return the new public key, which must be enrolled on the line before use
   */
  public PublicKey prepareNextNodeKey(SecureRandom random) throws IOException {
    Path next = keyFolder.resolve(NEXT_NODE_KEY_FILE);
    if (!Files.exists(next)) {
      generateKeyFile(NEXT_NODE_KEY_FILE, random);
    }
    return publicKeyOf(next);
  }

  /** Replaces the cosigner key with a new one. The node must not be running. */
  public PublicKey replaceCosignerKey(SecureRandom random) throws IOException {
    generateKeyFile(COSIGNER_KEY_FILE, random);
    return publicKeyOf(keyFolder.resolve(COSIGNER_KEY_FILE));
  }

  private void generateKeyFile(String name, SecureRandom random) throws IOException {
    Path draft = keyFolder.resolve(name + ".new");
    Files.deleteIfExists(draft);
    SecretFiles.generateSecret(draft, PartyKeys.KEY_FILE_TYPE_PREFIX, random);
    Files.move(draft, keyFolder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    SecretFiles.syncDirectory(keyFolder);
  }

  private static PublicKey publicKeyOf(Path privateKeyFile) throws IOException {
    return SigningKey.fromSeed(
            SecretFiles.readSecret(privateKeyFile, PartyKeys.KEY_FILE_TYPE_PREFIX))
        .publicKey();
  }

  /**
   * Replaces this node's signing key with the one that {@link #prepareNextNodeKey} generated. The
   * old private key is deleted, because it is not needed to verify its signatures. The node must
   * not be running.
   *
   * @throws IOException if no replacement key has been generated
   */
  public PublicKey activateNextNodeKey() throws IOException {
    Path next = keyFolder.resolve(NEXT_NODE_KEY_FILE);
    if (!Files.exists(next)) {
      throw new IOException(
          "There is no new key in this data folder. Create one first with: hotline key new.");
    }
    PublicKey key = publicKeyOf(next);
    Files.move(next, keyFolder.resolve(NODE_KEY_FILE), StandardCopyOption.ATOMIC_MOVE);
    SecretFiles.syncDirectory(keyFolder);
    return key;
  }

  static String formatPublicKeyLine(PublicKey key) {
    return PUBLIC_KEY_LINE_PREFIX + HexFormat.of().formatHex(key.encoded()) + "\n";
  }

  static PublicKey readPublicKey(Path file) throws IOException {
    String line = TextFiles.readIgnoringEncodingErrors(file).strip();
    try {
      return PublicKey.decode(
              HexFormat.of().parseHex(line.substring(PUBLIC_KEY_LINE_PREFIX.length())))
          .orElseThrow(() ->
              new IOException(file + " does not contain a valid key. Restore it from a backup."));
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IOException(file + " does not contain a valid key. Restore it from a backup.", e);
    }
  }
}
