package hotline.node.config;

import static hotline.node.config.SettingValues.require;

import hotline.node.base.Warnings;
import hotline.record.cbor.Names;
import hotline.record.statement.Mode;
import hotline.text.Sentence;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The settings of a node. Written by hand in one TOML file ({@link NodeConfigFile}) or given as
 * flags; every one has a default but the party.
 *
 * @param data where everything durable lies; this node's alone
 * @param party whose node it is
 * @param node its name in the party; appears in every statement
 * @param host the address to listen on; only loopback without TLS
 * @param port 0 takes a free one
 * @param hostParty the party that hosts the sequencer; this one if it is its own name
 * @param peers where the other parties' nodes are, by party: at least one address of each, and all
 *     those of its machines
 * @param posts the desks of this party that people take the watch at
 * @param officer the name in an acceptance if nobody has the watch
 * @param mode live, exercise or test
 * @param tls the ports that use TLS
 * @param witnesses whom the host asks to cosign that are no nodes of Hotline
 * @param traffic its live traffic
 */
public record NodeConfig(
    Path data,
    String party,
    String node,
    String host,
    int port,
    String hostParty,
    Map<String, List<URI>> peers,
    List<String> posts,
    String officer,
    Mode mode,
    TlsConfig tls,
    List<OutsideWitness> witnesses,
    TrafficConfig traffic) {
  /** The most addresses of one party: those of its host's machines. */
  public static final int ADDRESSES_MAX = 8;

  private static final String SECURED = "https";
  private static final int OFFICER_MAX = 40;
  private static final int POSTS_MAX = 16;
  private static final int PEERS_MAX = 15;
  private static final int WITNESSES_MAX = 16;

  public NodeConfig {
    name("party", party);
    name("node", node);
    name("host party", hostParty);
    require(!node.equals("root"), "node: “root” is kept for the root key; choose another name");
    require(port >= 0 && port <= 65_535, "listen: no such port: " + port);
    require(!posts.isEmpty() && posts.size() <= POSTS_MAX, "posts: name 1 to " + POSTS_MAX);
    posts.forEach(post -> name("posts", post));
    require(peers.size() <= PEERS_MAX, "peers: at most " + PEERS_MAX);
    peers.forEach(NodeConfig::peer);
    require(!peers.containsKey(party), "peers: leave out this party's own node");
    require(
        hostParty.equals(party) || peers.containsKey(hostParty),
        "follow: say where the node of the host " + hostParty + " is reached (--follow URL)");
    require(
        !officer.isBlank() && officer.length() <= OFFICER_MAX,
        "officer: a label of 1 to " + OFFICER_MAX + " characters");
    ListenAddress door = tls.peers();
    require(
        door == null || door.port() == 0 || door.port() != port,
        "peer-listen: take another port than listen's; one is for peers, one for the page");
    require(witnesses.size() <= WITNESSES_MAX, "witnesses: at most " + WITNESSES_MAX);
    require(
        witnesses.stream().map(each -> each.key().name()).distinct().count() == witnesses.size(),
        "witnesses: two have one name");
    witnesses = List.copyOf(witnesses);
    require(
        tls.machines() == null || hostParty.equals(party),
        "machine-listen: only the party that hosts has several machines");
    posts = List.copyOf(posts);
    peers = each(peers);
  }

  private static Map<String, List<URI>> each(Map<String, List<URI>> peers) {
    Map<String, List<URI>> each = new LinkedHashMap<>();
    peers.forEach((name, addresses) -> each.put(name, addresses.stream().distinct().toList()));
    return Map.copyOf(each);
  }

  /** The same with these addresses of the other parties. */
  public NodeConfig withPeers(Map<String, List<URI>> addresses) {
    return new NodeConfig(
        data, party, node, host, port, hostParty, addresses, posts, officer, mode, tls, witnesses,
        traffic);
  }

  /** The same with other live traffic. */
  public NodeConfig withTraffic(TrafficConfig other) {
    return new NodeConfig(
        data, party, node, host, port, hostParty, peers, posts, officer, mode, tls, witnesses,
        other);
  }

  /** The keys of the settings that differ in {@code next}, and that only a restart changes. */
  public List<String> needsRestartFor(NodeConfig next) {
    Map<String, Boolean> same = new LinkedHashMap<>();
    same.put("party", party.equals(next.party));
    same.put("node", node.equals(next.node));
    same.put("listen", host.equals(next.host) && port == next.port);
    same.put("tls", tls.pages() == next.tls.pages());
    same.put("peer-listen", Objects.equals(tls.peers(), next.tls.peers()));
    same.put("addresses", tls.addresses().equals(next.tls.addresses()));
    same.put("host", hostParty.equals(next.hostParty));
    same.put("machine-listen, machine-joins", Objects.equals(tls.machines(), next.tls.machines()));
    same.put("mode", mode == next.mode);
    // A node that started without TLS cannot call an https address.
    same.put("peers", usesTls() || !next.usesTls() || !tls.equals(next.tls));
    return same.keySet().stream().filter(key -> Boolean.FALSE.equals(same.get(key))).toList();
  }

  private static void peer(String party, List<URI> addresses) {
    name("peers", party);
    require(
        !addresses.isEmpty() && addresses.size() <= ADDRESSES_MAX,
        "peers: " + party + ": give 1 to " + ADDRESSES_MAX + " addresses");
    addresses.forEach(address -> address(party, address));
  }

  private static void address(String party, URI address) {
    require(
        ("http".equals(address.getScheme()) || SECURED.equals(address.getScheme()))
            && address.getHost() != null
            && address.getPort() > 0,
        "peers: "
            + party
            + ": not an address like https://192.0.2.7:8402, or http://127.0.0.1:8402 on one"
            + " machine: "
            + address);
  }

  /** Whether anything of this node speaks TLS. */
  public boolean usesTls() {
    return tls.peers() != null
        || tls.machines() != null
        || peers.values().stream()
            .flatMap(List::stream)
            .anyMatch(each -> SECURED.equals(each.getScheme()));
  }

  private static void name(String what, String name) {
    require(
        Names.isName(name),
        what + ": “" + name + "” is no name: a letter, then up to 30 of a-z 0-9 -");
  }

  /** The other parties; and any other name with an address, which terms may make a witness. */
  public List<String> cosigners(List<String> parties) {
    return Stream.concat(parties.stream(), peers.keySet().stream().sorted())
        .filter(name -> !name.equals(party))
        .distinct()
        .toList();
  }

  /** Those of the parties that have an address here; this one has none. */
  public List<String> reachable(List<String> parties) {
    return parties.stream().filter(peers::containsKey).toList();
  }

  /** Whether this node hosts the sequencer. */
  public boolean isHost() {
    return hostParty.equals(party);
  }

  /** The code by which a party without an address is told of. */
  public static String noAddress(String party) {
    return "no-address-" + party;
  }

  /**
   * Says which of {@code parties} have no address here: nothing can be sent to them, and without
   * this word nothing would fail either.
   */
  public void sayWhoHasNoAddress(List<String> parties, Warnings warnings) {
    for (String other : parties) {
      if (parties.contains(party) && !other.equals(party) && !peers.containsKey(other)) {
        warnings.raise(noAddress(other), Sentence.of("warning.no-address", other));
      }
    }
  }

  /** Refuses to listen where other machines can reach the node in clear, and to call in clear. */
  public void refuseClearTextBeyondLoopback() throws IOException {
    try {
      if (!tls.pages() && !InetAddress.getByName(host).isLoopbackAddress()) {
        throw new IOException(
            "refusing to listen on "
                + host
                + ": without TLS only this machine may connect; use 127.0.0.1, or --tls and"
                + " --peer-listen");
      }
    } catch (UnknownHostException unknown) {
      throw new IOException("cannot listen on " + host + ": no such host", unknown);
    }
    Map<String, List<URI>> called = new LinkedHashMap<>(peers);
    witnesses.forEach(each -> called.put(each.key().name(), List.of(each.prefix())));
    for (Map.Entry<String, List<URI>> peer : called.entrySet()) {
      for (URI address : peer.getValue()) {
        if (!SECURED.equals(address.getScheme()) && !isLoopback(address.getHost())) {
          throw new IOException(
              "refusing to call "
                  + peer.getKey()
                  + " at "
                  + address
                  + ": without TLS only this machine may be called; give an https:// address");
        }
      }
    }
  }

  /** Whether a name or number is of this machine alone; one that cannot be found is not. */
  public static boolean isLoopback(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException unknown) {
      return false;
    }
  }
}
