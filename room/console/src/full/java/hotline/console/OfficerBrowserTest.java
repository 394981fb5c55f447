package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import hotline.api.auth.Role;
import hotline.api.query.KeyApi;
import hotline.api.query.KeyApi.Purpose;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.account.PasswordHash;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests signing in, taking the watch and sending a STOP, and what each role is shown. */
class OfficerBrowserTest extends BrowserTest {
  private static final String PASSWORD = "correct horse battery";

  @BeforeEach
  void createAccounts() throws IOException {
    PasswordHash hash = PasswordHash.of(PASSWORD, new SecureRandom());
    Accounts accounts = Accounts.inDataFolder(folder);
    accounts.add(new Account("anna", "Anna & <b>Co", Role.OFFICER, hash, null));
    accounts.add(new Account("irina", "Irina", Role.INTERPRETER, hash, null));
    accounts.add(new Account("vera", "Vera", Role.VIEWER, hash, null));
  }

  private void signIn(Page page, String name, String password) {
    navigateTo(page, "/sign-in");
    page.fill("input[name=name]", name);
    page.fill("input[name=password]", password);
    clickAndAwaitPage(page.locator("text=Sign in >> nth=-1"));
  }

  @Test
  void officerTakesWatchAndSendsStopWithAndWithoutScripts() {
    for (boolean scripts : List.of(false, true)) {
      Page page = newPage(scripts, ColorScheme.DARK);
      navigateTo(page, "/");
      assertThat(page.locator("input[name=password]").count()).isEqualTo(1);
      signIn(page, "anna", "wrong and long enough");
      assertThat(page.textContent("main")).contains("Name, password or code is wrong");
      signIn(page, "anna", PASSWORD);
      assertThat(page.url()).endsWith("/watch");
      assertThat(page.textContent("#who")).contains("Anna & <b>Co", "officer");
      if (scripts) {
        assertAccessible(page, "/watch, signed in");
        page.click("main [data-sound-test]");
        page.locator(".frame[data-sound]:not([data-sound=off])").waitFor();
      }
      page.check("input[name=sound][value=yes]");
      clickAndAwaitPage(page.locator("text=Take the watch here"));
      assertThat(line.receivedRequests).anyMatch(call -> call.contains("Anna & <b>Co"));
      page.click(".urgent .stop");
      page.locator("h1:has-text('Your STOP')").waitFor();
      page.context().close();
    }
  }

  /** A browser may delete storage that it has not marked as persistent. */
  @Test
  void officerIsWarnedWhenTheBrowserHasDeletedTheKey() {
    Page page = newPage(true, ColorScheme.LIGHT);
    page.addInitScript("StorageManager.prototype.persisted = async () => false");
    signIn(page, "anna", PASSWORD);
    page.click("text=Make a key on this computer");
    page.locator("#told").waitFor();
    page.locator("#key-unkept").waitFor();
    String key =
        line.receivedRequests.stream()
            .filter(call -> call.startsWith("Ask["))
            .findFirst()
            .orElseThrow()
            .replaceAll(".*key=|]", "");
    line.keys.add(
        new KeyApi.Key(
            "north",
            true,
            Purpose.OFFICER,
            null,
            "Anna & <b>Co",
            "12ab",
            key,
            true,
            3L,
            null,
            true,
            null,
            null,
            false));
    navigateTo(page, "/watch");
    page.locator("#own-key-words:has-text('Messages are also signed')").waitFor();
    assertThat(page.locator("#key-gone").isVisible()).isFalse();
    page.evaluate(
        "new Promise((done) => { indexedDB.deleteDatabase('hotline-keys').onsuccess = done; })");
    navigateTo(page, "/watch");
    page.locator("#signs:has-text('Your key is no longer in this browser')").waitFor();
    page.locator("#own-key-words:has-text('Your key is no longer')").waitFor();
    page.locator("#key-gone").waitFor();
    assertAccessible(page, "/watch, without the key");
  }

  /** The browser omits the session cookie from a navigation that another site started. */
  @Test
  void linkClickedInWebmailOpensConsole() {
    Page page = newPage(false, ColorScheme.LIGHT);
    String mail = "<!doctype html><a href=\"" + server.issuePageLink() + "\">Hotline</a>";
    page.route(
        "http://webmail.example/**",
        route ->
            route.fulfill(new Route.FulfillOptions().setContentType("text/html").setBody(mail)));
    page.navigate("http://webmail.example/");
    page.click("text=Hotline");
    clickAndAwaitPage(page.locator("text=Open the page"));
    assertThat(page.url()).endsWith(":" + server.port() + "/");
    assertThat(page.locator("#todo").count()).isEqualTo(1);
    page.context().close();
  }

  @Test
  void interpreterCanReadAndSignTranslations() {
    for (boolean scripts : List.of(false, true)) {
      Page page = newPage(scripts, ColorScheme.LIGHT);
      signIn(page, "irina", PASSWORD);
      clickAndAwaitPage(page.locator("main a[href='/phrases']"));
      Locator row = page.locator("section[aria-labelledby=ph-ar] tr:has-text('message.STOP')");
      assertThat(row.locator("[lang=ar]").evaluate("e => getComputedStyle(e).direction"))
          .isEqualTo("rtl");
      assertThat(row.innerText()).contains("end at once", "أوقفوا");
      row.locator("input").check();
      page.locator("form:has(#ph-ar) button[value=" + (scripts ? "end" : "sign") + "]").click();
      page.waitForURL("**said=*");
      assertThat(row.innerText()).contains(scripts ? "nobody" : "Irina");
      if (scripts) {
        assertAccessible(page, "/phrases");
      }
      page.setViewportSize(320, 640);
      assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(320);
      page.context().close();
    }
  }

  @Test
  void signInPageIsAccessibleAndFitsAPhone() {
    for (ColorScheme colours : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
      Page page = newPage(true, colours);
      navigateTo(page, "/sign-in");
      assertAccessible(page, "/sign-in " + colours);
      page.setViewportSize(320, 640);
      assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(320);
      page.context().close();
    }
  }

  @Test
  void viewerSeesAlarmsButCannotSend() {
    Page page = newPage(true, ColorScheme.LIGHT);
    signIn(page, "vera", PASSWORD);
    navigateTo(page, "/");
    assertThat(page.locator(".urgent").count()).isZero();
    assertThat(page.locator("form.accept").count()).isZero();
    assertThat(page.locator("li.item").count()).as("alarms are displayed").isPositive();
    assertAccessible(page, "/, a viewer");
    page.keyboard().press("F8");
    assertThat(line.receivedRequests).noneMatch(call -> call.startsWith("Send["));
  }
}
