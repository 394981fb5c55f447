package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that a build opens a line that {@link EveryFeatureWriter} wrote with another build: all
 * data is whole, every restriction still applies, and the line continues.
 */
final class EveryFeatureCheck {
  private final LineSite site;

  private EveryFeatureCheck(LineSite site) {
    this.site = site;
  }

  /** Starts the site's nodes and runs all checks. */
  static void assertOpensWhole(LineSite site) throws Exception {
    EveryFeatureCheck check = new EveryFeatureCheck(site);
    site.relocate();
    assertAll(
        check::assertEncryptedBackupIsRestored,
        check::stateTerrainAccuracy,
        () -> site.start("south", "east"),
        () -> Reading.assertUnchanged(site, 21),
        check::assertCallIsWhole,
        check::assertFlightsAndStopsStillApply,
        check::assertConnectorsWork,
        check::assertRevokedAccessIsRefused,
        check::assertGrantedAccessWorks,
        check::assertProviderUsersRetainTheirAccounts,
        () -> assertLineContinues(site));
  }

  private void assertEncryptedBackupIsRestored() throws IOException {
    assertThat(
            site.attempt(
                    "refused", "restore FOLDER/south.zip.gpg --passphrase-file FOLDER/call.txt")
                .code())
        .as("a wrong passphrase")
        .isNotZero();
    site.run("restored", "restore FOLDER/south.zip.gpg --passphrase-file FOLDER/password.txt");
    assertThat(site.run("", "record verify FOLDER/restored").get("entries").asLong()).isPositive();
    Stream<String> names =
        Stream.of("officers/accounts.json", "officers/tokens.json", "layers.json", "dted", "calls");
    // Releases up to 0.7.0 write no transfers, and those up to 0.9.0 no points.
    Stream<String> transfers =
        Stream.of("transfers", "points.json")
            .filter(each -> Files.exists(site.path("south/" + each)));
    for (String name : Stream.concat(names, transfers).toList()) {
      try (Stream<Path> files = Files.walk(site.path("south/" + name))) {
        assertThat(files.filter(Files::isRegularFile))
            .isNotEmpty()
            .allSatisfy(file ->
                assertThat(site.path("restored").resolve(site.path("south").relativize(file)))
                    .hasSameBinaryContentAs(file));
      }
    }
  }

  /** Writes the accuracy of 9 m, which 0.3.0 assumed for all terrain, into the terrain file. */
  private void stateTerrainAccuracy() throws IOException {
    Path tile = site.path("south/dted/8_46.dt0");
    byte[] bytes = Files.readAllBytes(tile);
    System.arraycopy("0009".getBytes(StandardCharsets.US_ASCII), 0, bytes, 28, 4);
    Files.write(tile, bytes);
  }

  private void assertCallIsWhole() throws IOException {
    String call = site.read("call.txt");
    site.run("south", "call export --out FOLDER/again.opus " + call);
    assertThat(site.path("again.opus")).hasSameBinaryContentAs(site.path("second.opus"));
    site.run("east", "call prove --out FOLDER/again.proof " + call);
    String verify = "proof verify --genesis FOLDER/south/genesis.cbor --terms FOLDER/second.terms";
    assertThat(site.run("", verify + " FOLDER/again.proof").toString())
        .contains("The stream of south is complete", "The stream of east is complete");
  }

  private void assertFlightsAndStopsStillApply() throws IOException {
    site.await(
        "south", "conflict list", all -> all.findValuesAsString("certainty").contains("EXACT"));
    site.await("south", "status show", status -> status.toString().contains("former-stop-"));
    assertThat(site.run("south", "message open").toString()).contains("Still in effect.");
    assertThat(site.run("south", "notice list").findValuesAsString("label"))
        .contains("CARRIED", "LOW", "SHEET");
    assertThat(site.run("south", "notice import FOLDER/plan.csv").toString()).contains("UNCHANGED");
  }

  private void assertConnectorsWork() throws IOException {
    assertThat(site.run("south", "connector list").findValuesAsString("name"))
        .containsExactlyInAnyOrder("pager", "tak");
    assertThat(site.run("south", "feed list").findValuesAsString("name")).containsExactly("tak");
    site.run("south", "connector test pager");
    assertThat(site.pager.requests()).isNotEmpty();
  }

  /** Asserts that South's node admits nobody whom the build that wrote the line refused. */
  private void assertRevokedAccessIsRefused() throws Exception {
    SiteVisitor stranger = site.visit("south");
    assertThat(stranger.isAdmitted()).as("a visitor who has not signed in").isFalse();
    assertThat(stranger.signIn("disabled")).as("a disabled account").isFalse();
    assertThat(stranger.signIn("sso-admitted")).as("a provider's user with a password").isFalse();
    for (String name : List.of("barred", "signed-out")) {
      SiteVisitor desk = site.visit("south").withCookies(site.read(name + ".cookies"));
      assertThat(desk.isAdmitted()).as("the session of %s", name).isFalse();
    }
    for (String name : List.of("revoked.token", "rotated.token")) {
      assertThat(stranger.statusWithToken("GET", "line", site.read(name))).as(name).isEqualTo(401);
    }
    assertThat(stranger.statusWithToken("POST", "stop", site.read("reader.token")))
        .as("a request outside the token's scope")
        .isIn(401, 403);
    assertThat(stranger.get(site.read("revoked.layer") + "notices.geojson").statusCode())
        .isNotEqualTo(200);
  }

  private void assertGrantedAccessWorks() throws Exception {
    SiteVisitor program = site.visit("south");
    assertThat(program.statusWithToken("GET", "line", site.read("reader.token"))).isEqualTo(200);
    assertThat(program.get(site.read("liaison.layer") + "notices.geojson").body())
        .as("a layer without exact volumes")
        .contains("approximate", "Alps")
        .doesNotContain("CARRIED");
    assertThat(site.visit("south").signIn("duty")).isTrue();
    assertThat(site.visit("south").withCookies(site.read("admitted.cookies")).isAdmitted())
        .as("a session from single sign-on")
        .isTrue();
    assertThat(site.run("south", "officer audit --limit 500").toString())
        .contains("sso-added", "token-revoked", "token-rotated", "recording-exported");
  }

  /** The provider has a new port, so this follows the manual's advice for a new issuer URL. */
  private void assertProviderUsersRetainTheirAccounts() throws Exception {
    int accountCount = site.run("south", "officer list").size();
    site.edit(
        "south/officers/accounts.json",
        text -> text.replaceAll("http://localhost:\\d+", site.provider.issuer()) + "\n");
    assertThat(site.visit("south").signInAtProvider(site, "admitted")).isTrue();
    assertThat(site.visit("south").signInAtProvider(site, "barred")).isFalse();
    assertThat(site.run("south", "officer list")).hasSize(accountCount);
  }

  /** Asserts that a new message reaches East, and that both parties confirm the record. */
  static void assertLineContinues(LineSite site) throws IOException {
    String id = site.run("south", "message send text Again.").get("id").asString();
    site.await("east", "message list", all -> all.toString().contains(id));
    site.awaitConfirmedRecord();
  }
}
