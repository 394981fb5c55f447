package hotline.node.scenario;

import static hotline.node.scenario.TwoNodes.NORTH;

import hotline.airspace.Circle;
import hotline.airspace.FlightPath;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.api.request.NoticeRequest;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.node.base.Micros;
import hotline.node.keys.PartyKeys;
import hotline.node.own.PrivateStore;
import hotline.node.store.NodeDatabase;
import hotline.node.wiring.Node;
import hotline.record.cbor.CborArray;
import java.io.IOException;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The canaries (secret values that a leak test searches for) derived from North's notices and keys.
 * They are grouped by where they are allowed to appear.
 */
public final class PlantedCanaries {
  /**
   * The canaries that North has not disclosed. They must not appear in South's files, memory or API
   * responses.
   */
  public final List<Canary> secretCanaries = new ArrayList<>();

  /**
   * The undisclosed canaries that occur in North's own files. The test must find them there, which
   * shows that the search works.
   */
  public final List<Canary> secretsStoredAtNorth = new ArrayList<>();

  /**
   * The canaries that North has disclosed to South. The test must find them in South's files,
   * memory and API responses, but not in South's log.
   */
  public final List<Canary> disclosedCanaries = new ArrayList<>();

  /**
   * The canaries for the salt and the heights of a disclosed volume. They must be on South's disk,
   * but South's API does not return them in these encodings.
   */
  public final List<Canary> canariesStoredAtSouth = new ArrayList<>();

  private void addSecretStoredAtNorth(Canary canary) {
    secretCanaries.add(canary);
    secretsStoredAtNorth.add(canary);
  }

  public List<Canary> allCanaries() {
    return Stream.of(secretCanaries, disclosedCanaries, canariesStoredAtSouth)
        .flatMap(List::stream)
        .toList();
  }

  /**
   * Adds canaries for the label and the volumes of one of North's notices. Only {@code
   * disclosedVolume} counts as disclosed to South. The text that the officer typed counts as secret
   * for every volume.
   */
  public void addNoticeCanaries(
      TwoNodes line,
      Node north,
      String entityId,
      NoticeRequest.Declare declaration,
      NoticeRequest.Volume disclosedVolume)
      throws Exception {
    addSecretStoredAtNorth(
        Canary.forText(entityId + " label", Objects.requireNonNull(declaration.label())));
    NoticeRef ref = DetailRequestClient.noticeRef(entityId, 1);
    List<ExactVolume> exactVolumes;
    try (PrivateStore store =
        PrivateStore.open(
            line.dataFolder(NORTH).resolve("private.db"),
            NodeDatabase.Opener.FILE_OPENER,
            _ -> Optional.empty(),
            InstantSource.system())) {
      exactVolumes = store.exchanges().declared().find(ref).orElseThrow();
    }
    for (int volumeIndex = 0; volumeIndex < exactVolumes.size(); volumeIndex++) {
      NoticeRequest.Volume typed = declaration.volumes().get(volumeIndex);
      String name = entityId.substring(0, 6) + " volume " + volumeIndex;
      for (String text : typed.outline()) {
        addSecretStoredAtNorth(Canary.forText(name + " as typed", text));
      }
      Canary salt = Canary.forSecret(name + " salt", deriveSalt(line, north, ref, volumeIndex));
      Canary heights =
          Canary.forHeightBand(name + " heights", exactVolumes.get(volumeIndex).volume().heights());
      if (typed.equals(disclosedVolume)) {
        disclosedCanaries.addAll(coordinateAndTimeCanaries(name, exactVolumes.get(volumeIndex)));
        canariesStoredAtSouth.addAll(List.of(salt, heights));
        continue;
      }
      coordinateAndTimeCanaries(name, exactVolumes.get(volumeIndex))
          .forEach(this::addSecretStoredAtNorth);
      positionsInVolume(exactVolumes.get(volumeIndex))
          .forEach(
              each -> secretCanaries.add(Canary.forCoordinatePair(name + " pair " + each, each)));
      addSecretStoredAtNorth(heights);
      secretCanaries.add(salt);
    }
  }

  private static List<Position> positionsInVolume(ExactVolume exactVolume) {
    List<Position> all =
        new ArrayList<>(
            switch (exactVolume.volume().footprint()) {
              case Circle circle -> List.of(circle.centre());
              case Outline outline -> outline.vertices();
            });
    FlightPath path = exactVolume.path();
    if (path != null) {
      path.points().forEach(each -> all.add(each.position()));
    }
    return all;
  }

  private static List<Canary> coordinateAndTimeCanaries(String name, ExactVolume exactVolume) {
    List<Canary> all = new ArrayList<>();
    positionsInVolume(exactVolume)
        .forEach(each -> all.addAll(Canary.forCoordinates(name + " " + each, each)));
    List<Long> timesUs = new ArrayList<>();
    timesUs.add(exactVolume.volume().times().startUs());
    timesUs.add(exactVolume.volume().times().endUs());
    FlightPath path = exactVolume.path();
    if (path != null) {
      path.points().forEach(each -> timesUs.add(each.timeUs()));
    }
    timesUs.forEach(us -> all.add(Canary.forInstant(name + " at " + us, Micros.toInstant(us))));
    return all;
  }

  /**
   * Derives a volume's salt as specified in spec/format.md §7, with the JDK's HMAC and not the
   * production code.
   */
  private static byte[] deriveSalt(TwoNodes line, Node north, NoticeRef notice, int volumeIndex)
      throws Exception {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(northKeys(line).disclosureSecret(), "HmacSHA256"));
    return mac.doFinal(
        CborArray.builder()
            .add("hotline/1/salt")
            .add(HexFormat.of().parseHex(north.api().line().lineId()))
            .add(notice.entity().bytes())
            .add(notice.version())
            .add(volumeIndex)
            .build()
            .encode());
  }

  private static PartyKeys northKeys(TwoNodes line) throws IOException {
    return PartyKeys.openOrGenerate(line.dataFolder(NORTH).resolve("keys"), line.random);
  }

  public void addKeyCanaries(TwoNodes line) throws IOException {
    PartyKeys keys = northKeys(line);
    addSecretStoredAtNorth(Canary.forSecret("disclosure secret", keys.disclosureSecret()));
    addSecretStoredAtNorth(Canary.forSecret("root key", keys.root().readSigningKey().seed()));
    addSecretStoredAtNorth(Canary.forSecret("node key", keys.node().seed()));
    addSecretStoredAtNorth(
        Canary.forText(
            "token", Files.readString(line.dataFolder(NORTH).resolve("api.token")).strip()));
  }
}
