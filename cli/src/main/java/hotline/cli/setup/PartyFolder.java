package hotline.cli.setup;

import hotline.line.base.RulesVersion;
import hotline.line.disclosure.PartyFile;
import hotline.line.party.Genesis;
import hotline.node.config.ListenAddress;
import hotline.node.config.NodeConfig;
import hotline.node.keys.KeyFiles;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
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

/** A party's data folder before its node runs: keys, the others' party files, the line. */
public final class PartyFolder {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final List<String> EVERYWHERE = List.of("0.0.0.0", "::");

  private static final String OWN_FILE = "own.party";

  private final NodeConfig config;
  private final PartyKeys keys;
  private final LineFolder folder;

  private PartyFolder(NodeConfig config, PartyKeys keys, LineFolder folder) {
    this.config = config;
    this.keys = keys;
    this.folder = folder;
  }

  /**
   * Opens the folder of these settings; makes the party's keys, for their owner alone, if new.
   *
   * @throws IOException if the keys of a party that has a line are missing
   */
  public static PartyFolder open(NodeConfig config) throws IOException {
    Path data = config.data();
    Path secrets = data.resolve("keys");
    if (!StoredFiles.exists(secrets) && new LineFolder(data).genesis().isPresent()) {
      throw new IOException(
          secrets
              + " is missing, and the others know this party by the keys in it. Restore it from a"
              + " backup; without one, see “The whole folder is lost” in docs/keys.md.");
    }
    PartyKeys keys = PartyKeys.open(secrets, RANDOM);
    var _ = TlsIdentity.authority(data, config.party(), InstantSource.system(), RANDOM);
    return new PartyFolder(config, keys, new LineFolder(data));
  }

  /** Where it lies. */
  public Path data() {
    return config.data();
  }

  /**
   * The settings with an address for every party whose file named one, where the settings name
   * none: urgent messages go straight to each, and the host has to reach all to confirm anything.
   */
  public NodeConfig settings() throws IOException {
    return withPeerAddresses(config);
  }

  /** As {@link #settings}, without opening or making keys. */
  public static NodeConfig withPeerAddresses(NodeConfig config) throws IOException {
    LineFolder folder = new LineFolder(config.data());
    Map<String, List<URI>> peers = new TreeMap<>(config.peers());
    for (PartyFile file : folder.parties().values()) {
      List<URI> callable = callable(file);
      if (!callable.isEmpty()) {
        peers.merge(file.party(), callable, PartyFolder::settingsFirst);
      }
    }
    return config.withPeers(peers);
  }

  /**
   * Settings that name an address of their own replace the party file's. Else the file's other
   * addresses follow them: a host may have added machines since.
   */
  private static List<URI> settingsFirst(List<URI> set, List<URI> inFile) {
    return inFile.containsAll(set)
        ? Stream.concat(set.stream(), inFile.stream()).distinct().toList()
        : set;
  }

  /** The addresses that a node can call: over TLS, or in clear on this machine. */
  private static List<URI> callable(PartyFile file) {
    List<URI> callable = new ArrayList<>();
    for (String url : file.urls()) {
      try {
        URI address = new URI(url);
        String host = address.getHost();
        boolean secured = "https".equals(address.getScheme());
        if (host != null && address.getPort() > 0 && (secured || NodeConfig.isLoopback(host))) {
          callable.add(address);
        }
      } catch (URISyntaxException notOne) {
        // The next may be one; without any the node says that it has none.
      }
    }
    return callable.stream().limit(NodeConfig.ADDRESSES_MAX).toList();
  }

  /**
   * This party's own file, for the others.
   *
   * @param addresses where its node is reached; if there are none, where the settings let it
   *     listen, unless its port is left open: then the others learn no address
   */
  public Exported export(List<String> addresses) throws IOException {
    return export(addresses, Optional.empty());
  }

  /** The same, with the number at which the officer on watch is called. */
  public Exported export(List<String> addresses, Optional<String> telephone) throws IOException {
    PartyFile own = own(addresses.isEmpty() ? listening() : addresses).withTelephone(telephone);
    return new Exported(
        LineFolder.export(own, keys, InstantSource.system(), RANDOM), Known.of(own, true));
  }

  /** Remembers the own party file that the others are given. */
  public void keepOwnFile(byte[] file) throws IOException {
    StoredFiles.replace(config.data(), OWN_FILE, file);
  }

  /** That file, if it is of the present root key and TLS authority. Needs no root key. */
  public Optional<byte[]> keptOwnFile() throws IOException {
    Path file = config.data().resolve(OWN_FILE);
    if (!StoredFiles.exists(file)) {
      return Optional.empty();
    }
    byte[] bytes = Files.readAllBytes(file);
    return isOwn(LineFolder.open(file.toString(), bytes)) ? Optional.of(bytes) : Optional.empty();
  }

  /** Whether this party has signed the file, and it names the present TLS authority. */
  public boolean isOwn(PartyFile file) throws IOException {
    PartyFile own = own();
    return file.party().equals(own.party())
        && file.root().equals(own.root())
        && file.authority().equals(own.authority());
  }

  private List<String> listening() {
    ListenAddress door = config.tls().peers();
    if (door == null) {
      return config.port() == 0 ? List.of() : List.of(url("http", config.host(), config.port()));
    }
    List<String> hosts = config.tls().addresses();
    if (hosts.isEmpty() && !EVERYWHERE.contains(door.host())) {
      hosts = List.of(door.host());
    }
    return door.port() == 0
        ? List.of()
        : hosts.stream().map(host -> url("https", host, door.port())).toList();
  }

  private static String url(String scheme, String host, int port) {
    return scheme + "://" + (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
  }

  /** New keys for a party that has lost all but its root key; the node's, to be enrolled. */
  public static PublicKey renew(NodeConfig config, Path root) throws IOException {
    Path keys = config.data().resolve("keys");
    return PartyKeys.renew(keys, KeyFiles.rootIn(root).publicKey(), RANDOM).node().publicKey();
  }

  /** A new key for this node, to be enrolled; beside the one that it signs with. */
  public PublicKey nextKey() throws IOException {
    return keyFiles().next(RANDOM);
  }

  /** Puts the new key in the place of the old; refused while the node runs. */
  public PublicKey useNextKey() throws IOException {
    try (DataLock _ = DataLock.take(config.data())) {
      return keyFiles().useNext();
    }
  }

  /** Replaces the cosigner key; refused while a node runs on this folder. */
  public PublicKey replaceCosigner() throws IOException {
    try (DataLock _ = DataLock.take(config.data())) {
      return keyFiles().replaceCosigner(new SecureRandom());
    }
  }

  /** Takes the root key away, into a file elsewhere. */
  public PublicKey takeRootAway(Path to) throws IOException {
    return keyFiles().takeRootAway(to);
  }

  private KeyFiles keyFiles() {
    return new KeyFiles(config.data().resolve("keys"));
  }

  /** This party's own party file. */
  public PartyFile own() throws IOException {
    return own(listening());
  }

  private PartyFile own(List<String> addresses) throws IOException {
    return LineFolder.own(
        config,
        keys,
        addresses,
        Optional.of(
            TlsIdentity.authority(config.data(), config.party(), InstantSource.system(), RANDOM)));
  }

  /** Takes in another party's file; its fingerprint is for two people to compare. */
  public PartyFile add(byte[] file) throws IOException {
    return folder.add(file);
  }

  /** This party's own fingerprint and those of the files taken in, by party. */
  public List<Known> known() throws IOException {
    List<Known> known = new ArrayList<>();
    known.add(Known.of(own(), true));
    for (PartyFile file : folder.parties().values()) {
      known.add(Known.of(file, false));
    }
    return known;
  }

  /** The party files of all parties, this one's among them. */
  public Map<String, PartyFile> parties() throws IOException {
    Map<String, PartyFile> all = folder.parties();
    all.put(config.party(), own());
    return all;
  }

  /** Founds a line of all parties known here, under these rules. */
  public Genesis found(String name, RulesVersion rules) throws IOException {
    return folder.found(name, rules, own(), RANDOM);
  }

  /** Joins the line with this genesis. */
  public Genesis join(byte[] genesis) throws IOException {
    return folder.join(genesis, own());
  }

  /** Joins the line with this genesis as a guest: an observer, or a witness. */
  public Genesis visit(byte[] genesis) throws IOException {
    return folder.visit(genesis, own());
  }

  /** The party files of the line's parties; of all that are known, before there is a line. */
  public Map<String, PartyFile> founders() throws IOException {
    Map<String, PartyFile> all = parties();
    Optional<Genesis> line = genesis();
    line.ifPresent(genesis -> all.keySet().retainAll(genesis.parties()));
    return all;
  }

  /** The line of this folder, if it has one. */
  public Optional<Genesis> genesis() throws IOException {
    return folder.genesis();
  }

  /** A party file, as bytes and as read. */
  @SuppressWarnings("ArrayRecordComponent") // made here, and only written to a file
  public record Exported(byte[] file, Known known) {}

  /**
   * A party as it is known here.
   *
   * @param fingerprint of its root key, to be compared by voice
   * @param secured whether its nodes can be called over TLS: its file names an authority
   */
  public record Known(
      String party,
      boolean own,
      String fingerprint,
      List<String> posts,
      List<String> urls,
      boolean secured,
      @Nullable String telephone) {
    static Known of(PartyFile file, boolean own) {
      return new Known(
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
