package hotline.node.config;

import hotline.api.view.traffic.FeedKind;
import hotline.connectors.tak.TakSettings;
import hotline.node.base.SettingChecks;
import hotline.node.peer.ExternalWitness;
import hotline.node.site.ListenAddress;
import hotline.node.site.SiteConfig;
import hotline.node.site.TrustedProxies;
import hotline.oidc.SsoConfig;
import hotline.record.statement.Mode;
import hotline.safetynet.flight.MemberNames;
import hotline.traffic.track.SilenceLimits;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Declares every setting of a node in its unparsed form. The settings file, the flags and the
 * defaults are all derived from this record.
 */
record Settings(
    @Setting(help = "The party that owns this node.", example = "'north'", flag = "--party NAME")
        @Nullable String party,
    @Setting(
            help = "The name of this node within its party.",
            defaultValue = "'a'",
            flag = "--node-name NAME")
        String node,
    @Setting(
            help =
                "The address of the pages and the API. Port 0 picks a free port. Loopback only"
                    + " without TLS.",
            defaultValue = "'127.0.0.1:0'",
            flag = "--listen HOST:PORT")
        String listen,
    @Setting(
            help = "Use TLS for the pages and the API. Requires peer-listen.",
            defaultValue = "false",
            flag = "--tls")
        Boolean tls,
    @Setting(
            help = "The address for other nodes (mutual TLS).",
            example = "'0.0.0.0:8501'",
            flag = "--peer-listen HOST:PORT")
        @Nullable String peerListen,
    @Setting(
            help =
                "Without peer-listen, serve other nodes on the pages' port, where every user of this"
                    + " machine can read the record.",
            defaultValue = "false",
            flag = "--plain-peers")
        Boolean plainPeers,
    @Setting(
            help = "The host names and IP addresses at which others reach this machine.",
            defaultValue = "[]",
            example = "['192.0.2.7', 'hotline.example']",
            flag = "--address NAME")
        List<String> addresses,
    @Setting(
            help = "The URL at which users reach the pages; see docs/operations/proxy.md.",
            example = "'https://hotline.example'")
        @Nullable String publicUrl,
    @Setting(
            help = "The addresses or networks of the proxies whose X-Forwarded-For is believed.",
            defaultValue = "[]",
            example = "['127.0.0.1']")
        List<String> trustedProxies,
    @Setting(
            help = "A PEM file with your organisation's certificate for the pages, and its chain.",
            example = "'/etc/hotline/fullchain.pem'")
        @Nullable String certificate,
    @Setting(
            help = "A PEM file with the private key of that certificate.",
            example = "'/etc/hotline/privkey.pem'")
        @Nullable String certificateKey,
    @Setting(
            help = "The party that hosts the record, if not this one.",
            example = "'north'",
            flag = "--host PARTY")
        @Nullable String host,
    @Setting(
            help = "The URL of the host's node. Separate the URLs of several machines with spaces.",
            example = "'https://192.0.2.7:8501'",
            flag = "--follow URL")
        @Nullable String follow,
    @Setting(
            help = "The address for the host's other machines. Other parties do not use it.",
            example = "'192.0.2.7:8601'",
            flag = "--machine-listen HOST:PORT")
        @Nullable String machineListen,
    @Setting(
            help = "This machine waits to be added to the host's other machines.",
            defaultValue = "false",
            flag = "--machine-joins")
        Boolean machineJoins,
    @Setting(
            help = "The desks at which officers take the watch.",
            defaultValue = "['duty']",
            flag = "--post NAME")
        List<String> posts,
    @Setting(
            help = "The name used to acknowledge alarms when nobody has the watch.",
            defaultValue = "'duty officer'",
            flag = "--officer LABEL")
        String officer,
    @Setting(
            help = "The mode of the node: live, exercise or test.",
            defaultValue = "'live'",
            flag = "--mode MODE")
        String mode,
    @Setting(
            help =
                "How new flights are declared unless an officer chooses: exact, or broad (only blocks)."
                    + " A new party must choose.",
            defaultValue = "'exact'",
            flag = "--disclosure exact|broad")
        String disclosure,
    @Setting(
            help = "An MBTiles file of raster tiles, shown beneath the traffic on the map.",
            example = "'charts.mbtiles'")
        @Nullable String baseMap,
    @Setting(
            help = "Let signed-in administrators manage accounts and tokens on the page.",
            defaultValue = "false")
        Boolean adminPage,
    @Setting(
            help =
                "The URLs of the other parties' nodes. Urgent messages are sent directly to each.",
            example = "{south = 'https://192.0.2.8:8501'}",
            flag = "--peer PARTY=URL")
        Map<String, String> peers,
    @Setting(
            help = "A party that has only the urgent profile; see docs/operations/urgent-party.md.",
            example = "{south = 'urgent'}")
        Map<String, String> profiles,
    @Setting(
            help = "Third-party C2SP witnesses that the host asks to cosign, as key and URL.",
            example = "{'w.example+0a1b2c3d+BASE64' = 'https://w.example/'}")
        Map<String, String> witnesses,
    @Setting(help = "How far a pilot may leave a new route that does not state its own figures.")
        TolerancesSection tolerances,
    @Setting(help = "The separation required between aircraft.") Separation separation,
    @Setting(help = "The aircraft that belong to this party without a flight.") Aircraft aircraft,
    @Setting(
            help =
                "This party's airfields and helipads that the map lacks; see docs/operations/traffic-feeds.md.",
            example = "{pibor = {position = '6.79N 33.13E', elevation = '1350ft'}}")
        Map<String, BaseSetting> bases,
    @Setting(help = "When this party's aircraft are considered outside their notices.")
        Conformance conformance,
    @Setting(help = "How the other parties are warned of an alert.") Alerts alerts,
    @Setting(help = "Heights above sea level and above ground; see docs/guide/heights.md.")
        TerrainSection terrain,
    @Setting(help = "Single sign-on by OpenID Connect; see docs/operations/sso.md.") SsoSection sso,
    @Setting(
            help = "The sources of live traffic; see docs/operations/traffic-feeds.md.",
            example = "{tower = {kind = 'sbs', at = '127.0.0.1:30003'}}")
        Map<String, FeedSource> feeds,
    @Setting(
            help = "The systems to which the node sends; see docs/operations/connectors.md.",
            example =
                "{phones = {kind = 'ntfy', url = 'https://ntfy.example.org', topic = 'duty'}}")
        Map<String, Map<String, Object>> connectors) {

  record Separation(
      @Setting(
              help = "Separation minima that replace those of the terms in all areas.",
              example = "'5nm,800ft'")
          @Nullable String minima,
      @Setting(
              help = "The altitude tolerance subtracted from the vertical minima of the terms.",
              defaultValue = "'200ft'")
          String jitter,
      @Setting(help = "How far ahead a loss of separation is predicted.", defaultValue = "'120s'")
          String lookahead) {}

  record Aircraft(
      @Setting(
              help = "The standing list: call signs, transponder addresses or discrete squawks.",
              defaultValue = "[]",
              example = "['MEDEVAC1', '4b1805']")
          List<String> ours) {
    List<String> checkedNames() {
      for (String name : ours) {
        SettingChecks.require(
            MemberNames.isLasting(name.strip()),
            "aircraft: ours: '"
                + name
                + "' is not a call sign, a transponder address or a squawk that is unique to one aircraft");
      }
      return ours;
    }
  }

  record Conformance(
      @Setting(
              help = "Who reports a deviation: an officer (propose) or the node itself (say).",
              defaultValue = "'propose'")
          String raise,
      @Setting(
              help = "The largest deviation from a notice that is ignored.",
              defaultValue = "'0.2nm,200ft,30s'")
          String tolerance,
      @Setting(
              help = "The time outside a notice before it is NONCONFORMING.",
              defaultValue = "'10s'")
          String after,
      @Setting(
              help = "The time outside a notice before CONTINGENT is proposed.",
              defaultValue = "'60s'")
          String contingent,
      @Setting(
              help = "Whether the node activates, amends and ends an exact flight from its track.",
              defaultValue = "true")
          Boolean follow) {
    ConformanceConfig toConformanceConfig() {
      return new ConformanceConfig(
          SettingValues.parseEnum(
              "conformance: raise", raise, ConformanceConfig.ReportingMode.values()),
          SettingValues.parseTolerance("conformance: tolerance", tolerance),
          SettingValues.parseWholeNumber("conformance: after", after, "s"),
          SettingValues.parseWholeNumber("conformance: contingent", contingent, "s"),
          List.of(),
          follow);
    }
  }

  record TerrainSection(
      @Setting(
              help = "A folder of DTED files, relative to the data folder. AGL ceilings need it.",
              example = "'/srv/dted'")
          @Nullable String folder,
      @Setting(
              help = "The altimeter error by which each AMSL or AGL limit is widened.",
              defaultValue = "'100ft'")
          String altimeterAllowance) {
    TerrainConfig toTerrainConfig(Path dataDirectory) {
      return new TerrainConfig(
          folder == null ? null : dataDirectory.resolve(folder),
          SettingValues.parseWholeNumber("terrain: altimeter-allowance", altimeterAllowance, "ft"));
    }
  }

  record Alerts(
      @Setting(
              help = "Who sends the WARNING: an officer (officer) or the node (automatic).",
              defaultValue = "'officer'")
          String warn,
      @Setting(help = "Whether a WARNING includes call signs.", defaultValue = "false")
          Boolean callsigns,
      @Setting(help = "Whether alerts propose manoeuvres (on) or not (off).", defaultValue = "'on'")
          String advice,
      @Setting(
              help = "Which alerts sound: those that may need action (threats) or all.",
              defaultValue = "'threats'")
          String sound) {
    AlertConfig toAlertConfig() {
      return new AlertConfig(
          SettingValues.parseEnum("alerts: warn", warn, AlertConfig.WarningSender.values()),
          callsigns,
          SettingValues.parseEnum("alerts: advice", advice, AlertConfig.AdviceSwitch.values()),
          SettingValues.parseEnum("alerts: sound", sound, AlertConfig.SoundChoice.values()));
    }
  }

  /**
   * The unparsed settings of one traffic feed; see {@link FeedConfig}. If {@code at} names a file,
   * it is relative to the data folder.
   */
  record FeedSource(
      @Nullable String kind,
      @Nullable String at,
      @Nullable String network,
      @Nullable Integer speed,
      @Nullable Boolean start,
      @Nullable String coasting,
      @Nullable String lost,
      @Nullable Boolean independent) {
    /** Returns the kind that a feed with invalid settings is listed with. */
    FeedKind presumedKind() {
      try {
        return SettingValues.parseEnum("kind", String.valueOf(kind), FeedKind.values());
      } catch (IllegalArgumentException _) {
        return FeedKind.SBS;
      }
    }

    FeedConfig toFeedConfig(String name, Path dataDirectory) {
      if (kind == null || at == null) {
        throw new IllegalArgumentException("feeds: " + name + ": both kind and at must be set");
      }
      var source = SettingValues.parseEnum("feeds: " + name + ": kind", kind, FeedKind.values());
      return new FeedConfig(
          name,
          source,
          source.isRecorded() ? dataDirectory.resolve(at).toString() : at,
          network,
          Objects.requireNonNullElse(speed, 1),
          !Boolean.FALSE.equals(start),
          silenceLimits("feeds: " + name + ": "),
          Boolean.TRUE.equals(independent));
    }

    private SilenceLimits silenceLimits(String key) {
      long coastingUs =
          coasting == null
              ? SilenceLimits.DEFAULT.coastingUs()
              : 1_000_000L * SettingValues.parseWholeNumber(key + "coasting", coasting, "s");
      long lostUs =
          lost == null
              ? SilenceLimits.DEFAULT.lostUs()
              : 1_000_000L * SettingValues.parseWholeNumber(key + "lost", lost, "s");
      SettingChecks.require(coastingUs > 0, key + "coasting: must be at least 1s");
      SettingChecks.require(
          lostUs > coastingUs,
          key + "lost: must be longer than coasting, which is " + coastingUs / 1_000_000 + "s");
      return new SilenceLimits(coastingUs, lostUs);
    }
  }

  /** Validates the settings. An error in a feed or in single sign-on is recorded, not thrown. */
  NodeConfig toNodeConfig(Path dataDirectory) {
    if (party == null) {
      throw new IllegalArgumentException(
          "party: set the party that owns this node with --party NAME");
    }
    Map<String, List<URI>> peerAddresses = new LinkedHashMap<>();
    peers.forEach(
        (name, address) -> peerAddresses.put(name, SettingValues.parseUris("peers", address)));
    String hostParty = Objects.requireNonNullElse(host, party);
    if (follow != null) {
      SettingChecks.require(
          !hostParty.equals(party), "follow: also set host to the name of the hosting party");
      peerAddresses.put(hostParty, SettingValues.parseUris("follow", follow));
    }
    ListenAddress listenAddress = ListenAddress.parse("listen", listen);
    SiteConfig site = siteConfig(dataDirectory);
    SsoConfig ssoConfig = null;
    String ssoError = null;
    try {
      ssoConfig = sso.toSsoConfig(dataDirectory, site.publicUrl());
    } catch (IllegalArgumentException e) {
      ssoError = String.valueOf(e.getMessage());
    }
    return new NodeConfig(
        dataDirectory,
        party,
        node,
        listenAddress.host(),
        listenAddress.port(),
        hostParty,
        peerAddresses,
        posts,
        officer,
        SettingValues.parseEnum("mode", mode, Mode.values()),
        SettingValues.parseEnum("disclosure", disclosure, Disclosure.values()),
        tolerances.toTolerances(),
        tlsConfig(),
        witnesses.entrySet().stream()
            .map(each -> ExternalWitness.parse(each.getKey(), each.getValue()))
            .toList(),
        trafficConfig(dataDirectory),
        terrain.toTerrainConfig(dataDirectory),
        new ConnectorsConfig(connectors),
        site,
        ssoConfig,
        ssoError,
        urgentParty(),
        TrialMark.of(dataDirectory).orElse(null));
  }

  private @Nullable String urgentParty() {
    List<String> urgent =
        profiles.entrySet().stream()
            .filter(each ->
                SettingValues.parseEnum(
                        "profiles: " + each.getKey(), each.getValue(), PartyProfile.values())
                    == PartyProfile.URGENT)
            .map(Map.Entry::getKey)
            .toList();
    SettingChecks.require(
        urgent.size() <= 1, "profiles: only one party can have the urgent profile");
    return urgent.isEmpty() ? null : urgent.getFirst();
  }

  private TlsConfig tlsConfig() {
    return new TlsConfig(
        tls,
        peerListen == null ? null : ListenAddress.parse("peer-listen", peerListen),
        addresses,
        machineListen == null
            ? null
            : new TlsConfig.HostGroupSettings(
                ListenAddress.parse("machine-listen", machineListen), machineJoins));
  }

  private SiteConfig siteConfig(Path dataDirectory) {
    return new SiteConfig(
        publicUrl == null ? null : SiteConfig.parsePublicUrl(publicUrl),
        TrustedProxies.parse(trustedProxies),
        SiteConfig.certificateFiles(dataDirectory, certificate, certificateKey));
  }

  private void requireConnectorOfTakFeed(String name, FeedSource feed) {
    SettingChecks.require(
        !TakSettings.KIND.equalsIgnoreCase(feed.kind())
            || (feed.at() != null
                && TakSettings.KIND.equals(
                    connectors.getOrDefault(feed.at(), Map.of()).get("kind"))),
        "feeds: " + name + ": at: give the NAME of a table [connectors.NAME] whose kind is tak");
  }

  private FeedConfig feedConfig(String name, FeedSource feed, Path dataDirectory) {
    try {
      requireConnectorOfTakFeed(name, feed);
      return feed.toFeedConfig(name, dataDirectory);
    } catch (IllegalArgumentException e) {
      return FeedConfig.invalid(name, feed.presumedKind(), String.valueOf(e.getMessage()));
    }
  }

  private TrafficConfig trafficConfig(Path dataDirectory) {
    return new TrafficConfig(
        feeds.entrySet().stream()
            .map(each -> feedConfig(each.getKey(), each.getValue(), dataDirectory))
            .toList(),
        separation.minima == null
            ? null
            : SettingValues.parseMinima("separation: minima", separation.minima),
        SettingValues.parseWholeNumber("separation: jitter", separation.jitter, "ft"),
        SettingValues.parseWholeNumber("separation: lookahead", separation.lookahead, "s"),
        conformance.toConformanceConfig().withOurs(aircraft.checkedNames()),
        alerts.toAlertConfig(),
        bases.entrySet().stream().map(each -> each.getValue().toBase(each.getKey())).toList());
  }
}
