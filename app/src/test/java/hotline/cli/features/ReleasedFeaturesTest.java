package hotline.cli.features;

import hotline.testkit.GateTest;
import hotline.testkit.Released;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that the current build opens a line on which a release has used every feature. */
@GateTest
@Timeout(600)
class ReleasedFeaturesTest {
  @ParameterizedTest
  @EnumSource(from = "V0_3_0")
  void everyKindOfStoredDataOpensWhole(Released release, @TempDir Path folder) throws Exception {
    release.unpackZip("folders.zip", folder);
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      // Sessions expire by the system's clock, so they are dated to the present.
      site.edit(
          "south/sessions.json",
          text -> text.replaceAll("(\"(?:opened|acted)\" ?: ?\")[^\"]+", "$1" + Instant.now()));
      EveryFeatureCheck.assertOpensWhole(site, false);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_4_0")
  void lineUnderRules3OpensWhole(Released release, @TempDir Path folder) throws Exception {
    release.unpackZip("sharing.zip", folder);
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      SharingCheck.assertOpensWhole(site);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_5_0")
  void lineUnderRules4OpensWhole(Released release, @TempDir Path folder) throws Exception {
    release.unpackZip("rules-4.zip", folder);
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      Rules4Line.assertOpensWhole(site, false);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_5_0")
  void lineWithTheUrgentProfileOpensWhole(Released release, @TempDir Path folder) throws Exception {
    release.unpackZip("urgent-profile.zip", folder);
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      UrgentProfileLine.assertOpensWhole(site, false);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_6_0")
  void storedDangersAndCrossingsOpenWhole(Released release, @TempDir Path folder) throws Exception {
    release.unpackZip("traffic.zip", folder);
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      TrafficLine.assertOpensWhole(site);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_7_0")
  void stripsAndReleasesOpenWhole(Released release, @TempDir Path folder) throws Exception {
    release.unpackZip("strips.zip", folder);
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      StripLine.assertOpensWhole(site, false);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_8_0")
  void broadAndRetimedFlightsOpenWhole(Released release, @TempDir Path folder) throws Exception {
    release.unpackZip("broad.zip", folder);
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      BroadLine.assertOpensWhole(site, false);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_8_0")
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
      EvidenceLine.assertOpensWhole(site, false);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_9_0")
  void sortiesAndTheirPrivateStateOpenWhole(Released release, @TempDir Path folder)
      throws Exception {
    release.unpackZip("sorties.zip", folder);
    try (LineSite site = new LineSite(Build.Current.atTimeOf(release), folder)) {
      SortieLine.assertOpensWhole(site, false);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_7_0")
  void trialRemainsATrial(Released release, @TempDir Path folder) throws Exception {
    release.unpackZip("trial.zip", folder);
    TrialFixture.assertOpensWhole(Build.Current.atTimeOf(release), folder);
  }
}
