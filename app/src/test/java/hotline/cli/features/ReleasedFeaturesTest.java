package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import hotline.testkit.Released;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that the current build opens the lines on which the releases have used their features.
 * Each test names the releases that have recorded its line. Only the tests in real time use the
 * stored certificates; the others run without TLS.
 */
@GateTest
@Timeout(600)
class ReleasedFeaturesTest {
  @ParameterizedTest
  @EnumSource(from = "V0_3_0")
  @RealTime
  void everyKindOfStoredDataOpensWhole(Released release, @TempDir Path folder) throws Exception {
    release.unpackZip("folders.zip", folder);
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      // Sessions expire by the system's clock, so they are dated to the present.
      site.edit(
          "south/sessions.json",
          text -> text.replaceAll("(\"(?:opened|acted)\" ?: ?\")[^\"]+", "$1" + Instant.now()));
      EveryFeatureCheck.assertOpensWhole(site);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_4_0", to = "V0_9_0")
  @RealTime
  void lineUnderRules3OpensWhole(Released release, @TempDir Path folder) throws Exception {
    release.unpackZip("sharing.zip", folder);
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      SharingCheck.assertOpensWhole(site);
      assertThat(site.run("south", "rules").get("inForce").asInt()).isEqualTo(3);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_5_0", to = "V0_9_0")
  void lineUnderRules4OpensWhole(Released release, @TempDir Path folder) throws Exception {
    release.unpackZip("rules-4.zip", folder);
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      Rules4Line.assertOpensWhole(site);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_5_0", to = "V0_9_0")
  void lineWithTheUrgentProfileOpensWhole(Released release, @TempDir Path folder) throws Exception {
    release.unpackZip("urgent-profile.zip", folder);
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      UrgentProfileLine.assertOpensWhole(site);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_6_0", to = "V0_9_0")
  void storedDangersAndCrossingsOpenWhole(Released release, @TempDir Path folder) throws Exception {
    release.unpackZip("traffic.zip", folder);
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      TrafficLine.assertOpensWhole(site);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_7_0", to = "V0_9_0")
  @RealTime
  void stripsAndReleasesOpenWhole(Released release, @TempDir Path folder) throws Exception {
    release.unpackZip("strips.zip", folder);
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      StripLine.assertOpensWhole(site);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_8_0", to = "V0_9_0")
  void broadAndRetimedFlightsOpenWhole(Released release, @TempDir Path folder) throws Exception {
    release.unpackZip("broad.zip", folder);
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      BroadLine.assertOpensWhole(site);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_8_0", to = "V0_9_0")
  void transfersAndDeclinedFindingsOpenWhole(Released release, @TempDir Path folder)
      throws Exception {
    release.unpackZip("evidence.zip", folder);
    // A node treats the modification time of a sealed file as the time of its receipt.
    FileTime received = FileTime.from(release.timeAtWhichStoredDataIsValid());
    for (String name : List.of("south/sealed", "east/transfers")) {
      try (Stream<Path> files = Files.walk(folder.resolve(name))) {
        for (Path file : files.toList()) {
          Files.setLastModifiedTime(file, received);
        }
      }
    }
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      EvidenceLine.assertOpensWhole(site);
    }
  }

  @ParameterizedTest
  @EnumSource(names = "V0_9_0")
  void sortiesAndTheirPrivateStateOpenWhole(Released release, @TempDir Path folder)
      throws Exception {
    release.unpackZip("sorties.zip", folder);
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      SortieLine.assertOpensWhole(site);
    }
  }

  @ParameterizedTest
  @CsvSource({"V0_10_0, 4", "V0_11_0, 5"})
  void takeOffsChangesAndArrangementsOpenWhole(
      Released release, int bundleVersion, @TempDir Path folder) throws Exception {
    release.unpackZip("changes.zip", folder);
    assertBundleHasVersion(folder, bundleVersion);
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      ChangesLine.assertOpensWhole(site);
    }
  }

  @ParameterizedTest
  @EnumSource(names = "V0_11_0")
  void factsQueuedChangesAndRenewalsOpenWhole(Released release, @TempDir Path folder)
      throws Exception {
    release.unpackZip("facts.zip", folder);
    assertBundleHasVersion(folder, 5);
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      FactsLine.assertOpensWhole(site);
    }
  }

  @ParameterizedTest
  @EnumSource(names = "V0_11_0")
  void recoveryCopyRestoresTheFlights(Released release, @TempDir Path folder) throws Exception {
    release.unpackZip("facts.zip", folder);
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      FactsLine.assertRecoversFromCopy(site);
    }
  }

  private static void assertBundleHasVersion(Path folder, int version) throws IOException {
    try (FileSystem bundle = FileSystems.newFileSystem(folder.resolve("incident.zip"))) {
      assertThat(Files.readString(bundle.getPath("BUNDLE"))).startsWith("hotline/" + version + " ");
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_7_0", to = "V0_9_0")
  void trialRemainsATrial(Released release, @TempDir Path folder) throws Exception {
    release.unpackZip("trial.zip", folder);
    TrialFixture.assertOpensWhole(Build.Current.atTimeOf(release), folder);
  }
}
