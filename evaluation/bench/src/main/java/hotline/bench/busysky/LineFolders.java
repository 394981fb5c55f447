package hotline.bench.busysky;

import hotline.line.base.RulesVersion;
import hotline.line.disclosure.PartyFile;
import hotline.line.terms.Limits;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.node.config.NodeConfigFile;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.tls.TlsIdentity;
import hotline.testkit.FreePort;
import hotline.testkit.link.SimulatedLink;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates the data folders of a new line, whose two nodes use mutual TLS over a simulated link. */
final class LineFolders {
  static final String NORTH = "north";
  static final String SOUTH = "south";
  static final String CATEGORY = "transit";

  /** The highest rate that terms can allow, so that no planner waits for a rate limit. */
  private static final int ENQUIRIES_PER_MINUTE = 60_000;

  private static final SecureRandom RANDOM = new SecureRandom();

  private record Party(LineFolder folder, PartyKeys keys, PartyFile file) {
    byte[] exportFile() throws IOException {
      return LineFolder.exportPartyFile(file, keys, InstantSource.system(), RANDOM);
    }
  }

  private LineFolders() {}

  /** Creates a folder for each party, and returns the terms that they will agree. */
  static Terms create(Path parent, SimulatedLink link) throws IOException {
    int northPort = FreePort.next();
    int southPort = FreePort.next();
    URI toNorth = link.openRelay(SOUTH, NORTH, northPort).address();
    URI toSouth = link.openRelay(NORTH, SOUTH, southPort).address();
    Party north = createParty(parent, NORTH, northPort, toNorth, Map.of(SOUTH, List.of(toSouth)));
    Party south = createParty(parent, SOUTH, southPort, toSouth, Map.of(NORTH, List.of(toNorth)));
    PartyFile _ = north.folder().importPartyFile(south.exportFile());
    PartyFile _ = south.folder().importPartyFile(north.exportFile());
    // Release 0.3.0 knows no later rules.
    var genesis = north.folder().createLine("Busy sky", RulesVersion.TWO, north.file(), RANDOM);
    var _ = south.folder().joinLine(genesis.encoded().encode(), south.file());
    Limits usual = TermsDefaults.LIMITS;
    return TermsDefaults.firstTerms(
            NORTH,
            List.of(LineFolder.toPartyTerms(north.file()), LineFolder.toPartyTerms(south.file())),
            List.of(CATEGORY),
            List.of(),
            List.of())
        .toDraft()
        .set(
            Limits.CLAUSE,
            new Limits(
                usual.volumesPerNotice(),
                usual.noticeDurationUs(),
                usual.enquiryCells(),
                usual.enquiryDurationUs(),
                ENQUIRIES_PER_MINUTE))
        .build();
  }

  static void delete(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path each : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(each);
      }
    }
  }

  private static Party createParty(
      Path parent, String party, int peerPort, URI address, Map<String, List<URI>> peers)
      throws IOException {
    Path data = Files.createDirectories(parent.resolve(party));
    NodeConfigFile settings =
        NodeConfigFile.forParty(party)
            .withSetting("listen", "127.0.0.1:" + FreePort.next())
            .withSetting("peer-listen", "127.0.0.1:" + peerPort)
            .withSetting("host", NORTH)
            .withPeers(peers);
    settings.writeIfAbsent(data);
    PartyKeys keys = PartyKeys.openOrGenerate(data.resolve("keys"), RANDOM);
    var authority = TlsIdentity.loadOrCreateAuthority(data, party, InstantSource.system(), RANDOM);
    return new Party(
        new LineFolder(data),
        keys,
        LineFolder.buildOwnPartyFile(
            settings.toNodeConfig(data),
            keys,
            List.of(address.toString()),
            Optional.of(authority)));
  }
}
