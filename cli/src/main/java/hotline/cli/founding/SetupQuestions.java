package hotline.cli.founding;

import hotline.cli.health.HealthFinding;
import hotline.cli.print.Output;
import hotline.cli.setup.NodeSettings;
import hotline.line.disclosure.PartyFile;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.site.ListenAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Asks for the settings that were not given as flags, and validates each answer immediately. */
final class SetupQuestions {
  private static final String DEFAULT_PAGE_PORT = "8401";
  private static final String DEFAULT_PEER_PORT = "8501";

  /** The settings that are asked for, apart from the party. */
  private static final List<String> ASKED_KEYS =
      List.of("addresses", "peer-listen", "listen", "host", "disclosure", "follow");

  private final Dialog dialog;
  private final Path data;
  private NodeConfigFile settings;

  /** The answers of an earlier run, which are offered as defaults. */
  private final NodeConfigFile earlier;

  private SetupQuestions(Dialog dialog, Path data, NodeConfigFile flags, NodeConfigFile earlier) {
    this.earlier = earlier;
    this.dialog = dialog;
    this.data = data;
    this.settings = flags;
  }

  static NodeConfigFile askForSettings(Dialog dialog, Path data, NodeConfigFile flags)
      throws IOException {
    return new SetupQuestions(dialog, data, flags, NodeConfigFile.EMPTY).askAll();
  }

  /** Repeats all questions except that for the party's name, to which the folder's keys belong. */
  static NodeConfigFile askAgain(Dialog dialog, Path data, NodeConfigFile earlier)
      throws IOException {
    var others = earlier.values().deepCopy();
    others.remove(ASKED_KEYS);
    return new SetupQuestions(dialog, data, new NodeConfigFile(others), earlier).askAll();
  }

  /** Shows the answers of an earlier run, and how to change them. */
  static void printAnswers(Output output, NodeConfigFile settings) {
    output.printLine("Using the earlier answers. To change them, repeat this command with --ask.");
    ASKED_KEYS.stream()
        .filter(settings.values()::has)
        .forEach(key -> output.printLine("  " + key + " = " + settings.values().get(key)));
  }

  /** Asks for the number that the other parties see on their "Call now" buttons. */
  static Optional<String> askForTelephone(Dialog dialog) throws IOException {
    return dialog.askOptional(
        "Telephone number of your duty room, for the other parties to call (Enter for none):",
        answer -> {
          if (!PartyFile.isValidTelephone(answer)) {
            throw new IllegalArgumentException("Give the number in digits, as in +41 22 555 0142.");
          }
          return answer;
        });
  }

  /** Adds the default ports where the flags specify none. */
  static NodeConfigFile withDefaultPorts(NodeConfigFile flags) {
    return flags.withFallback(
        NodeConfigFile.EMPTY
            .withSetting("listen", "127.0.0.1:" + DEFAULT_PAGE_PORT)
            .withSetting("peer-listen", peerListenAddress(flags, DEFAULT_PEER_PORT)));
  }

  /**
   * Returns the address of the peer port: all interfaces, unless the node's public address is a
   * loopback address.
   */
  private static String peerListenAddress(NodeConfigFile settings, String port) {
    String address = settings.values().path("addresses").path(0).asString("");
    boolean local = !address.isEmpty() && NodeConfig.isLoopback(address);
    return (local ? formatUrlHost(address) : "0.0.0.0") + ":" + port;
  }

  private NodeConfigFile askAll() throws IOException {
    String party =
        settings.values().has("party")
            ? settings.values().path("party").asString()
            : dialog.ask(
                "Name of your party, such as north:",
                "",
                name -> NodeConfigFile.forParty(name).toNodeConfig(data).party());
    settings = settings.withSetting("party", party);
    askIfMissing(
        "addresses",
        "Name or IP address at which the other parties reach this machine:",
        earlier.values().path("addresses").path(0).asString(""),
        List::of,
        config -> SetupChecks.checkNameResolves(config.tls().addresses().getFirst()));
    askIfMissing(
        "peer-listen",
        "Port for the other parties' nodes:",
        earlierPort("peer-listen", DEFAULT_PEER_PORT),
        port -> peerListenAddress(settings, validatePort(port)),
        SetupChecks::checkPeerPort);
    askIfMissing(
        "listen",
        "Port for the officers' pages:",
        earlierPort("listen", DEFAULT_PAGE_PORT),
        port -> earlierPageInterface() + ":" + validatePort(port),
        SetupChecks::checkPagePort);
    if (!settings.values().has("host")) {
      String host =
          dialog.ask(
              "Which party hosts the record? All parties must name the same one.",
              earlier.values().path("host").asString(earlier.values().path("party").asString("")),
              name -> NodeConfigFile.forParty(name).toNodeConfig(data).party());
      settings = host.equals(party) ? settings : settings.withSetting("host", host);
    }
    if (!settings.values().has("disclosure")) {
      askForDisclosure();
    }
    String host = settings.values().path("host").asString(party);
    if (!host.equals(party)) {
      askIfMissing(
          "follow",
          "Address of " + host + "'s node, as NAME or NAME:PORT:",
          earlier.values().path("follow").asString(""),
          SetupQuestions::parseHostUrl,
          config ->
              SetupChecks.checkNameResolves(SetupChecks.hostUrls(config).getFirst().getHost()));
    }
    return settings;
  }

  /**
   * Asks whether new flights are exact or broad. Only an earlier answer is offered as a default.
   */
  private void askForDisclosure() throws IOException {
    dialog.output().printLine(NodeSettings.COST_OF_EXACT);
    dialog.output().printLine(NodeSettings.COST_OF_BROAD);
    String choice =
        dialog.ask(
            "Are your flights exact or broad, unless an officer chooses otherwise?",
            earlier.values().path("disclosure").asString(""),
            answer -> {
              if (!List.of("exact", "broad").contains(answer)) {
                throw new IllegalArgumentException("Answer exact or broad.");
              }
              return answer;
            });
    settings = settings.withSetting("disclosure", choice);
  }

  private String earlierPageInterface() {
    return earlier.values().path("listen").asString("127.0.0.1").replaceFirst(":\\d+$", "");
  }

  private String earlierPort(String key, String defaultPort) {
    return earlier.values().path(key).asString(defaultPort).replaceFirst(".*:", "");
  }

  /**
   * Returns whether a confirmed answer retains the whole earlier value, which may say more than the
   * answer does. The interface of the peer port is chosen again if the address has changed.
   */
  private boolean stillApplies(String key) {
    return earlier.values().has(key)
        && (!key.equals("peer-listen")
            || earlier.values().path("addresses").equals(settings.values().path("addresses")));
  }

  private void askIfMissing(
      String key,
      String question,
      String defaultAnswer,
      Function<String, Object> value,
      Function<NodeConfig, HealthFinding> check)
      throws IOException {
    if (!settings.values().has(key)) {
      settings =
          dialog.ask(
              question,
              defaultAnswer,
              answer -> {
                Object chosen =
                    answer.equals(defaultAnswer) && stillApplies(key)
                        ? earlier.values().get(key)
                        : value.apply(answer);
                NodeConfigFile next = settings.withSetting(key, chosen);
                HealthFinding finding =
                    check.apply(withoutIncompleteSettings(next).toNodeConfig(data));
                if (finding.result() == HealthFinding.Result.FAIL) {
                  throw new IllegalArgumentException(finding.detail() + " " + finding.advice());
                }
                return next;
              });
    }
  }

  /** Returns the settings without those that depend on an answer that has not been given yet. */
  private static NodeConfigFile withoutIncompleteSettings(NodeConfigFile settings) {
    var values = settings.values().deepCopy();
    if (!values.has("host") || !values.has("follow")) {
      values.remove(List.of("host", "follow"));
    }
    if (!values.has("peer-listen")) {
      values.remove("sso");
      return PageAccess.removeFrom(new NodeConfigFile(values));
    }
    return new NodeConfigFile(values);
  }

  private static String validatePort(String answer) {
    if (!answer.matches("[1-9]\\d{0,4}")) {
      throw new IllegalArgumentException("Give a number from 1 to 65535.");
    }
    return answer;
  }

  private static String parseHostUrl(String answer) {
    String bare = answer.replaceFirst("^https://", "");
    if (!bare.matches("[^:]*:\\d+|\\[.*\\]:\\d+")) {
      bare = formatUrlHost(bare) + ":" + DEFAULT_PEER_PORT;
    }
    ListenAddress at = ListenAddress.parse("follow", bare);
    return "https://" + formatUrlHost(at.host()) + ":" + at.port();
  }

  /** Encloses an IPv6 address in brackets, as a URL requires. */
  static String formatUrlHost(String host) {
    return host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
  }
}
