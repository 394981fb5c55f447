package hotline.cli;

import static hotline.cli.MultiProcessLine.awaitCondition;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.sun.net.httpserver.HttpServer;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews.Delivery;
import hotline.node.keys.SecretFiles;
import hotline.testkit.Await;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The open page and the pager of one party, at which a test expects STOPs to sound. */
final class StopWitness implements AutoCloseable {
  private final HttpServer pager;
  private final Map<String, Long> pagedNsByBody = new ConcurrentHashMap<>();
  private final OfficerBrowser officer;
  private final List<Long> shownMs = new ArrayList<>();
  private final List<Long> pagedMs = new ArrayList<>();

  /** Opens a page, and adds a pager to the node's settings. The caller must reload them. */
  StopWitness(Browser browser, Path data) throws Exception {
    pager = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    pager.createContext(
        "/",
        exchange -> {
          pagedNsByBody.putIfAbsent(
              new String(exchange.getRequestBody().readAllBytes(), UTF_8), System.nanoTime());
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    pager.start();
    SecretFiles.replace(data.resolve("pager.secret"), "whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3");
    Files.writeString(
        data.resolve("hotline.toml"),
        """

        [connectors.pager]
        kind = "webhook"
        url = "http://127.0.0.1:%d/"
        secret-file = "pager.secret"
        alarms = ["stop"]
        after = "0s"
        """
            .formatted(pager.getAddress().getPort()),
        StandardOpenOption.APPEND);
    officer = OfficerBrowser.open(browser, data);
    officer.pressKey("Shift");
  }

  /**
   * Sends a STOP, requires it to sound on the page and at the pager, and acknowledges it with F2.
   * Returns its ID once the sender has the acknowledgement.
   */
  String sendAndAcknowledgeStop(LineApi sender) {
    long startNs = System.nanoTime();
    var sent =
        CompletableFuture.supplyAsync(
            () -> sender.submit(MessageRequest.Send.toAll(MessageKind.STOP, null, null)));
    awaitCondition(() -> isShown(".frame[data-sound=sounding] .alarm-banner"), "the STOP sounds");
    shownMs.add((System.nanoTime() - startNs) / 1_000_000);
    String id = Objects.requireNonNull(sent.join().id());
    assertThat(officer.locateAll(".alarm-banner").getAttribute("data-key")).contains(id);
    awaitCondition(() -> firstPageNs(id).isPresent(), "the STOP is paged");
    pagedMs.add((firstPageNs(id).orElseThrow() - startNs) / 1_000_000);
    officer.screenshot("stop-while-the-disk-hangs");

    // The page ignores a press that comes too soon after the alarm has appeared.
    Await.atMost(Duration.ofMinutes(1))
        .pollingEvery(Duration.ofMillis(200))
        .until(
            () -> {
              if (isShown(".alarm-banner")) {
                officer.pressKey("F2");
              }
              return deliveryOf(sender, id).accepted() != null;
            },
            "the sender has the acknowledgement");
    awaitCondition(() -> !isShown(".alarm-banner"), "the banner has gone");
    return id;
  }

  private boolean isShown(String selector) {
    return officer.locateAll(selector).count() > 0;
  }

  static Delivery deliveryOf(LineApi sender, String id) {
    return sender.messages().message(id).orElseThrow().delivery();
  }

  private Optional<Long> firstPageNs(String id) {
    return pagedNsByBody.entrySet().stream()
        .filter(each -> each.getKey().contains("alarm.raised") && each.getKey().contains(id))
        .map(Map.Entry::getValue)
        .min(Long::compare);
  }

  /** Lifts a STOP and acknowledges the lifting, so that the next one does not join a flood. */
  static void lift(LineApi sender, LineApi receiver, String id) {
    String lifting = Objects.requireNonNull(sender.submit(new MessageRequest.Lift(id)).id());
    awaitCondition(
        () -> receiver.submit(new MessageRequest.Accept(lifting, "duty", "")).done(),
        "the lifting is acknowledged");
  }

  /** Prints the times from the sender's request until the page sounded and the pager was called. */
  void printTimes(String situation) {
    System.out.println(
        situation
            + ": page "
            + shownMs.stream().sorted().toList()
            + " ms, pager "
            + pagedMs.stream().sorted().toList()
            + " ms");
    shownMs.clear();
    pagedMs.clear();
  }

  @Override
  public void close() {
    officer.close();
    pager.stop(0);
  }
}
