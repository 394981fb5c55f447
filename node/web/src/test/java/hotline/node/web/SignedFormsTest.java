package hotline.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.Role;
import hotline.api.query.KeyApi;
import hotline.api.query.KeyApi.Purpose;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.PasswordHash;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests forms that are signed with an officer's key in the browser. A signature is bound to the
 * session, the form and the officer.
 */
@GateTest
class SignedFormsTest {
  private static final String PASSWORD = "correct horse battery";
  private static final String SIGNED_FORM_PATH = "/act/speak/signed";
  private static final String DRAFT_ID = "d".repeat(22);

  @TempDir private Path folder;
  private final SigningKey annaSigningKey = SigningKey.generate(new SecureRandom());
  private WebFixture web;
  private String csrfToken = "";

  @BeforeEach
  void setUp() throws Exception {
    web = new WebFixture(folder, 1);
    Accounts accounts = Accounts.inDataFolder(folder);
    for (String name : List.of("anna", "boris")) {
      PasswordHash hash = PasswordHash.of(PASSWORD, new SecureRandom());
      accounts.add(new Account(name, name, Role.OFFICER, hash, null));
    }
    enrolAnnasKey(true, true);
    signIn("anna");
  }

  @AfterEach
  void tearDown() {
    web.close();
  }

  private void enrolAnnasKey(boolean isKeyValid, boolean isEnrolmentRecorded) {
    PublicKey key = annaSigningKey.publicKey();
    web.fakeNode.cannedKeys =
        List.of(
            new KeyApi.Key(
                "north",
                true,
                Purpose.OFFICER,
                null,
                "anna",
                key.id().toString(),
                HexFormat.of().formatHex(key.encoded()),
                isKeyValid,
                3L,
                null,
                isEnrolmentRecorded,
                null,
                null,
                false));
  }

  private void signIn(String name) throws Exception {
    assertThat(
            web.submitForm(
                    "/sign-in", "name=" + name + "&code=&password=" + PASSWORD.replace(' ', '+'))
                .statusCode())
        .isEqualTo(303);
    csrfToken = web.getAsBrowser("/").body().lines().findFirst().orElseThrow();
  }

  private static String encodeBase64Url(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  /**
   * Begins the submission of a form that the officer signs in the browser. Returns the bytes that
   * the node asks the browser to sign, or an empty array if it asks for no signature.
   */
  private byte[] beginSignedFormAndGetPayload(String path, String csrfTokenValue) throws Exception {
    var response =
        web.submitForm(
            path,
            "csrf=%s&draft=%s&with=%s"
                .formatted(
                    csrfTokenValue,
                    DRAFT_ID,
                    encodeBase64Url(annaSigningKey.publicKey().encoded())));
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return parsePayloadToSign(response.body());
  }

  private static byte[] parsePayloadToSign(String json) {
    JsonNode payload = JsonMapper.builder().build().readTree(json).get("sign");
    return payload.isNull() ? new byte[0] : Base64.getUrlDecoder().decode(payload.asString());
  }

  private int submitSignatureAndGetStatus(byte[] signature, String csrfTokenValue)
      throws IOException, InterruptedException {
    return web.submitForm(
            "/sign",
            "csrf=%s&draft=%s&signature=%s"
                .formatted(csrfTokenValue, DRAFT_ID, encodeBase64Url(signature)))
        .statusCode();
  }

  private String submitForm(String path) throws Exception {
    return web.submitForm(path, "csrf=" + csrfToken + "&draft=" + DRAFT_ID).body();
  }

  @Test
  void signedFormIsExecutedOnce() throws Exception {
    byte[] payload = beginSignedFormAndGetPayload(SIGNED_FORM_PATH, csrfToken);
    assertThat(submitSignatureAndGetStatus(annaSigningKey.sign(payload), csrfToken)).isEqualTo(200);
    String annasKeyId = annaSigningKey.publicKey().id().toString();
    assertThat(submitForm(SIGNED_FORM_PATH)).isEqualTo(annasKeyId);
    assertThat(submitForm(SIGNED_FORM_PATH)).isEqualTo(annasKeyId);
    assertThat(beginSignedFormAndGetPayload(SIGNED_FORM_PATH, csrfToken)).isEmpty();
    assertThat(submitSignatureAndGetStatus(annaSigningKey.sign(payload), csrfToken))
        .as("a repeated signature is ignored")
        .isEqualTo(200);
    assertThat(web.pages.signerPerSubmission).containsExactly(annasKeyId);
  }

  @Test
  void startingAndSigningFormRequireCsrfToken() throws Exception {
    assertThat(
            web.submitForm(SIGNED_FORM_PATH, "csrf=no&draft=" + DRAFT_ID + "&with=AA").statusCode())
        .isEqualTo(403);
    byte[] payload = beginSignedFormAndGetPayload(SIGNED_FORM_PATH, csrfToken);
    assertThat(submitSignatureAndGetStatus(annaSigningKey.sign(payload), "no")).isEqualTo(403);
    assertThat(submitForm(SIGNED_FORM_PATH)).isEqualTo("node");
    assertThat(web.pages.signerPerSubmission).containsExactly("node");
  }

  @Test
  void draftIsUnknownToOtherSessions() throws Exception {
    byte[] payload = beginSignedFormAndGetPayload(SIGNED_FORM_PATH, csrfToken);
    signIn("boris");
    assertThat(submitSignatureAndGetStatus(annaSigningKey.sign(payload), csrfToken)).isEqualTo(404);
  }

  @Test
  void draftNameCannotBeReusedForAnotherForm() throws Exception {
    assertThat(beginSignedFormAndGetPayload(SIGNED_FORM_PATH, csrfToken)).isNotEmpty();
    assertThat(
            web.submitForm("/act/speak", "csrf=" + csrfToken + "&draft=" + DRAFT_ID).statusCode())
        .isEqualTo(409);
    assertThat(submitForm(SIGNED_FORM_PATH)).isEqualTo("node");
  }

  @Test
  void invalidSignatureIsRefused() throws Exception {
    byte[] payload = beginSignedFormAndGetPayload(SIGNED_FORM_PATH, csrfToken);
    payload[0] ^= 1;
    assertThat(submitSignatureAndGetStatus(annaSigningKey.sign(payload), csrfToken)).isEqualTo(200);
    assertThat(submitForm(SIGNED_FORM_PATH))
        .startsWith("Nothing was sent: this browser's signature");
  }

  @Test
  void noSignatureIsRequestedForAnInvalidOrForeignKey() throws Exception {
    for (boolean isKeyValid : new boolean[] {false, true}) {
      enrolAnnasKey(isKeyValid, !isKeyValid);
      web.pages.signerPerSubmission.clear();
      // The form's name would count as a repetition if Anna's session followed her own.
      signIn("boris");
      signIn("anna");
      assertThat(beginSignedFormAndGetPayload(SIGNED_FORM_PATH, csrfToken))
          .as("key is valid: %s", isKeyValid)
          .isEmpty();
      assertThat(submitForm(SIGNED_FORM_PATH)).isEqualTo("node");
      assertThat(web.pages.signerPerSubmission).containsExactly("node");
    }
    enrolAnnasKey(true, true);
    signIn("boris");
    assertThat(beginSignedFormAndGetPayload(SIGNED_FORM_PATH, csrfToken))
        .as("Boris with Anna's key")
        .isEmpty();
    assertThat(submitForm(SIGNED_FORM_PATH)).isEqualTo("node");
  }

  @Test
  void formSubmittedWithoutSigningIsExecutedOnce() throws Exception {
    assertThat(submitForm(SIGNED_FORM_PATH)).isEqualTo("node");
    assertThat(beginSignedFormAndGetPayload(SIGNED_FORM_PATH, csrfToken))
        .as("a late request to sign")
        .isEmpty();
    assertThat(web.pages.signerPerSubmission).containsExactly("node");
  }
}
