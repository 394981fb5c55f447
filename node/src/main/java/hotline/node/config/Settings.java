package hotline.node.config;

import hotline.node.api.FeedKind;
import hotline.record.statement.Mode;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Every setting of a node as it is written. File, flags and defaults are derived from this. */
record Settings(
    @Setting(help = "Whose node this is.", example = "'north'", flag = "--party NAME")
        @Nullable String party,
    @Setting(help = "The node's name in its party.", otherwise = "'a'", flag = "--node-name NAME")
        String node,
    @Setting(
            help =
                "Where the page and the API are; port 0 takes a free one. Only loopback without TLS.",
            otherwise = "'127.0.0.1:0'",
            flag = "--listen HOST:PORT")
        String listen,
    @Setting(
            help = "The page and the API use TLS; needs peer-listen.",
            otherwise = "false",
            flag = "--tls")
        Boolean tls,
    @Setting(
            help =
                "Where other nodes connect, by mutual TLS. Without it: at the page's port, in clear.",
            example = "'0.0.0.0:8501'",
            flag = "--peer-listen HOST:PORT")
        @Nullable String peerListen,
    @Setting(
            help = "The names and numbers by which others know this machine.",
            otherwise = "[]",
            example = "['192.0.2.7', 'hotline.example']",
            flag = "--address NAME")
        List<String> addresses,
    @Setting(
            help = "The party that hosts the record, if not this one.",
            example = "'north'",
            flag = "--host PARTY")
        @Nullable String host,
    @Setting(
            help = "The host's node, if not this one; all its machines, with spaces between.",
            example = "'https://192.0.2.7:8501'",
            flag = "--follow URL")
        @Nullable String follow,
    @Setting(
            help = "Where the host's other machines reach this one; not for other parties.",
            example = "'192.0.2.7:8601'",
            flag = "--machine-listen HOST:PORT")
        @Nullable String machineListen,
    @Setting(
            help = "This machine waits to be added to the host's other machines.",
            otherwise = "false",
            flag = "--machine-joins")
        Boolean machineJoins,
    @Setting(
            help = "The desks at which people have the watch.",
            otherwise = "['duty']",
            flag = "--post NAME")
        List<String> posts,
    @Setting(
            help = "Who accepts when nobody has the watch.",
            otherwise = "'duty officer'",
            flag = "--officer LABEL")
        String officer,
    @Setting(help = "live, exercise or test.", otherwise = "'live'", flag = "--mode MODE")
        String mode,
    @Setting(
            help = "Where the other parties' nodes are. Urgent messages go straight to each.",
            example = "{south = 'https://192.0.2.8:8501'}",
            flag = "--peer PARTY=URL")
        Map<String, String> peers,
    @Setting(
            help = "Plain C2SP witnesses that the host asks to cosign: key and address.",
            example = "{'w.example+0a1b2c3d+BASE64' = 'https://w.example/'}")
        Map<String, String> witnesses,
    @Setting(help = "How near aircraft may come.") Separation separation,
    @Setting(help = "When our own aircraft count as outside of their notices.")
        Conformance conformance,
    @Setting(help = "Warning the other parties of an alert.") Alerts alerts,
    @Setting(
            help = "Where live traffic comes from: docs/traffic.md.",
            example = "{tower = {kind = 'sbs', at = '127.0.0.1:30003'}}")
        Map<String, FeedSource> feeds) {

  record Separation(
      @Setting(help = "Everywhere, in place of the minima of the terms.", example = "'5nm,800ft'")
          @Nullable String minima,
      @Setting(help = "Taken off the vertical minima of the terms.", otherwise = "'200ft'")
          String jitter,
      @Setting(help = "How far ahead a loss is predicted.", otherwise = "'120s'")
          String lookahead) {}

  record Conformance(
      @Setting(
              help = "propose: an officer tells the others. say: the node does.",
              otherwise = "'propose'")
          String raise,
      @Setting(help = "Smaller deviations do not count.", otherwise = "'0.2nm,200ft,30s'")
          String tolerance,
      @Setting(help = "Time outside until NONCONFORMING.", otherwise = "'10s'") String after,
      @Setting(help = "Time outside until CONTINGENT is proposed.", otherwise = "'60s'")
          String contingent) {
    ConformanceConfig config() {
      return new ConformanceConfig(
          SettingValues.word("conformance: raise", raise, ConformanceConfig.Raise.values()),
          SettingValues.tolerance("conformance: tolerance", tolerance),
          SettingValues.whole("conformance: after", after, "s"),
          SettingValues.whole("conformance: contingent", contingent, "s"));
    }
  }

  record Alerts(
      @Setting(help = "officer, or automatic: the node warns at once.", otherwise = "'officer'")
          String warn,
      @Setting(help = "Whether a WARNING names call signs.", otherwise = "false")
          Boolean callsigns) {
    AlertConfig config() {
      return new AlertConfig(
          SettingValues.word("alerts: warn", warn, AlertConfig.Warn.values()), callsigns);
    }
  }

  /** See {@link FeedConfig}. A file in {@code at} is relative to the data folder. */
  record FeedSource(
      @Nullable String kind,
      @Nullable String at,
      @Nullable String network,
      @Nullable Integer speed,
      @Nullable Boolean start) {
    FeedConfig config(String name, Path data) {
      if (kind == null || at == null) {
        throw new IllegalArgumentException("feeds: " + name + ": say its kind and at");
      }
      var source = SettingValues.word("feeds: " + name + ": kind", kind, FeedKind.values());
      return new FeedConfig(
          name,
          source,
          source.isRecorded() ? data.resolve(at).toString() : at,
          network,
          Objects.requireNonNullElse(speed, 1),
          !Boolean.FALSE.equals(start));
    }
  }

  NodeConfig config(Path data) {
    if (party == null) {
      throw new IllegalArgumentException("party: say whose node this is, with --party NAME");
    }
    Map<String, List<URI>> others = new LinkedHashMap<>();
    peers.forEach((name, address) -> others.put(name, SettingValues.uris("peers", address)));
    String hostParty = Objects.requireNonNullElse(host, party);
    if (follow != null) {
      SettingValues.require(!hostParty.equals(party), "follow: name the party that hosts, as host");
      others.put(hostParty, SettingValues.uris("follow", follow));
    }
    ListenAddress at = ListenAddress.parse("listen", listen);
    return new NodeConfig(
        data,
        party,
        node,
        at.host(),
        at.port(),
        hostParty,
        others,
        posts,
        officer,
        SettingValues.word("mode", mode, Mode.values()),
        tlsConfig(),
        witnesses.entrySet().stream()
            .map(each -> OutsideWitness.of(each.getKey(), each.getValue()))
            .toList(),
        trafficConfig(data));
  }

  private TlsConfig tlsConfig() {
    return new TlsConfig(
        tls,
        peerListen == null ? null : ListenAddress.parse("peer-listen", peerListen),
        addresses,
        machineListen == null
            ? null
            : new TlsConfig.Machines(
                ListenAddress.parse("machine-listen", machineListen), machineJoins));
  }

  private TrafficConfig trafficConfig(Path data) {
    return new TrafficConfig(
        feeds.entrySet().stream().map(each -> each.getValue().config(each.getKey(), data)).toList(),
        separation.minima == null
            ? null
            : SettingValues.minima("separation: minima", separation.minima),
        SettingValues.whole("separation: jitter", separation.jitter, "ft"),
        SettingValues.whole("separation: lookahead", separation.lookahead, "s"),
        conformance.config(),
        alerts.config());
  }
}
