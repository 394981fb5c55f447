package hotline.cli.setup;

import hotline.line.disclosure.PartyFile;
import hotline.line.party.Genesis;
import hotline.node.config.NodeConfig;
import hotline.node.config.TrialMark;
import hotline.node.keys.KeyFiles;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.own.PrivateRecovery;
import hotline.node.own.PrivateStore;
import hotline.node.site.ListenAddress;
import hotline.node.store.DataLock;
import hotline.node.store.StoredFiles;
import hotline.node.tls.TlsIdentity;
import hotline.record.signature.PublicKey;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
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
import org.jspecify.annotations.Nullable;

/**
 * Manages the files that a party's data folder needs before its node can run: the keys, the other
 * parties' files and the genesis.
 */
public final class PartyFolder {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final List<String> WILDCARD_ADDRESSES = List.of("0.0.0.0", "::");

  private static final String OWN_PARTY_FILE_NAME = "own.party";

  private final NodeConfig config;
  private final PartyKeys keys;
  private final LineFolder lineFolder;

  private PartyFolder(NodeConfig config, PartyKeys keys, LineFolder lineFolder) {
    this.config = config;
    this.keys = keys;
    this.lineFolder = lineFolder;
  }

  /**
   * Opens the data folder that the settings name. If it is new, creates the party's keys, readable
   * only by their owner.
   *
   * @throws IOException if the party has a line but its keys are missing
   */
  public static PartyFolder open(NodeConfig config) throws IOException {
    Path data = config.data();
    Path secrets = data.resolve("keys");
    if (!StoredFiles.exists(secrets) && new LineFolder(data).readGenesis().isPresent()) {
      throw new IOException(
          secrets
              + " is missing, and the others know this party by the keys in it. Restore it from a"
              + " backup; without one, see “The whole folder is lost” in docs/operations/keys.md.");
    }
    PartyKeys keys = PartyKeys.openOrGenerate(secrets, RANDOM);
    var _ = TlsIdentity.loadOrCreateAuthority(data, config.party(), InstantSource.system(), RANDOM);
    return new PartyFolder(config, keys, new LineFolder(data));
  }

  /** Returns the path of the data folder. */
  public Path data() {
    return config.data();
  }

  /**
   * Returns the settings, completed with the addresses in the other parties' files. A node needs an
   * address for every party, because urgent messages are sent directly and the host must reach all
   * parties to confirm entries.
   */
  public NodeConfig settings() throws IOException {
    return withPeerAddresses(config);
  }

  /** Works like {@link #settings}, but does not open or create keys. */
  public static NodeConfig withPeerAddresses(NodeConfig config) throws IOException {
    LineFolder folder = new LineFolder(config.data());
    Map<String, List<URI>> peers = new TreeMap<>(config.peers());
    for (PartyFile file : folder.readPartyFiles().values()) {
      List<URI> usableAddresses = usableAddresses(file);
      if (!usableAddresses.isEmpty()) {
        peers.merge(file.party(), usableAddresses, PartyFolder::mergeAddresses);
      }
    }
    return config.withPeers(peers);
  }

  /**
   * Merges a party's configured addresses with those in its file. If the settings contain an
   * address that the file lacks, they replace the file's addresses. Otherwise the file's remaining
   * addresses are appended, because a host may have added machines.
   */
  private static List<URI> mergeAddresses(List<URI> configured, List<URI> inFile) {
    return inFile.containsAll(configured)
        ? Stream.concat(configured.stream(), inFile.stream()).distinct().toList()
        : configured;
  }

  /**
   * Returns the addresses in a party file that a node can use: TLS addresses, and plain-text
   * loopback addresses.
   */
  private static List<URI> usableAddresses(PartyFile file) {
    List<URI> usableAddresses = new ArrayList<>();
    for (String urlText : file.urls()) {
      try {
        URI address = new URI(urlText);
        String host = address.getHost();
        boolean secured = "https".equals(address.getScheme());
        if (host != null && address.getPort() > 0 && (secured || NodeConfig.isLoopback(host))) {
          usableAddresses.add(address);
        }
      } catch (URISyntaxException e) {
        // Skip a malformed address. If no usable address remains, the node reports that.
      }
    }
    return usableAddresses.stream().limit(NodeConfig.ADDRESSES_PER_PARTY_MAX).toList();
  }

  /**
   * Exports this party's file for the other parties.
   *
   * @param addresses the addresses of its node; if empty, the listen addresses in the settings are
   *     used, or none if their port is 0
   */
  public ExportedPartyFile export(List<String> addresses) throws IOException {
    return export(addresses, Optional.empty());
  }

  /**
   * Works like {@link #export(List)}, and includes the telephone number of the officer on watch.
   */
  public ExportedPartyFile export(List<String> addresses, Optional<String> telephone)
      throws IOException {
    PartyFile own =
        ownPartyFile(addresses.isEmpty() ? listenUrls() : addresses).withTelephone(telephone);
    return new ExportedPartyFile(
        LineFolder.exportPartyFile(own, keys, InstantSource.system(), RANDOM),
        PartySummary.of(own, true));
  }

  /** Saves the copy of this party's file that the other parties are given. */
  public void saveOwnFile(byte[] file) throws IOException {
    StoredFiles.replace(config.data(), OWN_PARTY_FILE_NAME, file);
  }

  /**
   * Returns the saved copy of this party's file, if it matches the current root key and TLS
   * authority. The private root key is not needed.
   */
  public Optional<byte[]> savedOwnFile() throws IOException {
    Path file = config.data().resolve(OWN_PARTY_FILE_NAME);
    if (!StoredFiles.exists(file)) {
      return Optional.empty();
    }
    byte[] bytes = Files.readAllBytes(file);
    return isOwn(LineFolder.parsePartyFile(file.toString(), bytes))
        ? Optional.of(bytes)
        : Optional.empty();
  }

  /** Returns whether the file has this party's name, root key and current TLS authority. */
  public boolean isOwn(PartyFile file) throws IOException {
    PartyFile own = ownPartyFile();
    return file.party().equals(own.party())
        && file.root().equals(own.root())
        && file.authority().equals(own.authority());
  }

  private List<String> listenUrls() {
    ListenAddress peerListen = config.tls().peers();
    if (peerListen == null) {
      return config.port() == 0
          ? List.of()
          : List.of(formatUrl("http", config.host(), config.port()));
    }
    List<String> hosts = config.tls().addresses();
    if (hosts.isEmpty() && !WILDCARD_ADDRESSES.contains(peerListen.host())) {
      hosts = List.of(peerListen.host());
    }
    return peerListen.port() == 0
        ? List.of()
        : hosts.stream().map(host -> formatUrl("https", host, peerListen.port())).toList();
  }

  private static String formatUrl(String scheme, String host, int port) {
    return scheme + "://" + (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
  }

  /**
   * Creates new keys for a party that has lost everything but its root key. Returns the node key,
   * which must be enrolled.
   */
  public static PublicKey renewKeys(NodeConfig config, Path root) throws IOException {
    Path keys = config.data().resolve("keys");
    PartyKeys renewed =
        PartyKeys.regenerateNonRootKeys(keys, KeyFiles.readRootKey(root).publicKey(), RANDOM);
    // The log of disclosures was lost with the folder.
    PrivateRecovery.markRestored(config.data().resolve(PrivateStore.FILE_NAME));
    return renewed.node().publicKey();
  }

  /**
   * Returns this node's next key, which must be enrolled, and creates it if necessary. The current
   * key remains in use.
   */
  public PublicKey nextKey() throws IOException {
    return keyFiles().prepareNextNodeKey(RANDOM);
  }

  /** Replaces the node's key with the next key. Fails while the node is running. */
  public PublicKey useNextKey() throws IOException {
    try (DataLock _ = DataLock.acquire(config.data())) {
      return keyFiles().activateNextNodeKey();
    }
  }

  /** Replaces the cosigner key. Fails while the node is running. */
  public PublicKey replaceCosigner() throws IOException {
    try (DataLock _ = DataLock.acquire(config.data())) {
      return keyFiles().replaceCosignerKey(new SecureRandom());
    }
  }

  /** Moves the root key from the data folder to another file. */
  public PublicKey moveRootKey(Path to) throws IOException {
    return keyFiles().moveRootKeyOffline(to);
  }

  private KeyFiles keyFiles() {
    return new KeyFiles(config.data().resolve("keys"));
  }

  /** Returns this party's own party file. */
  public PartyFile ownPartyFile() throws IOException {
    return ownPartyFile(listenUrls());
  }

  private PartyFile ownPartyFile(List<String> addresses) throws IOException {
    return LineFolder.buildOwnPartyFile(
        config,
        keys,
        addresses,
        Optional.of(
            TlsIdentity.loadOrCreateAuthority(
                config.data(), config.party(), InstantSource.system(), RANDOM)));
  }

  /** Adds another party's file. The caller is responsible for having its fingerprint compared. */
  public PartyFile addPartyFile(byte[] file) throws IOException {
    TrialMark.requireAbsent(data());
    return lineFolder.importPartyFile(file);
  }

  /** Returns this party, followed by the parties whose files have been added. */
  public List<PartySummary> knownParties() throws IOException {
    List<PartySummary> known = new ArrayList<>();
    known.add(PartySummary.of(ownPartyFile(), true));
    for (PartyFile file : lineFolder.readPartyFiles().values()) {
      known.add(PartySummary.of(file, false));
    }
    return known;
  }

  /** Returns the party files of all known parties, including this one. */
  public Map<String, PartyFile> partyFiles() throws IOException {
    Map<String, PartyFile> all = lineFolder.readPartyFiles();
    all.put(config.party(), ownPartyFile());
    return all;
  }

  /** Founds a line between all known parties. */
  public Genesis foundLine(String name) throws IOException {
    return lineFolder.createLine(name, ownPartyFile(), RANDOM);
  }

  /** Joins the line with this genesis. */
  public Genesis joinLine(byte[] genesis) throws IOException {
    return lineFolder.joinLine(genesis, ownPartyFile());
  }

  /** Joins the line with this genesis as a guest, that is, as an observer or a witness. */
  public Genesis joinAsGuest(byte[] genesis) throws IOException {
    return lineFolder.joinAsGuest(genesis, ownPartyFile());
  }

  /**
   * Returns the party files of the line's founders, or of all known parties if there is no line
   * yet.
   */
  public Map<String, PartyFile> founderPartyFiles() throws IOException {
    Map<String, PartyFile> all = partyFiles();
    Optional<Genesis> line = genesis();
    line.ifPresent(genesis -> all.keySet().retainAll(genesis.parties()));
    return all;
  }

  /** Returns the genesis of this folder's line, if it has one. */
  public Optional<Genesis> genesis() throws IOException {
    return lineFolder.readGenesis();
  }

  /** An exported party file, as bytes and as a summary. */
  @SuppressWarnings("ArrayRecordComponent") // The array is never compared, only written to a file.
  public record ExportedPartyFile(byte[] file, PartySummary known) {}

  /**
   * A summary of a party's file.
   *
   * @param fingerprint the fingerprint of its root key, to be compared by voice
   * @param secured whether its nodes can be reached over TLS, which requires that its file names a
   *     certificate authority
   */
  public record PartySummary(
      String party,
      boolean own,
      String fingerprint,
      List<String> posts,
      List<String> urls,
      boolean secured,
      @Nullable String telephone) {
    static PartySummary of(PartyFile file, boolean own) {
      return new PartySummary(
          file.party(),
          own,
          LineFolder.fingerprint(file.root()),
          file.posts(),
          file.urls(),
          file.authority().isPresent(),
          file.telephone().orElse(null));
    }
  }
}
