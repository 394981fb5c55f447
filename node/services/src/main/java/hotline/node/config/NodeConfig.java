package hotline.node.config;

import static hotline.node.base.SettingChecks.require;

import hotline.api.alarm.WarningKind;
import hotline.api.view.UrgentProfile;
import hotline.flight.Tolerances;
import hotline.node.base.Warnings;
import hotline.node.peer.ExternalWitness;
import hotline.node.peer.PeerDirectory;
import hotline.node.site.ListenAddress;
import hotline.node.site.SiteConfig;
import hotline.node.tls.TlsSetup;
import hotline.oidc.SsoConfig;
import hotline.record.cbor.Names;
import hotline.record.statement.Mode;
import hotline.text.Sentence;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The validated settings of a node. They come from a TOML file ({@link NodeConfigFile}) or from
 * flags, and all except the party have defaults.
 *
 * @param data the data folder, which no other node may use
 * @param party the party that owns the node
 * @param node the node's name within its party, which appears in every statement
 * @param host the address to listen on; without TLS it must be a loopback address
 * @param port the port to listen on, or 0 to choose a free one
 * @param hostParty the party that hosts the sequencer, which may be this party
 * @param peers the addresses of the other parties' nodes, by party; a party with several machines
 *     has an address for each
 * @param posts the desks at which this party's officers take the watch
 * @param officer the name used in an acknowledgement when nobody has the watch
 * @param mode live, exercise or test
 * @param disclosure the party's default for new flights
 * @param tolerances the tolerances of a new route that does not state its own
 * @param tls the TLS settings
 * @param witnesses the third-party witnesses that the host asks to cosign
 * @param traffic the settings for live traffic
 * @param terrain the settings for heights above sea level and above the ground
 * @param connectors the settings of the connectors to the party's other systems
 * @param site the settings for a reverse proxy and for the organisation's certificate
 * @param sso the settings of single sign-on, or null if users sign in only with local accounts
 * @param ssoError why the settings of single sign-on are invalid, in which case {@code sso} is null
 *     although single sign-on counts as configured
 * @param urgentParty the party that has only the urgent profile, or null if all run full nodes
 * @param trial the mark of the data folder, which is not a setting; null on a real line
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
    Disclosure disclosure,
    Tolerances tolerances,
    TlsConfig tls,
    List<ExternalWitness> witnesses,
    TrafficConfig traffic,
    TerrainConfig terrain,
    ConnectorsConfig connectors,
    SiteConfig site,
    @Nullable SsoConfig sso,
    @Nullable String ssoError,
    @Nullable String urgentParty,
    @Nullable TrialMark trial)
    implements TlsSetup, PeerDirectory {
  /**
   * The maximum number of addresses for one party. A party that hosts the line on several machines
   * has one address for each machine.
   */
  public static final int ADDRESSES_PER_PARTY_MAX = 8;

  private static final String HTTPS_SCHEME = "https";
  private static final int OFFICER_NAME_LENGTH_MAX = 40;
  private static final int POST_COUNT_MAX = 16;
  private static final int PEER_COUNT_MAX = 15;
  private static final int WITNESS_COUNT_MAX = 16;

  public NodeConfig {
    requireValidName("party", party);
    requireValidName("node", node);
    requireValidName("host party", hostParty);
    require(!node.equals("root"), "node: “root” is reserved for the root key; choose another name");
    require(port >= 0 && port <= 65_535, "listen: no such port: " + port);
    require(
        !posts.isEmpty() && posts.size() <= POST_COUNT_MAX,
        "posts: the number of posts must be from 1 to " + POST_COUNT_MAX);
    posts.forEach(post -> requireValidName("posts", post));
    require(peers.size() <= PEER_COUNT_MAX, "peers: at most " + PEER_COUNT_MAX);
    peers.forEach(NodeConfig::checkPeer);
    require(!peers.containsKey(party), "peers: leave out this party's own node");
    require(
        hostParty.equals(party) || peers.containsKey(hostParty),
        "follow: give the address of the node of the host " + hostParty + " (--follow URL)");
    require(
        !officer.isBlank() && officer.length() <= OFFICER_NAME_LENGTH_MAX,
        "officer: must be a label of 1 to " + OFFICER_NAME_LENGTH_MAX + " characters");
    ListenAddress peerAddress = tls.peers();
    require(
        peerAddress == null || peerAddress.port() == 0 || peerAddress.port() != port,
        "peer-listen: must use a different port from listen, which serves the pages");
    require(
        site.publicUrl() == null || peerAddress != null,
        "public-url: also set peer-listen, because the pages' port would otherwise serve the"
            + " record to every user of the proxy without authentication");
    require(site.certificate() == null || tls.pages(), "certificate: also set tls = true");
    require(witnesses.size() <= WITNESS_COUNT_MAX, "witnesses: at most " + WITNESS_COUNT_MAX);
    require(
        witnesses.stream().map(each -> each.key().name()).distinct().count() == witnesses.size(),
        "witnesses: two witnesses have the same name");
    witnesses = List.copyOf(witnesses);
    require(
        tls.machines() == null || hostParty.equals(party),
        "machine-listen: only the hosting party can have several machines");
    if (urgentParty != null) {
      requireValidName("profiles", urgentParty);
      require(!urgentParty.equals(party), "profiles: name the other party, not your own");
      require(
          hostParty.equals(party),
          "profiles: only the host can have a line with a party of the urgent profile");
    }
    if (trial != null) {
      trial.validate(peers.keySet(), traffic);
    }
    posts = List.copyOf(posts);
    peers = distinctAddresses(peers);
  }

  /** Creates the settings of a node without terrain, connectors, a proxy or single sign-on. */
  public NodeConfig(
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
      List<ExternalWitness> witnesses,
      TrafficConfig traffic) {
    this(
        data,
        party,
        node,
        host,
        port,
        hostParty,
        peers,
        posts,
        officer,
        mode,
        Disclosure.EXACT,
        Tolerances.DEFAULT,
        tls,
        witnesses,
        traffic,
        TerrainConfig.DEFAULT,
        ConnectorsConfig.NONE,
        SiteConfig.DIRECT,
        null,
        null,
        null,
        null);
  }

  private static Map<String, List<URI>> distinctAddresses(Map<String, List<URI>> peers) {
    Map<String, List<URI>> result = new LinkedHashMap<>();
    peers.forEach((name, addresses) -> result.put(name, addresses.stream().distinct().toList()));
    return Map.copyOf(result);
  }

  /** Returns a copy with the given addresses of the other parties. */
  public NodeConfig withPeers(Map<String, List<URI>> addresses) {
    return copyWith(addresses, traffic);
  }

  /** Returns a copy with the given traffic settings. */
  public NodeConfig withTraffic(TrafficConfig newTraffic) {
    return copyWith(peers, newTraffic);
  }

  private NodeConfig copyWith(Map<String, List<URI>> newPeers, TrafficConfig newTraffic) {
    return new NodeConfig(
        data,
        party,
        node,
        host,
        port,
        hostParty,
        newPeers,
        posts,
        officer,
        mode,
        disclosure,
        tolerances,
        tls,
        witnesses,
        newTraffic,
        terrain,
        connectors,
        site,
        sso,
        ssoError,
        urgentParty,
        trial);
  }

  /**
   * Returns whether {@code newConfig} differs in a setting with which the record was opened. The
   * others are those of live traffic, the connectors and single sign-on.
   */
  public boolean requiresReopening(NodeConfig newConfig) {
    return !newConfig.equals(
        new NodeConfig(
            data,
            party,
            node,
            host,
            port,
            hostParty,
            peers,
            posts,
            officer,
            mode,
            disclosure,
            tolerances,
            tls,
            witnesses,
            newConfig.traffic,
            terrain,
            newConfig.connectors,
            site,
            newConfig.sso,
            newConfig.ssoError,
            urgentParty,
            trial));
  }

  /**
   * Returns the keys of the settings that have a different value in {@code newConfig} and that take
   * effect only after a restart.
   */
  public List<String> changesRequiringRestart(NodeConfig newConfig) {
    Map<String, Boolean> unchangedByKey = new LinkedHashMap<>();
    unchangedByKey.put("party", party.equals(newConfig.party));
    unchangedByKey.put("node", node.equals(newConfig.node));
    unchangedByKey.put("listen", host.equals(newConfig.host) && port == newConfig.port);
    unchangedByKey.put("tls", tls.pages() == newConfig.tls.pages());
    unchangedByKey.put("peer-listen", Objects.equals(tls.peers(), newConfig.tls.peers()));
    unchangedByKey.put("addresses", tls.addresses().equals(newConfig.tls.addresses()));
    SiteConfig newSite = newConfig.site;
    unchangedByKey.put("public-url", Objects.equals(site.publicUrl(), newSite.publicUrl()));
    unchangedByKey.put("trusted-proxies", site.trustedProxies().equals(newSite.trustedProxies()));
    unchangedByKey.put(
        "certificate, certificate-key", Objects.equals(site.certificate(), newSite.certificate()));
    unchangedByKey.put("host", hostParty.equals(newConfig.hostParty));
    unchangedByKey.put(
        "machine-listen, machine-joins", Objects.equals(tls.machines(), newConfig.tls.machines()));
    unchangedByKey.put("mode", mode == newConfig.mode);
    // A node that started without TLS cannot call an https address, so adding such a peer requires
    // a restart.
    unchangedByKey.put("peers", usesTls() || !newConfig.usesTls() || !tls.equals(newConfig.tls));
    return unchangedByKey.keySet().stream()
        .filter(settingKey -> Boolean.FALSE.equals(unchangedByKey.get(settingKey)))
        .toList();
  }

  private static void checkPeer(String party, List<URI> addresses) {
    requireValidName("peers", party);
    require(
        !addresses.isEmpty() && addresses.size() <= ADDRESSES_PER_PARTY_MAX,
        "peers: " + party + ": give 1 to " + ADDRESSES_PER_PARTY_MAX + " addresses");
    addresses.forEach(uri -> checkPeerAddress(party, uri));
  }

  private static void checkPeerAddress(String party, URI uri) {
    require(
        ("http".equals(uri.getScheme()) || HTTPS_SCHEME.equals(uri.getScheme()))
            && uri.getHost() != null
            && uri.getPort() > 0,
        "peers: "
            + party
            + ": not an address like https://192.0.2.7:8402, or http://127.0.0.1:8402 on one"
            + " machine: "
            + uri);
  }

  /**
   * Returns the origin at which users reach the pages, such as {@code https://hotline.example}, if
   * the setting {@code public-url} gives one. It has no final slash.
   */
  @Override
  public Optional<URI> publicUrl() {
    return Optional.ofNullable(site.publicUrl());
  }

  @Override
  public List<String> listeningHosts() {
    ListenAddress forPeers = tls.peers();
    return forPeers == null ? List.of(host) : List.of(host, forPeers.host());
  }

  @Override
  public List<String> furtherHosts() {
    return tls.addresses();
  }

  @Override
  public boolean usesTls() {
    return tls.peers() != null
        || tls.machines() != null
        || peers.values().stream()
            .flatMap(List::stream)
            .anyMatch(each -> HTTPS_SCHEME.equals(each.getScheme()));
  }

  private static void requireValidName(String settingKey, String value) {
    require(
        Names.isName(value),
        settingKey
            + ": “"
            + value
            + "” is not a valid name: use a letter followed by up to 30 of a-z 0-9 -");
  }

  @Override
  public boolean runsFullNode(String name) {
    return isTrial() ? name.equals(party) : !name.equals(urgentParty);
  }

  /** Returns the errors in the settings of the feeds and of single sign-on. */
  public List<String> partErrors() {
    return Stream.concat(
            traffic.feeds().stream().flatMap(each -> Stream.ofNullable(each.error())),
            Stream.ofNullable(ssoError))
        .toList();
  }

  /** Returns whether the node runs alone, with a stand-in for the other party. */
  public boolean isTrial() {
    return trial != null;
  }

  /** Returns the other party's profile, if it has only the urgent one. */
  public Optional<UrgentProfile> urgentProfile() {
    return Optional.ofNullable(urgentParty).map(UrgentProfile::of);
  }

  /**
   * Throws an exception if a party has the urgent profile, but is not the line's only other party.
   */
  public void requireProfileFits(Collection<String> parties) throws IOException {
    if (urgentParty != null && !Set.of(party, urgentParty).equals(Set.copyOf(parties))) {
      throw new IOException(
          "profiles: the urgent profile is for a line of two parties, %s and %s, but this line has %s. Correct [profiles] in %s."
              .formatted(party, urgentParty, String.join(", ", parties), NodeConfigFile.FILE_NAME));
    }
  }

  /** Returns whether this node hosts the sequencer. */
  public boolean isHost() {
    return hostParty.equals(party);
  }

  /**
   * Raises a warning for each other party that has no configured address. Nothing is sent to such a
   * party, so no delivery failure would reveal the problem.
   */
  public void warnOfMissingAddresses(List<String> parties, Warnings warnings) {
    for (String otherParty : parties) {
      if (!isTrial()
          && parties.contains(party)
          && !otherParty.equals(party)
          && !peers.containsKey(otherParty)) {
        warnings.raise(
            WarningKind.NO_ADDRESS.about(otherParty),
            Sentence.of("warning.no-address", otherParty));
      }
    }
  }

  /**
   * Throws an exception if the node would listen on or connect to a non-loopback address without
   * TLS.
   */
  public void requireTlsUnlessLoopback() throws IOException {
    try {
      if (!tls.pages() && !InetAddress.getByName(host).isLoopbackAddress()) {
        throw new IOException(
            "refusing to listen on "
                + host
                + ": without TLS only this machine may connect; use 127.0.0.1, or --tls and"
                + " --peer-listen");
      }
    } catch (UnknownHostException e) {
      throw new IOException("cannot listen on " + host + ": no such host", e);
    }
    Map<String, List<URI>> targets = new LinkedHashMap<>(peers);
    witnesses.forEach(each -> targets.put(each.key().name(), List.of(each.prefix())));
    for (Map.Entry<String, List<URI>> peer : targets.entrySet()) {
      for (URI address : peer.getValue()) {
        if (!HTTPS_SCHEME.equals(address.getScheme()) && !isLoopback(address.getHost())) {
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

  /** Returns whether a host name or IP address resolves to a loopback address. */
  public static boolean isLoopback(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      return false;
    }
  }
}
