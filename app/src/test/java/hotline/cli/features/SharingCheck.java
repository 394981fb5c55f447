package hotline.cli.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import tools.jackson.databind.JsonNode;

/** Checks that a build opens a line that {@link SharingWriter} wrote with another build. */
final class SharingCheck {
  private final LineSite site;

  private SharingCheck(LineSite site) {
    this.site = site;
  }

  /** Starts the site's nodes and runs all checks. */
  static void assertOpensWhole(LineSite site) throws Exception {
    SharingCheck check = new SharingCheck(site);
    site.relocate();
    // Without its certificate, East's node must issue a new one from the stored authority.
    Files.delete(site.path("east/tls/browser.pem"));
    site.start("east", "south");
    assertAll(
        check::assertTermsProvideForSharing,
        check::assertBrowsersTrustTheNewCertificate,
        check::assertPositionsAreWhole,
        () -> site.await("south", "status todo", list -> hasSuspension(list, false)),
        check::assertKeyIsRemembered,
        check::assertInterruptedPlanTakesEffect,
        () -> EveryFeatureCheck.assertLineContinues(site));
  }

  /** Returns whether a to-do list shows a suspension that sounds, or one that is silent. */
  static boolean hasSuspension(JsonNode list, boolean sounding) {
    return list.valueStream()
        .anyMatch(item ->
            item.get("kind").asString().equals("SUSPENSION")
                && item.get("sounding").asBoolean() == sounding);
  }

  /** Posts a declaration to South's node, always with the same idempotency key. */
  static JsonNode declareWithKey(LineSite site, String request) throws Exception {
    return site.visit("south")
        .call(
            site.read("south/api.token"),
            "notices",
            request,
            "Idempotency-Key",
            SharingWriter.IDEMPOTENCY_KEY);
  }

  private void assertTermsProvideForSharing() throws IOException {
    assertThat(site.run("south", "positions show").get("links").findValuesAsString("party"))
        .containsExactly("east");
  }

  private void assertBrowsersTrustTheNewCertificate() throws Exception {
    assertThat(site.path("east/tls/browser-ca.crt"))
        .hasSameBinaryContentAs(site.path("imported-ca.crt"));
    readCertificate("east/tls/page.crt").verify(readCertificate("imported-ca.crt").getPublicKey());
  }

  private Certificate readCertificate(String name) throws IOException, CertificateException {
    try (InputStream in = Files.newInputStream(site.path(name))) {
      return CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
  }

  private void assertPositionsAreWhole() throws IOException {
    String from = site.read("positions-from.txt");
    site.run("south", "positions export east --out FOLDER/again.txt --from " + from);
    assertThat(site.read("again.txt")).isNotEmpty().isEqualTo(site.read("positions.txt"));
  }

  private void assertKeyIsRemembered() throws Exception {
    String request = site.read("keyed.json");
    assertThat(declareWithKey(site, request).path("done").asBoolean()).isTrue();
    assertThat(declareWithKey(site, request.replace("KEYED", "OTHER")).toString())
        .contains("key-reused");
    site.awaitConfirmedRecord();
    assertThat(site.run("south", "notice list").findValuesAsString("label"))
        .containsOnlyOnce("KEYED")
        .doesNotContain("OTHER");
  }

  private void assertInterruptedPlanTakesEffect() throws IOException {
    site.await(
        "south",
        "conflict resolve --plan " + site.read("plan.txt"),
        plan -> plan.at("/moves/0/applied").asBoolean(false));
    site.await("south", "conflict list", JsonNode::isEmpty);
  }
}
