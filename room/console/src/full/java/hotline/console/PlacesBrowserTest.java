package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import hotline.atlas.BaseMap;
import hotline.node.web.LineServer;
import hotline.node.web.http.ServerConfig;
import hotline.text.Languages;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Base64;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Tests the backdrop, the search page, and the choice between places that share a name. */
class PlacesBrowserTest extends BrowserTest {
  private static final String PIXEL_PNG_BASE64 =
      "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==";

  /** Writes an MBTiles file whose only tile covers Switzerland. */
  private BaseMap writeBaseMap() throws Exception {
    Path file = folder.resolve("own.mbtiles");
    String tile = HexFormat.of().formatHex(Base64.getDecoder().decode(PIXEL_PNG_BASE64));
    try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement sql = database.createStatement()) {
      sql.execute("CREATE TABLE metadata (name, value)");
      sql.execute("CREATE TABLE tiles (zoom_level, tile_column, tile_row, tile_data)");
      sql.execute("INSERT INTO metadata VALUES ('attribution', '<b>Own survey</b>')");
      sql.execute("INSERT INTO tiles VALUES (6, 33, 41, x'" + tile + "')");
    }
    return BaseMap.open(file);
  }

  @Test
  void backdropShowsTownsAndThePartysOwnBaseMap() throws Exception {
    server.close();
    server =
        LineServer.start(
            new ServerConfig("127.0.0.1", 0, folder.resolve("api.token"), "north", "a"),
            line,
            new SamplePageServer.NoPeers(),
            new Console(line, Languages.BUILT_IN, writeBaseMap()),
            () -> "");
    Page page = openConsole(true, ColorScheme.LIGHT);
    page.locator("#chart[data-land=drawn]").waitFor();
    page.evaluate(
        "chart.forDrawing.markMoved(); chart.forDrawing.map.getView()"
            + ".animate({ center: ol.proj.fromLonLat([7, 46.6]), zoom: 9, duration: 0 })");
    assertThat(page.evaluate("chart.forDrawing.backdrop.layers.map((each) => each.name).join()"))
        .isEqualTo("borders,towns,airports,tiles");
    assertThat(page.locator("#chart .map-credit").innerText()).startsWith("Own survey · ");

    String findLausanne = "towns.painted().find(({ place }) => place.name === 'Lausanne')";
    page.evaluate("window.towns = chart.forDrawing.backdrop.towns; 0");
    page.waitForFunction("() => " + findLausanne);
    assertThat(page.evaluate("towns.yieldTo([%1$s.box]); Boolean(%1$s)".formatted(findLausanne)))
        .isEqualTo(false);

    String url =
        (String)
            page.evaluate(
                "location.origin + JSON.parse(document.querySelector('[name=backdrop]').content).tiles"
                    + " + '6/33/22'");
    assertThat(
            (String)
                page.evaluate(
                    "(url) => fetch(url).then((tile) => [...tile.headers.values()].join())", url))
        .contains("image/png", "immutable");
    assertThat(newPage(true, ColorScheme.LIGHT).request().get(url).status()).isEqualTo(401);
  }

  @Test
  void searchLeadsToAFormThatAsksWhichPlaceIsMeant() {
    Page page = openConsole(true, ColorScheme.DARK);
    navigateTo(page, "/search?q=LSZB");
    assertAccessible(page, "search");
    clickAndAwaitPage(page.locator(".search-results a[href^='/notices/new']").first());
    page.locator("[data-note=where]:has-text('Bern Belp Airport')").waitFor();

    page.fill("[name=where]", "Geneva, NY, US to geneva");
    page.locator("button[data-place='Geneva, IL, US']").click();
    assertThat(page.inputValue("[name=where]")).isEqualTo("Geneva, NY, US to Geneva, IL, US");
    page.locator("[data-note=where]:has-text('Route Geneva, NY, US')").waitFor();
  }
}
