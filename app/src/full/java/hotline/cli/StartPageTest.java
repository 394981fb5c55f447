package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.WaitForSelectorState;
import hotline.testkit.InBrowser;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/operations/start.md on two servers, and sends a STOP between two browsers that
 * verify the servers' certificates. The commands, answers, addresses and buttons are read from that
 * page. Each server and the duty rooms have a network namespace.
 *
 * <p>The test unpacks the archive that {@code -Dhotline.archive} names, in place of installing the
 * package. Without that property, it runs the classes of this build. It also stands in for systemd,
 * and replaces the folders {@code /etc/hotline} and {@code /var/lib/hotline}.
 */
@InBrowser
@LongTest
@Timeout(900)
class StartPageTest {
  private static final String PASSWORD = "seven quiet lanterns";

  private final String manual = DocsTest.readPage("docs/operations/start.md");
  private final Set<String> pressedLabels = new LinkedHashSet<>();

  @TempDir private Path temp;

  @Test
  void fourCommandsEachLeadToAStopInABrowser() throws Exception {
    assertThat(findAll("(?m)^    (?:north|south)?\\$ (.*)", manual.split("## 2\\.", 2)[1]))
        .as("three commands for both parties, and one for each")
        .hasSize(5);
    Path programs = temp.resolve("program/bin");
    try (NetworkNamespace rooms = NetworkNamespace.createNetwork("192.0.2.1");
        var north =
            new AdministratorShell(
                rooms.addMachine("north", "192.0.2.7"), temp.resolve("north"), programs);
        var south =
            new AdministratorShell(
                rooms.addMachine("south", "192.0.2.8"), temp.resolve("south"), programs)) {
      install(rooms, programs);
      issueCertificateOfNorth(rooms);

      north.type(command(2, ""));
      south.type(command(2, ""));
      answerQuestions(north, 1);
      String southsScreen = answerQuestions(south, 2);
      String northsScreen = handOver("south.party", south, southsScreen, north, "north");
      String lastScreen = handOver("north.line", north, northsScreen, south, "south");
      List<String> addresses = findAll("`(https://[^`]*)`", step(5));
      assertThat(northsScreen).contains("Open " + addresses.getFirst() + ",");
      assertThat(lastScreen).contains("Open " + addresses.getLast() + ",", "browser-ca.crt");

      assertThat(command(4, "")).isEqualTo("systemctl enable --now hotline");
      north.startService();
      south.startService();
      Path authority = south.dataFolder().resolve(find("`/var/lib/hotline/([^`]*)`", step(4)));
      try (Playwright playwright = OfficerBrowser.createPlaywright();
          Browser browser = launchBrowser(playwright, rooms, authority)) {
        north.awaitService();
        south.awaitService();
        Page northsPage = signIn(browser, addresses.getFirst(), "anna");
        Page southsPage = signIn(browser, addresses.getLast(), "boris");
        followFirstSteps(northsPage, southsPage);
        north.type(command(6, ""));
        south.type(command(6, ""));
        assertOnlyTheChecklistRemains(north.awaitExit(1));
        assertOnlyTheChecklistRemains(south.awaitExit(1));

        southsPage.keyboard().press("F8");
        northsPage.locator("#alarm-banner:has-text('STOP from South')").waitFor();
        northsPage.keyboard().press("F2");
        southsPage.getByText("Acknowledged by Anna K.").first().waitFor();
      }
    }
  }

  private String step(int number) {
    return find("(?s)\n## " + number + "\\. (.*?)(?:\n## |$)", manual);
  }

  private String command(int step, String party) {
    return find("(?m)^    " + party + "\\$ (.*)", step(step));
  }

  private void install(NetworkNamespace machine, Path programs) throws Exception {
    Files.createDirectories(programs);
    String archive = System.getProperty("hotline.archive");
    if (archive != null) {
      machine.runIn(temp, "tar -xzf '" + archive + "' -C program --strip-components 1");
      return;
    }
    writeScript(
        programs.resolve("hotline"),
        "exec '%s/bin/java' -Xmx384m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 %s -cp '%s' %s \"$@\""
            .formatted(
                System.getProperty("java.home"),
                "--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow",
                System.getProperty("java.class.path"),
                Main.class.getName()));
  }

  private static Path writeScript(Path file, String script) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + script + "\n");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  private void issueCertificateOfNorth(NetworkNamespace machine) throws Exception {
    machine.runIn(
        temp,
        """
        new='openssl req -x509 -days 90 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256'
        $new -subj /CN=Organisation -keyout organisation.key -out organisation.crt
        $new -subj /CN=Pages -CA organisation.crt -CAkey organisation.key -keyout privkey.pem \
          -addext basicConstraints=CA:FALSE -addext subjectAltName=DNS:hotline.example \
          -out fullchain.pem
        """);
  }

  /** Gives the answers in one column of the page's table, and returns the final screen. */
  private String answerQuestions(AdministratorShell shell, int column) throws Exception {
    for (String row : findAll("(?m)^\\| (?!Question)(.*) \\|$", step(2))) {
      List<String> cells = List.of(row.split(" \\| ", -1));
      String cell = cells.get(column);
      if (!cell.equals("Not asked")) {
        String typed =
            cell.startsWith("`")
                ? cell.replace("`", "").replace("/etc/hotline", temp.toString())
                : cell.startsWith("Enter") ? "" : PASSWORD;
        shell.answer(cells.getFirst(), typed);
      }
    }
    String screen = shell.awaitExit(0);
    assertThat(screen).doesNotContain(PASSWORD);
    return screen;
  }

  /** Copies and imports a file, compares the phrases, and returns the receiver's screen. */
  private String handOver(
      String file,
      AdministratorShell sender,
      String sendersScreen,
      AdministratorShell receiver,
      String party)
      throws Exception {
    Files.copy(sender.folder().resolve(file), receiver.folder().resolve(file));
    String question = "Did you hear the same 16 groups?";
    String displayed = receiver.type(command(3, party)).awaitQuestion(question);
    String groups = "(?m)^    ((?:\\w{4} ){3}\\w{4})\\r?$";
    assertThat(findAll(groups, displayed))
        .hasSize(4)
        .isEqualTo(findAll(groups, sendersScreen.substring(sendersScreen.indexOf("Wrote "))));
    receiver.answer(question, "yes");
    return receiver.awaitExit(0);
  }

  /** Launches a browser that trusts North's organisation and South's authority. */
  private Browser launchBrowser(Playwright playwright, NetworkNamespace rooms, Path authority)
      throws Exception {
    rooms.runIn(
        temp,
        """
        mkdir -p .pki/nssdb
        certutil -d sql:.pki/nssdb -N --empty-password
        certutil -d sql:.pki/nssdb -A -t C,, -n north -i organisation.crt
        certutil -d sql:.pki/nssdb -A -t C,, -n south -i '%s'
        """
            .formatted(authority));
    String chromium = Objects.requireNonNullElse(System.getenv("CHROMIUM"), "chromium");
    String commandLine = String.join(" ", rooms.command(chromium));
    Path launcher =
        writeScript(
            temp.resolve("browser"), "HOME='%s' exec %s \"$@\"".formatted(temp, commandLine));
    return playwright
        .chromium()
        .launch(
            new BrowserType.LaunchOptions()
                .setExecutablePath(launcher)
                .setArgs(
                    List.of(
                        "--no-sandbox",
                        "--disable-gpu",
                        "--no-proxy-server",
                        "--host-resolver-rules=MAP hotline.example 192.0.2.7")));
  }

  private Page signIn(Browser browser, String address, String name) {
    Page page = browser.newPage(new Browser.NewPageOptions().setViewportSize(1_440, 900));
    page.setDefaultTimeout(60_000);
    page.navigate(address);
    page.fill("[name=name]", name);
    page.fill("[name=password]", PASSWORD);
    page.click("main button:text-is('Sign in')");
    press(page, ".content", "First steps");
    page.locator("#steps").waitFor();
    return page;
  }

  private void followFirstSteps(Page north, Page south) {
    north
        .locator("#rules-pending")
        .waitFor(
            new Locator.WaitForOptions()
                .setState(WaitForSelectorState.DETACHED)
                .setTimeout(300_000));
    press(north, "main", "Draft the terms", "Show what changes", "Sign and propose terms 1");
    press(south, "main", "Read the proposal");
    assertThat(south.innerText("main dd.code")).isEqualTo(north.innerText("main dd.code"));
    press(south, "main", "Sign terms 1");
    for (Page page : List.of(north, south)) {
      press(page, "main", "Play the alarm", "I heard it", "Take the watch here", "Set line open");
    }
    for (List<Page> pair : List.of(List.of(north, south), List.of(south, north))) {
      press(pair.getFirst(), "main", "Test the line");
      press(pair.getLast(), "#todo", "ROGER");
      pair.getFirst().locator("main").getByText("Answered: ROGER").first().waitFor();
    }
    assertThat(pressedLabels)
        .containsExactlyElementsOf(findAll("(?<!\\*)\\*(\\w[^*]*)\\*(?!\\*)", step(5)));
    for (Page page : List.of(north, south)) {
      page.click("#utility-tabs a[href='/help']");
      page.click("#subnav a[href='/start']");
      page.locator("#steps-complete").waitFor();
    }
  }

  private void press(Page page, String region, String... labels) {
    for (String label : labels) {
      pressedLabels.add(label);
      // Bypass the guard against accidental double presses.
      page.evaluate("sessionStorage.removeItem('hotline.pressed')");
      page.locator(region + " :is(a, button, label):visible")
          .filter(new Locator.FilterOptions().setHasText(label))
          .first()
          .click();
      page.locator("html:not([data-loading])").waitFor();
    }
  }

  /** The machine's clock and disk are not the test's, so their findings are ignored. */
  private static void assertOnlyTheChecklistRemains(String screen) {
    assertThat(findAll("(?m)^fail  (?!clock|disk)(\\S+)", screen))
        .as(screen)
        .containsExactly("root-key", "backup", "pager");
    assertThat(screen).contains("fine  accounts", "fine  https", "fine  versions");
  }

  private static String find(String regex, String text) {
    List<String> all = findAll(regex, text);
    assertThat(all).as(regex).hasSize(1);
    return all.getFirst();
  }

  private static List<String> findAll(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(each -> each.group(1)).toList();
  }
}
