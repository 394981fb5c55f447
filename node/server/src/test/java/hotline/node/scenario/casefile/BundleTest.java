package hotline.node.scenario.casefile;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static hotline.node.scenario.casefile.ForgedBundles.createZip;
import static hotline.node.scenario.casefile.ForgedBundles.manifestWithEntry;
import static hotline.node.scenario.casefile.ForgedBundles.regenerateManifest;
import static hotline.node.scenario.casefile.ForgedBundles.zipInReverseOrder;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.RefusedException;
import hotline.api.query.LineApi;
import hotline.api.request.FileRequest;
import hotline.api.request.IncidentRequest;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.casefile.AssessmentWord;
import hotline.api.view.casefile.SealedSort;
import hotline.line.evidence.bundle.BundleCheck;
import hotline.node.bundle.Archive;
import hotline.node.keys.PartyKeys;
import hotline.node.scenario.ThreeNodes;
import hotline.node.scenario.TwoNodes;
import hotline.record.merkle.Merkle;
import hotline.record.signature.PublicKey;
import hotline.testkit.GateTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the export of an incident from real nodes as a bundle, which must verify when intact and
 * fail after any change.
 */
@GateTest
public class BundleTest {
  private static final byte[] TRACK_CSV =
      "time,lat,lng\n2026-01-01T12:00:00Z,47.0,8.0\n2026-01-01T12:01:00Z,47.1,8.1\n"
          .getBytes(StandardCharsets.UTF_8);

  @TempDir Path folder;

  public static String isoTimeMinutesFromNow(int minutes) {
    return TwoNodes.START.truncatedTo(ChronoUnit.SECONDS).plusSeconds(60L * minutes).toString();
  }

  /**
   * Creates an incident and returns its bundle. The incident has a disclosed volume, a radar track
   * whose hash is recorded, a disputed piece of evidence and a fact that both parties have signed.
   */
  static byte[] createIncidentBundle(TwoNodes line) throws Exception {
    line.agreeOnTerms();
    String notice =
        Objects.requireNonNull(
            assertSucceeded(
                    line.north().submit(line.circleNotice("47.0 N 8.0 E", "5 NM", 10_000, 30)))
                .id());
    assertThat(notice).isNotEmpty();
    String entity = line.north().notices().notices(false).getFirst().entity();
    String track = HexFormat.of().formatHex(Merkle.plain(TRACK_CSV).bytes());
    String incidentId =
        Objects.requireNonNull(
            assertSucceeded(
                    line.north()
                        .submit(
                            new IncidentRequest.Open(
                                "Near pass",
                                isoTimeMinutesFromNow(-2),
                                isoTimeMinutesFromNow(-1),
                                "47.0 N 8.0 E",
                                null,
                                null,
                                "They came too close <b>& fast</b>.",
                                List.of())))
                .id());
    assertSucceeded(
        line.north()
            .submit(
                new IncidentRequest.Seal(
                    SealedSort.TRACK,
                    "our radar",
                    track,
                    TRACK_CSV.length,
                    null,
                    null,
                    incidentId)));
    line.waitUntil(
        () -> line.north().submit(new IncidentRequest.KeepSealed(TRACK_CSV)).done(),
        "the track is stored");
    String disclosure =
        Objects.requireNonNull(
            assertSucceeded(
                    line.north()
                        .submit(new IncidentRequest.Disclose(incidentId, entity, 1L, 0, null)))
                .id());
    String fact =
        Objects.requireNonNull(
            assertSucceeded(
                    line.north()
                        .submit(new FileRequest.Fact(incidentId, "Both were airborne.", List.of())))
                .id());
    line.waitUntil(
        () -> line.south().incidents().incident(incidentId).isPresent(), "South sees the incident");
    line.waitUntil(
        () -> line.south().incidents().incident(incidentId).orElseThrow().differing().size() == 1,
        "South sees the proposed fact");
    assertSucceeded(
        line.south().submit(new IncidentRequest.Account(incidentId, "We kept our heading.")));
    assertSucceeded(
        line.south()
            .submit(
                new FileRequest.Assess(disclosure, AssessmentWord.DISPUTES, "Not what we saw.")));
    assertSucceeded(line.south().submit(new FileRequest.Agree(fact, null, null)));
    assertSucceeded(
        line.south()
            .submit(new FileRequest.Due(incidentId, NORTH, "The tape", isoTimeMinutesFromNow(-5))));
    assertSucceeded(line.south().submit(new FileRequest.Close(incidentId, "", null)));
    line.waitUntil(
        () ->
            !line.north().incidents().incident(incidentId).orElseThrow().closings().by().isEmpty(),
        "North sees South's closing statement");
    assertSucceeded(line.north().submit(new FileRequest.Close(incidentId, "All is said.", null)));
    line.waitUntil(
        () ->
            tryExportBundle(line.north(), incidentId)
                .map(bytes -> readFileAsText(bytes, "derived/report.html"))
                .filter(report ->
                    report.contains("We kept our heading.")
                        && report.contains("signed by all")
                        && report.contains("Closed since "))
                .isPresent(),
        "the bundle contains all statements");
    return line.north().bundles().exportIncident(incidentId, true).content().toByteArray();
  }

  /** Returns the bundle of an incident, or empty if it cannot be exported yet. */
  public static Optional<byte[]> tryExportBundle(LineApi api, String incidentId) {
    return tryExportBundle(api, incidentId, false);
  }

  /**
   * Works like {@link #tryExportBundle(LineApi, String)}, and can include files that were not
   * handed over.
   */
  public static Optional<byte[]> tryExportBundle(
      LineApi api, String incidentId, boolean withPrivateFiles) {
    try {
      return Optional.of(
          api.bundles().exportIncident(incidentId, withPrivateFiles).content().toByteArray());
    } catch (RefusedException e) {
      return Optional.empty();
    } catch (java.io.IOException e) {
      throw new AssertionError(e);
    }
  }

  static String readFileAsText(byte[] archive, String fileName) {
    try {
      return new String(
          Archive.unpack(archive).getOrDefault(fileName, new byte[0]), StandardCharsets.UTF_8);
    } catch (Archive.InvalidBundleException e) {
      throw new AssertionError(e);
    }
  }

  public static Map<String, PublicKey> rootKeys(Path folder) throws Exception {
    Map<String, PublicKey> rootKeysByParty = new TreeMap<>();
    for (String party : List.of(NORTH, SOUTH)) {
      PartyKeys keys =
          PartyKeys.openOrGenerate(folder.resolve(party).resolve("keys"), new SecureRandom());
      rootKeysByParty.put(party, keys.root().publicKey());
    }
    return rootKeysByParty;
  }

  @Test
  void bundleShowsHiddenCharactersAndLiftings() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      LineApi north = line.north();
      String stop =
          Objects.requireNonNull(
              north.submit(MessageRequest.Send.toAll(MessageKind.STOP, null, null)).id());
      String lift = Objects.requireNonNull(north.submit(new MessageRequest.Lift(stop)).id());
      line.waitUntil(
          () -> north.messages().message(lift).orElseThrow().index() != null,
          "the lifting is recorded");
      String level = "FL\u202e013";
      String incidentId =
          Objects.requireNonNull(
              assertSucceeded(
                      north.submit(
                          new IncidentRequest.Open(
                              level,
                              isoTimeMinutesFromNow(-2),
                              isoTimeMinutesFromNow(-1),
                              null,
                              null,
                              null,
                              "At " + level,
                              List.of())))
                  .id());
      line.waitUntil(
          () -> tryExportBundle(north, incidentId).isPresent(), "the bundle can be exported");

      byte[] archive = north.bundles().exportIncident(incidentId).content().toByteArray();

      for (String fileName : List.of("derived/report.html", "derived/timeline.csv")) {
        assertThat(readFileAsText(archive, fileName))
            .contains("FL⟦U+202E⟧013", "lifts " + stop.substring(0, 12))
            .doesNotContain("\u202e");
      }
      assertThat(readFileAsText(archive, "derived/timeline.csv"))
          .contains("north,LIFTING,ok", "\r\n");
      assertThat(new BundleCheck(Archive.unpack(archive), rootKeys(folder)).run().fault()).isNull();
    }
  }

  @Test
  void intactBundleVerifiesAndEveryModifiedFileIsNamed() throws Exception {
    byte[] archive;
    try (TwoNodes line = new TwoNodes(folder).start()) {
      archive = createIncidentBundle(line);
    }
    Map<String, PublicKey> rootKeysByParty = rootKeys(folder);
    SortedMap<String, byte[]> files = Archive.unpack(archive);
    BundleCheck.Result intact = new BundleCheck(files, rootKeysByParty).run();
    assertThat(intact.fault()).isNull();
    assertThat(readFileAsText(archive, "BUNDLE")).startsWith("hotline/6 incident bundle\n");
    assertThat(intact.accusations()).isEmpty();
    assertThat(intact.held()).anyMatch(each -> each.startsWith("1 volumes opened"));
    assertThat(readFileAsText(archive, "derived/report.html"))
        .contains("They came too close &lt;b&gt;&amp; fast&lt;/b&gt;.", "Not what we saw.")
        .contains("every party has nothing left to say.", "overdue at the last statement")
        .containsPattern("<h1>Incident I-[2-9A-Z]{5}: Near pass</h1>")
        .containsPattern("opens volume 0 of notice N-[2-9A-Z]{5} \\([0-9a-f]{12}\\)");
    assertThat(readFileAsText(archive, "derived/timeline.csv"))
        .contains("puts as a fact: “Both were airborne.”", "south,AGREE,ok,\"signs ")
        .doesNotContain("\"FACT\"", "\"AGREE\"");
    assertThat(readFileAsText(archive, "derived/tracks.geojson"))
        .contains("[8.000000000,47.000000000],[8.100000000,47.100000000]");
    assertThat(readFileAsText(archive, "derived/volumes.geojson")).contains("\"radiusMm\":9260000");

    // A change to any file is detected, even if the manifest is regenerated.
    for (String name : files.keySet()) {
      SortedMap<String, byte[]> changed = new TreeMap<>(files);
      byte[] bytes = files.get(name).clone();
      bytes[bytes.length / 2] ^= 1;
      changed.put(name, bytes);
      String fault = new BundleCheck(changed, rootKeysByParty).run().fault();
      // A changed digest in the manifest is indistinguishable from a changed file.
      assertThat(fault).as(name).isNotNull();
      if (!name.equals("BUNDLE")) {
        assertThat(fault).startsWith(name);
        changed.put("BUNDLE", regenerateManifest(changed));
        assertThat(new BundleCheck(changed, rootKeysByParty).run().fault()).as(name).isNotNull();
      }
      SortedMap<String, byte[]> withoutFile = new TreeMap<>(files);
      withoutFile.remove(name);
      assertThat(new BundleCheck(withoutFile, rootKeysByParty).run().fault())
          .as(name)
          .contains(name);
    }
    SortedMap<String, byte[]> withExtraFile = new TreeMap<>(files);
    withExtraFile.put("derived/more.csv", new byte[] {1});
    assertThat(new BundleCheck(withExtraFile, rootKeysByParty).run().fault())
        .startsWith("derived/more.csv");
    Map<String, PublicKey> foreign = new TreeMap<>(rootKeysByParty);
    foreign.put(NORTH, rootKeysByParty.get(SOUTH));
    assertThat(new BundleCheck(files, foreign).run().fault()).contains("root key of north");
    assertThat(new BundleCheck(files, Map.of()).run().open()).hasSizeGreaterThanOrEqualTo(2);
    SortedMap<String, byte[]> withoutCompleteRange = new TreeMap<>(files);
    withoutCompleteRange.put(
        "BUNDLE",
        readFileAsText(archive, "BUNDLE")
            .replaceFirst("complete [0-9]+ [0-9]+", "complete 0 0")
            .getBytes(StandardCharsets.US_ASCII));
    assertThat(intact.held()).anyMatch(each -> each.startsWith("no entry from"));
    assertThat(new BundleCheck(withoutCompleteRange, rootKeysByParty).run())
        .satisfies(
            empty -> assertThat(empty.held()).noneMatch(each -> each.startsWith("no entry from")),
            empty ->
                assertThat(empty.open())
                    .anyMatch(each -> each.contains("no gap-free range of entries")));
  }

  /**
   * An export omits unconfirmed entries that were recorded after the incident. It is refused while
   * entries recorded during the incident are unconfirmed.
   */
  @Test
  void unconfirmedEntriesAfterTheIncidentDoNotBlockExport() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String incidentId = openIncident(line.north(), -2, -1);
      line.waitUntil(
          () -> tryExportBundle(line.north(), incidentId).isPresent(),
          "the first bundle can be exported");
      String ongoingIncident = openIncident(line.north(), -2, 1);
      line.waitUntil(
          () -> tryExportBundle(line.north(), ongoingIncident).isPresent(),
          "the second bundle can be exported");
      line.stop(SOUTH);
      assertSucceeded(
          line.north().submit(MessageRequest.Send.toAll(MessageKind.TEXT, "And then.", "en")));
      assertThat(tryExportBundle(line.north(), incidentId)).as("after the event").isPresent();
      assertThat(tryExportBundle(line.north(), ongoingIncident)).as("during the event").isEmpty();
    }
  }

  @Test
  void nonHostPartyOfThreeExportsValidBundle() throws Exception {
    try (ThreeNodes line = new ThreeNodes(folder)) {
      String incidentId = openIncident(line.api(NORTH), -2, -1);
      line.waitUntil(
          () -> tryExportBundle(line.api(ThreeNodes.EAST), incidentId).isPresent(),
          "East can export the bundle");
      byte[] bundle = tryExportBundle(line.api(ThreeNodes.EAST), incidentId).orElseThrow();
      assertThat(new BundleCheck(Archive.unpack(bundle), rootKeys(folder)).run())
          .satisfies(
              check -> assertThat(check.fault()).isNull(),
              check -> assertThat(check.held()).anyMatch(each -> each.contains("cosigned by east")),
              check ->
                  assertThat(check.held()).anyMatch(each -> each.contains("cosigned by south")));
    }
  }

  public static String openIncident(LineApi api, int startMinutesFromNow, int endMinutesFromNow) {
    return Objects.requireNonNull(
        assertSucceeded(
                api.submit(
                    new IncidentRequest.Open(
                        "Near pass",
                        isoTimeMinutesFromNow(startMinutesFromNow),
                        isoTimeMinutesFromNow(endMinutesFromNow),
                        null,
                        null,
                        null,
                        "Words.",
                        List.of())))
            .id());
  }

  /**
   * Tests bundles that are forged without editing any file: two files are swapped, a file is taken
   * from another line's bundle, or a bundle is nested in another.
   */
  @Test
  void swappedForeignOrNestedFilesAreDetected() throws Exception {
    byte[] archive;
    byte[] other;
    try (TwoNodes line = new TwoNodes(folder.resolve("one")).start()) {
      archive = createIncidentBundle(line);
    }
    try (TwoNodes line = TwoNodes.withOtherKeys(folder.resolve("other")).start()) {
      other = createIncidentBundle(line);
    }
    Map<String, PublicKey> rootKeysByParty = rootKeys(folder.resolve("one"));
    SortedMap<String, byte[]> files = Archive.unpack(archive);
    SortedMap<String, byte[]> foreign = Archive.unpack(other);
    List<String> entries =
        files.keySet().stream().filter(each -> each.startsWith("entries/")).toList();
    List<String> outcomes =
        files.keySet().stream().filter(each -> each.startsWith("outcomes/")).toList();
    for (List<String> names : List.of(entries, outcomes)) {
      SortedMap<String, byte[]> swapped = new TreeMap<>(files);
      swapped.put(names.get(2), files.get(names.get(3)));
      swapped.put(names.get(3), files.get(names.get(2)));
      assertThat(findFaultWithRegeneratedManifest(swapped, rootKeysByParty))
          .startsWith(names.get(2));
    }
    for (String name : List.of("genesis.cbor", entries.getLast(), outcomes.getLast())) {
      SortedMap<String, byte[]> mixed = new TreeMap<>(files);
      mixed.put(name, foreign.getOrDefault(name, foreign.get("entries/000000000003.tlog-proof")));
      assertThat(findFaultWithRegeneratedManifest(mixed, rootKeysByParty)).as(name).isNotNull();
    }
    assertThat(new BundleCheck(foreign, rootKeysByParty).run().fault()).startsWith("genesis.cbor");
    SortedMap<String, byte[]> nested = new TreeMap<>(files);
    String inner = "evidence/" + Merkle.plain(archive).hex();
    nested.put(inner, archive);
    assertThat(new BundleCheck(nested, rootKeysByParty).run().fault()).startsWith(inner);
    nested.put("BUNDLE", manifestWithEntry(nested, inner));
    assertThat(new BundleCheck(nested, rootKeysByParty).run().fault()).isNotNull();
    assertNotABundle(zipInReverseOrder(files), "canonical form");
  }

  private static @Nullable String findFaultWithRegeneratedManifest(
      SortedMap<String, byte[]> files, Map<String, PublicKey> rootKeysByParty) {
    files.put("BUNDLE", regenerateManifest(files));
    return new BundleCheck(files, rootKeysByParty).run().fault();
  }

  @Test
  void archiveIsIdenticalInEveryTimeZone() {
    SortedMap<String, byte[]> files = new TreeMap<>(Map.of("BUNDLE", new byte[] {1, 2, 3}));
    byte[] expected = Archive.pack(files);
    TimeZone zone = TimeZone.getDefault();
    try {
      for (String other : List.of("UTC", "Asia/Damascus", "America/New_York")) {
        TimeZone.setDefault(TimeZone.getTimeZone(other));
        assertThat(Archive.pack(files)).as(other).isEqualTo(expected);
      }
    } finally {
      TimeZone.setDefault(zone);
    }
  }

  @Test
  void archivesThatAreNotBundlesAreRejected() throws Exception {
    byte[] good = Archive.pack(new TreeMap<>(Map.of("BUNDLE", new byte[] {1, 2, 3})));
    assertThat(Archive.unpack(good)).containsOnlyKeys("BUNDLE");
    for (String name :
        List.of(
            "../BUNDLE", "/BUNDLE", "entries/../BUNDLE", "bundle.zip", "derived/a.sh", "BUNDLE ")) {
      assertNotABundle(
          createZip(Map.of(name, new byte[9]), ZipEntry.STORED), "invalid file name in the bundle");
    }
    assertNotABundle(
        createZip(Map.of("BUNDLE", new byte[1 << 20]), ZipEntry.DEFLATED), "is compressed");
    byte[] changed = good.clone();
    changed[new String(good, StandardCharsets.ISO_8859_1).indexOf("\1\2\3")] ^= 1;
    assertNotABundle(changed, "BUNDLE was changed or damaged");
    byte[] longer = java.util.Arrays.copyOf(good, good.length + 1);
    assertNotABundle(longer, "canonical form");
    byte[] shorter = java.util.Arrays.copyOf(good, good.length - 1);
    assertNotABundle(shorter, "");
    byte[] prefixed = new byte[good.length + 5];
    System.arraycopy(good, 0, prefixed, 5, good.length);
    assertNotABundle(prefixed, "");
    assertNotABundle(new byte[0], "not a ZIP archive");
    assertNotABundle("PK".getBytes(StandardCharsets.US_ASCII), "not a ZIP archive");
  }

  private static void assertNotABundle(byte[] archive, String expectedMessage) {
    assertThatThrownBy(() -> Archive.unpack(archive))
        .isInstanceOf(Archive.InvalidBundleException.class)
        .hasMessageContaining(expectedMessage);
  }
}
