package hotline.demo.chapter;

import hotline.cli.setup.PartyFolder;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoSky;
import hotline.line.disclosure.PartyFile;
import hotline.node.config.NodeConfigFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Performs the steps that precede the demo: each side creates its keys, they exchange party files,
 * North founds the line and South joins it.
 */
public final class Setup {
  private static final String LINE_NAME = "Demo line";

  private final Map<String, PartyFile> partyFiles;
  private final Map<String, String> fingerprintsByParty = new TreeMap<>();

  private Setup(PartyFolder north, PartyFolder south) throws IOException {
    this.partyFiles = north.partyFiles();
    for (PartyFolder.PartySummary known : south.knownParties()) {
      fingerprintsByParty.put(known.party(), known.fingerprint());
    }
  }

  /** The addresses at which the two nodes will listen. */
  public record Addresses(URI north, URI south) {
    /** Returns loopback addresses with ports that are free at the time of the call. */
    public static Addresses withFreePorts() throws IOException {
      InetAddress loopback = InetAddress.getLoopbackAddress();
      try (ServerSocket one = new ServerSocket(0, 1, loopback);
          ServerSocket other = new ServerSocket(0, 1, loopback)) {
        return new Addresses(
            URI.create("http://127.0.0.1:" + one.getLocalPort()),
            URI.create("http://127.0.0.1:" + other.getLocalPort()));
      }
    }

    /** Returns the same addresses for mutual TLS. The pages then get ports of their own. */
    public Addresses withTls() {
      return new Addresses(
          URI.create("https://" + north.getAuthority()),
          URI.create("https://" + south.getAuthority()));
    }
  }

  /**
   * Creates both data folders. A party that has an address in {@code receivers} gets a feed from
   * it, initially stopped.
   */
  public static Setup createDataFolders(
      Path folder, Addresses addresses, Map<String, String> receivers) throws IOException {
    PartyFolder north =
        createPartyFolder(folder, DemoNames.NORTH, addresses, receivers.get(DemoNames.NORTH));
    PartyFolder south =
        createPartyFolder(folder, DemoNames.SOUTH, addresses, receivers.get(DemoNames.SOUTH));
    north.addPartyFile(south.export(List.of()).file());
    south.addPartyFile(north.export(List.of()).file());
    south.joinLine(north.foundLine(LINE_NAME).encoded().encode());
    return new Setup(north, south);
  }

  /** Creates a data folder with settings, as {@code hotline up} would. */
  private static PartyFolder createPartyFolder(
      Path folder, String party, Addresses addresses, @Nullable String receiver)
      throws IOException {
    Path data = folder.resolve(party);
    boolean isHost = party.equals(DemoNames.NORTH);
    URI own = isHost ? addresses.north() : addresses.south();
    boolean usesTls = own.getScheme().equals("https");
    NodeConfigFile settings =
        NodeConfigFile.forParty(party)
            .withSetting("listen", usesTls ? "127.0.0.1:0" : own.getAuthority())
            .withSetting("peer-listen", usesTls ? own.getAuthority() : null)
            .withSetting("plain-peers", !usesTls)
            .withSetting("host", DemoNames.NORTH)
            .withSetting("follow", isHost ? null : addresses.north().toString())
            .withSetting(
                "peers", isHost ? Map.of(DemoNames.SOUTH, addresses.south().toString()) : null)
            .withSetting("posts", List.of(DemoNames.DUTY_POST, DemoNames.SUPERVISOR_POST));
    if (receiver != null) {
      settings =
          settings.withFallback(
              NodeConfigFile.parse(
                  """
                  [feeds.%s]
                  kind = "sbs"
                  at = "%s"
                  start = false

                  [aircraft]
                  ours = ["%s"]
                  """
                      .formatted(
                          DemoSky.FEED_NAME,
                          receiver,
                          CollisionChapter.CALLSIGNS_BY_PARTY.get(party))));
    }
    Files.createDirectories(data);
    settings.writeIfAbsent(data);
    return PartyFolder.open(settings.toNodeConfig(data));
  }

  Collection<PartyFile> partyFiles() {
    return partyFiles.values();
  }

  /** Returns each party's fingerprint, which real operators would compare by voice. */
  Map<String, String> fingerprintsByParty() {
    return fingerprintsByParty;
  }
}
