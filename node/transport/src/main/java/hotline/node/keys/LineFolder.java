package hotline.node.keys;

import hotline.line.base.RulesVersion;
import hotline.line.disclosure.Nonce;
import hotline.line.disclosure.PartyFile;
import hotline.line.disclosure.TlsAuthority;
import hotline.line.party.Genesis;
import hotline.line.party.PartyTerms;
import hotline.node.base.Micros;
import hotline.node.store.DataFormat;
import hotline.node.store.StoredFiles;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.Merkle;
import hotline.record.signature.PublicKey;
import hotline.record.tiles.TileSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Manages the files in a data folder that identify the line and its parties: the genesis and the
 * party files.
 */
public final class LineFolder {
  /** The name of the file that holds the line's genesis. */
  public static final String GENESIS_FILE = "genesis.cbor";

  /** The name of the folder that exists while a data folder is being switched to a new line. */
  public static final String SWITCH_FOLDER = "next-line";

  private static final String PARTIES_FOLDER = "parties";
  private static final String PARTY_FILE_SUFFIX = ".party";

  private final Path dataDirectory;

  /** Creates an instance for a data folder, which need not exist yet. */
  public LineFolder(Path dataDirectory) {
    this.dataDirectory = dataDirectory;
  }

  /**
   * Builds the party file that introduces this party and its public keys to the other parties. The
   * file names no TLS certificate authority.
   */
  public static PartyFile buildOwnPartyFile(
      NodeIdentity self, PartyKeys keys, List<String> addresses) {
    return buildOwnPartyFile(self, keys, addresses, Optional.empty());
  }

  /**
   * Builds the party file that introduces this party and its public keys to the other parties. The
   * file includes the TLS certificate authority of the party's nodes, if one is given.
   */
  public static PartyFile buildOwnPartyFile(
      NodeIdentity self, PartyKeys keys, List<String> addresses, Optional<TlsAuthority> authority) {
    return new PartyFile(
        self.party(),
        keys.root().publicKey(),
        List.of(new PartyFile.Node(self.node(), keys.node().publicKey())),
        keys.log().publicKey(),
        keys.outcome().publicKey(),
        keys.cosigner().publicKey(),
        self.posts().stream().sorted().distinct().toList(),
        addresses,
        authority);
  }

  /**
   * Builds and signs this party's party file without a TLS authority, for delivery to the other
   * parties in person.
   *
   * @throws IOException if the root key is not available
   */
  public static byte[] exportPartyFile(
      NodeIdentity self,
      PartyKeys keys,
      List<String> addresses,
      InstantSource clock,
      SecureRandom random)
      throws IOException {
    return exportPartyFile(buildOwnPartyFile(self, keys, addresses), keys, clock, random);
  }

  /**
   * Signs this party's party file, for delivery to the other parties in person.
   *
   * @throws IOException if the root key is not available
   */
  public static byte[] exportPartyFile(
      PartyFile ownPartyFile, PartyKeys keys, InstantSource clock, SecureRandom random)
      throws IOException {
    byte[] nonce = new byte[Nonce.LENGTH_BYTES];
    random.nextBytes(nonce);
    return ownPartyFile
        .sign(keys.root().readSigningKey(), Nonce.of(nonce), Micros.fromInstant(clock.instant()))
        .bytes();
  }

  /**
   * Returns the fingerprint of a root key, which is its SHA-256 hash in groups of four hexadecimal
   * digits. People read it aloud to each other to verify the key.
   */
  public static String fingerprint(PublicKey rootKey) {
    return fingerprint(rootKey.encoded());
  }

  /** Returns the SHA-256 hash of the bytes in groups of four digits. */
  public static String fingerprint(byte[] bytes) {
    return Merkle.plain(bytes).hex().replaceAll("(.{4})(?!$)", "$1 ");
  }

  /**
   * Imports the party file of another party. The caller must first have a person verify the file's
   * fingerprint.
   *
   * @throws IOException if the file is invalid, or a different root key is already known for the
   *     party
   */
  public PartyFile importPartyFile(byte[] fileBytes) throws IOException {
    PartyFile party = parsePartyFile("this file", fileBytes);
    PartyFile known = readPartyFiles().get(party.party());
    if (known != null && !known.root().equals(party.root())) {
      throw new IOException(
          "A different root key of "
              + party.party()
              + " is already known. If that key was wrong, remove "
              + dataDirectory.resolve(PARTIES_FOLDER).resolve(party.party() + PARTY_FILE_SUFFIX)
              + " first.");
    }
    Files.createDirectories(dataDirectory);
    StoredFiles.replace(
        dataDirectory.resolve(PARTIES_FOLDER), party.party() + PARTY_FILE_SUFFIX, fileBytes);
    return party;
  }

  /** Returns the imported party files, by party name. */
  public Map<String, PartyFile> readPartyFiles() throws IOException {
    Map<String, PartyFile> parties = new TreeMap<>();
    Path folder = dataDirectory.resolve(PARTIES_FOLDER);
    if (Files.isDirectory(folder)) {
      try (Stream<Path> files = Files.list(folder)) {
        for (Path file : files.filter(LineFolder::isPartyFile).toList()) {
          PartyFile party = parsePartyFile(file.toString(), Files.readAllBytes(file));
          parties.put(party.party(), party);
        }
      }
    }
    return parties;
  }

  private static boolean isPartyFile(Path file) {
    return file.toString().endsWith(PARTY_FILE_SUFFIX) && !file.endsWith(DataFormat.GUARD_FILE);
  }

  /** Returns the raw bytes of the imported party files. */
  public List<byte[]> readPartyFileBytes() throws IOException {
    List<byte[]> all = new ArrayList<>();
    for (String party : readPartyFiles().keySet()) {
      all.add(
          Files.readAllBytes(
              dataDirectory.resolve(PARTIES_FOLDER).resolve(party + PARTY_FILE_SUFFIX)));
    }
    return all;
  }

  /**
   * Returns a string that changes whenever a party file changes. It consists of the files' names,
   * modification times and sizes.
   */
  public String partyFilesChangeStamp() throws IOException {
    Path folder = dataDirectory.resolve(PARTIES_FOLDER);
    if (!Files.isDirectory(folder)) {
      return "none";
    }
    List<String> stamps = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(LineFolder::isPartyFile).sorted().toList()) {
        stamps.add(file + " " + Files.getLastModifiedTime(file) + " " + Files.size(file));
      }
    }
    return String.join("\n", stamps);
  }

  /**
   * Parses and verifies an untrusted party file. {@code sourceName} identifies it in error
   * messages.
   */
  public static PartyFile parsePartyFile(String sourceName, byte[] fileBytes) throws IOException {
    return switch (PartyFile.parseAndVerify(fileBytes)) {
      case Decoded.Value<PartyFile>(PartyFile party) -> party;
      case Decoded.Fault<PartyFile>(String sentence) ->
          throw new IOException(
              sourceName
                  + " is not a valid party file: "
                  + sentence
                  + ". Ask that party for a new copy.");
    };
  }

  /**
   * Converts a party file to the description of that party in the terms, which lists its keys,
   * nodes and posts.
   */
  public static PartyTerms toPartyTerms(PartyFile party) {
    return new PartyTerms(
        party.party(),
        party.root(),
        party.nodes().stream()
            .map(node -> new PartyTerms.NodeKey(node.name(), node.key()))
            .toList(),
        party.log(),
        party.outcome(),
        party.cosigner(),
        party.posts());
  }

  /**
   * Creates a new line between this party and all imported parties, under the newest version of the
   * rules, and stores its genesis.
   */
  public Genesis createLine(String lineName, PartyFile ownPartyFile, SecureRandom random)
      throws IOException {
    return createLine(lineName, RulesVersion.NEWEST, ownPartyFile, random);
  }

  /**
   * Founds a line between {@code ownPartyFile} and all imported parties, and stores its genesis.
   */
  public Genesis createLine(
      String lineName, RulesVersion rules, PartyFile ownPartyFile, SecureRandom random)
      throws IOException {
    Map<String, PartyFile> all = readPartyFiles();
    all.put(ownPartyFile.party(), ownPartyFile);
    if (all.size() < 2) {
      throw new IOException(
          "No other party is known yet. Import its party file first with: hotline party add FILE.");
    }
    byte[] nonce = new byte[Genesis.NONCE_BYTES];
    random.nextBytes(nonce);
    List<Genesis.Founder> founders = new ArrayList<>();
    all.forEach((party, partyFile) -> founders.add(new Genesis.Founder(party, partyFile.root())));
    Genesis genesis = new Genesis(rules, lineName, founders, nonce);
    joinLine(genesis.encoded().encode(), ownPartyFile);
    return genesis;
  }

  /**
   * Joins a line that another party founded.
   *
   * @throws IOException if the genesis is invalid, names root keys other than those exchanged in
   *     person, or this folder belongs to another line
   */
  public Genesis joinLine(byte[] genesisBytes, PartyFile ownPartyFile) throws IOException {
    return joinLine(genesisBytes, ownPartyFile, false);
  }

  /**
   * Joins a line whose genesis does not name this organisation as a party, for example as an
   * observer or a witness.
   *
   * @throws IOException for the same reasons as {@link #joinLine}, or if {@code ownPartyFile} is
   *     one of the founding parties
   */
  public Genesis joinAsGuest(byte[] genesisBytes, PartyFile ownPartyFile) throws IOException {
    return joinLine(genesisBytes, ownPartyFile, true);
  }

  private Genesis joinLine(byte[] genesisBytes, PartyFile ownPartyFile, boolean asGuest)
      throws IOException {
    Genesis genesis = decodeGenesis("this file", genesisBytes);
    // This call throws if this release does not support the line's rules. It is better to fail now
    // than when the node first starts.
    RulesVersion _ = genesis.rules();
    Map<String, PartyFile> all = readPartyFiles();
    all.put(ownPartyFile.party(), ownPartyFile);
    for (Genesis.Founder founder : genesis.founders()) {
      PartyFile party = all.get(founder.party());
      if (party == null || !party.root().equals(founder.rootKey())) {
        throw new IOException(
            "The root key of "
                + founder.party()
                + " in the genesis is not one that was exchanged in person. Add the party file of "
                + founder.party()
                + " and compare its fingerprint by voice first.");
      }
    }
    if (genesis.parties().contains(ownPartyFile.party()) == asGuest) {
      throw new IOException(
          asGuest
              ? ownPartyFile.party()
                  + " is a party to this line, not a guest. Join it without --guest."
              : "The line does not include "
                  + ownPartyFile.party()
                  + ". As an observer, a witness or a new party, join it with --guest.");
    }
    Optional<Genesis> existing = readGenesis();
    if (existing.isPresent() && !existing.get().equals(genesis)) {
      throw new IOException(
          dataDirectory
              + " belongs to the line “"
              + existing.get().name()
              + "”. Use another data folder.");
    }
    StoredFiles.replace(dataDirectory, GENESIS_FILE, genesisBytes);
    return genesis;
  }

  /**
   * Returns the genesis of this folder's line, if it has one.
   *
   * @throws IOException if the genesis is invalid, belongs to a different line from the stored
   *     record, or is missing although a record exists
   */
  public Optional<Genesis> readGenesis() throws IOException {
    if (Files.isDirectory(dataDirectory.resolve(SWITCH_FOLDER))) {
      throw new IOException(
          dataDirectory
              + " was interrupted while it switched to a new line. Nothing is lost: repeat hotline"
              + " line continue, or start the node.");
    }
    Path file = dataDirectory.resolve(GENESIS_FILE);
    Path checkpoint = dataDirectory.resolve("record").resolve(TileSource.CHECKPOINT);
    if (!StoredFiles.exists(file)) {
      if (StoredFiles.exists(checkpoint)) {
        throw new IOException(
            file
                + " is missing. Copy it from another party's data folder; it is identical for all"
                + " parties.");
      }
      return Optional.empty();
    }
    Genesis genesis = decodeGenesis(GENESIS_FILE, Files.readAllBytes(file));
    // A single flipped bit can turn the genesis into a valid genesis of a different line. Check
    // that the record's checkpoint names the same line.
    if (StoredFiles.exists(checkpoint)) {
      String origin = genesis.recordLogOrigin();
      byte[] start;
      try (InputStream in = Files.newInputStream(checkpoint)) {
        start = in.readNBytes(origin.length() + 1);
      }
      if (!new String(start, StandardCharsets.UTF_8).equals(origin + "\n")) {
        throw new IOException(
            GENESIS_FILE
                + " and record/checkpoint belong to different lines: one of them is damaged or"
                + " comes from another folder. Restore it from a backup, or copy "
                + GENESIS_FILE
                + " from another party.");
      }
    }
    return Optional.of(genesis);
  }

  private static Genesis decodeGenesis(String sourceName, byte[] bytes) throws IOException {
    return switch (Genesis.decode(bytes)) {
      case Decoded.Value<Genesis>(Genesis genesis) -> genesis;
      case Decoded.Fault<Genesis>(String sentence) ->
          throw new IOException(
              sourceName
                  + " is not a genesis: "
                  + sentence
                  + ". Copy it from another party; it is identical for all parties.");
    };
  }
}
