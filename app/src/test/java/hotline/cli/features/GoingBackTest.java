package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import hotline.testkit.LongTest;
import hotline.testkit.ProjectRoot;
import hotline.testkit.Released;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Starts earlier releases on a line on which the current build has used every feature, as
 * docs/operations/going-back.md and older-releases.md describe. The releases are built from the Git
 * history.
 */
@LongTest
@Timeout(1_800)
class GoingBackTest {
  private static final Build CURRENT = new Build.Current(InstantSource.system());
  private static final List<String> PARTIES = List.of("south", "east");

  @TempDir private Path line;

  private void useEveryFeature() throws Exception {
    try (LineSite site = new LineSite(CURRENT, line)) {
      EveryFeatureWriter.write(site);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_4_0")
  void releaseOpensALineUnderRules3(Released release) throws Exception {
    try (LineSite site = new LineSite(CURRENT, line)) {
      Rules3Writer.write(site);
    }
    try (ReleaseBuild build = ReleaseBuild.obtain(release);
        LineSite site = new LineSite(build, line)) {
      Rules3Check.assertOpensWhole(site);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_5_0")
  void releaseOpensALineUnderRules4(Released release) throws Exception {
    try (LineSite site = new LineSite(CURRENT, line)) {
      Rules4Line.write(site);
    }
    try (ReleaseBuild build = ReleaseBuild.obtain(release);
        LineSite site = new LineSite(build, line)) {
      Rules4Line.assertOpensWhole(site, true);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_5_0")
  void releaseOpensALineWithTheUrgentProfile(Released release) throws Exception {
    try (LineSite site = new LineSite(CURRENT, line)) {
      UrgentProfileLine.write(site);
    }
    try (ReleaseBuild build = ReleaseBuild.obtain(release);
        LineSite site = new LineSite(build, line)) {
      UrgentProfileLine.assertOpensWhole(site, true);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_6_0")
  void releaseOpensStoredDangersAndCrossings(Released release) throws Exception {
    try (LineSite site = new LineSite(CURRENT, line)) {
      TrafficLine.write(site);
    }
    try (ReleaseBuild build = ReleaseBuild.obtain(release);
        LineSite site = new LineSite(build, line)) {
      TrafficLine.assertOpensWhole(site);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_7_0")
  void releaseOpensStripsAndReleases(Released release) throws Exception {
    try (LineSite site = new LineSite(CURRENT, line)) {
      StripLine.write(site);
    }
    try (ReleaseBuild build = ReleaseBuild.obtain(release);
        LineSite site = new LineSite(build, line)) {
      StripLine.assertOpensWhole(site, true);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_8_0")
  void releaseOpensBroadFlightsAndKeepsTheirRoutesPrivate(Released release) throws Exception {
    try (LineSite site = new LineSite(CURRENT, line)) {
      BroadLine.write(site);
    }
    try (ReleaseBuild build = ReleaseBuild.obtain(release);
        LineSite site = new LineSite(build, line)) {
      BroadLine.assertOpensWhole(site, true);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_8_0")
  void releaseOpensTransfersAndDeclinedFindings(Released release) throws Exception {
    try (LineSite site = new LineSite(CURRENT, line)) {
      EvidenceLine.write(site);
    }
    try (ReleaseBuild build = ReleaseBuild.obtain(release);
        LineSite site = new LineSite(build, line)) {
      EvidenceLine.assertOpensWhole(site, true);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_9_0")
  void releaseOpensSortiesAndTheirPrivateState(Released release) throws Exception {
    try (LineSite site = new LineSite(CURRENT, line)) {
      SortieLine.write(site);
    }
    try (ReleaseBuild build = ReleaseBuild.obtain(release);
        LineSite site = new LineSite(build, line)) {
      SortieLine.assertOpensWhole(site, true);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_3_0")
  void releaseOpensEverythingAndRetainsEveryRestriction(Released release) throws Exception {
    useEveryFeature();
    try (ReleaseBuild build = ReleaseBuild.obtain(release);
        LineSite site = new LineSite(build, line)) {
      EveryFeatureCheck.assertOpensWhole(site, true);

      site.stop("south");
      site.edit("south/hotline.toml", text -> "a-later-restriction = true\n" + text);
      assertThatIOException()
          .as("a setting is never ignored")
          .isThrownBy(() -> site.start("south"))
          .withMessageContaining("a-later-restriction");
    }
  }

  @Test
  void release020WorksAfterTheManualStepAndAdmitsNobodyElse() throws Exception {
    useEveryFeature();
    String settings;
    try (ReleaseBuild release = ReleaseBuild.obtain(Released.V0_2_0);
        LineSite site = new LineSite(release, line)) {
      site.relocate();
      settings = site.read("south/hotline.toml");
      assertThatIOException()
          .isThrownBy(() -> site.start("south"))
          .withMessageContaining("hotline.toml");
      for (String party : PARTIES) {
        site.edit(party + "/hotline.toml", GoingBackTest::withoutSettingsAfter020);
      }
      site.start("south", "east");
      assertThat(site.visit("south").signIn("duty")).as("without the manual step").isFalse();
      EveryFeatureCheck.assertRevokedAccessIsRefused(site);

      site.stop("south");
      runManualStep(site, "Single sign-on and 0.2.0");
      site.start("south");
      assertThat(site.visit("south").signIn("duty")).isTrue();
      EveryFeatureCheck.assertRevokedAccessIsRefused(site);
      assertLaterCredentialsAreRefused(site);
      assertThat(site.run("south", "message open").toString()).contains("Still in effect.");
      assertThat(site.run("south", "notice list").findValuesAsString("label"))
          .contains("CARRIED", "LOW", "SHEET");
      assertThat(site.run("south", "status words").toString()).contains("SUSPENDED");
      EveryFeatureCheck.assertLineContinues(site);
    }
    try (LineSite site = new LineSite(CURRENT, line)) {
      site.edit("south/hotline.toml", _ -> settings + "\n");
      site.relocate();
      runManualStep(site, "Upgrading again from 0.2.0");
      site.start("south", "east");
      EveryFeatureCheck.assertRevokedAccessIsRefused(site);
      EveryFeatureCheck.assertProviderUsersRetainTheirAccounts(site);
      assertThat(site.run("south", "conflict locks")).hasSize(1);
      EveryFeatureCheck.assertLineContinues(site);
    }
  }

  private static void assertLaterCredentialsAreRefused(LineSite site) throws Exception {
    SiteVisitor visitor = site.visit("south");
    assertThat(visitor.statusWithToken("GET", "line", site.read("reader.token"))).isEqualTo(401);
    assertThat(visitor.get(site.read("liaison.layer") + "notices.geojson").statusCode())
        .isNotEqualTo(200);
    assertThat(visitor.withCookies(site.read("admitted.cookies")).isAdmitted()).isFalse();
  }

  private static String withoutSettingsAfter020(String settings) {
    return settings
        .replaceAll("(?m)^(public-url|admin-page) = .*\n", "")
        .replaceFirst("(?s)\n\\[terrain].*", "\n");
  }

  /** Runs the commands that a section of the manual prints, in South's data folder. */
  private static void runManualStep(LineSite site, String heading) throws IOException {
    String script =
        Files.readString(ProjectRoot.resolve("docs/operations/older-releases.md"))
            .lines()
            .dropWhile(each -> !each.equals("### " + heading))
            .skip(1)
            .takeWhile(each -> !each.startsWith("#"))
            .filter(each -> each.startsWith("    "))
            .collect(Collectors.joining("\n"));
    assertThat(script).contains("jq");
    Path log = site.path("step.log");
    Process shell =
        new ProcessBuilder("sh", "-ec", script)
            .directory(site.path("south").toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    assertThat(shell.onExit().join().exitValue()).as(Files.readString(log)).isZero();
  }
}
