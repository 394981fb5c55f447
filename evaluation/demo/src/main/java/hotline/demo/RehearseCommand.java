package hotline.demo;

import hotline.casebook.guide.Playback;
import hotline.cli.client.LineClient;
import hotline.cli.print.Output;
import hotline.console.Console;
import hotline.demo.chapter.Setup;
import hotline.demo.chapter.SuspensionChapter;
import hotline.demo.chapter.TermsChapter;
import hotline.demo.chapter.TimedStop;
import hotline.demo.stage.Commentary;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.node.config.NodeConfigFile;
import hotline.node.wiring.Node;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * The {@code hotline rehearse} command, the training run for the AOT cache. Two nodes in this
 * process perform their usual work once, so that the JVM learns which classes to load at startup.
 * The launcher runs it after a build.
 */
@Command(
    name = "rehearse",
    hidden = true,
    description = "Runs two nodes briefly, to train the launcher's startup cache.")
public final class RehearseCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws Exception {
    Path folder = Files.createTempDirectory("hotline-rehearsal-");
    try (DemoRun run = DemoRun.open(folder, true)) {
      Setup setup =
          Setup.createDataFolders(folder, Setup.Addresses.withFreePorts().withTls(), Map.of());
      DemoParty north = run.register(startNodeInProcess(folder, DemoNames.NORTH));
      DemoParty south = run.register(startNodeInProcess(folder, DemoNames.SOUTH));
      Commentary silent =
          new Commentary(new Output(new PrintWriter(Writer.nullWriter()), false), true, false);
      DemoContext demo =
          new DemoContext(north, south, silent, new Playback(), folder.resolve("scratch"));
      new TermsChapter(setup).perform(demo);
      north.submitOrFail(
          "declare",
          SuspensionChapter.circularNoticeRequest(
              DemoNames.PATROL_CATEGORY, SuspensionChapter.POSITION_INSIDE_ZONE, 60));
      TimedStop.sendAndAwaitAlarm(demo, south, null).acknowledgeAndAnswer("ROGER", "Heard.");
      PlanRehearsal.run(north, south);
      requestPages(north.client());
      requestPages(south.client());
    }
    spec.commandLine().getOut().println("rehearsed");
    return 0;
  }

  private static DemoParty startNodeInProcess(Path folder, String party) throws IOException {
    Path data = folder.resolve(party);
    Node node = Node.start(NodeConfigFile.readFrom(data).toNodeConfig(data), Console::new);
    URI address = URI.create("http://127.0.0.1:" + node.httpPort());
    return DemoParty.connect(party, data, node::close, address);
  }

  /** Requests the web pages as a browser would. */
  private static void requestPages(LineClient line) throws IOException, InterruptedException {
    try (HttpClient browser =
        HttpClient.newBuilder()
            .cookieHandler(new CookieManager())
            .followRedirects(HttpClient.Redirect.NORMAL)
            .build()) {
      URI link = line.pageLink();
      for (URI page : List.of(link, link.resolve("/"))) {
        browser.send(
            HttpRequest.newBuilder(page).header("Sec-Fetch-Site", "none").build(),
            BodyHandlers.discarding());
      }
    }
  }
}
