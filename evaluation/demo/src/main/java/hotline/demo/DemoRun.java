package hotline.demo;

import hotline.casebook.guide.GuidePage;
import hotline.demo.chapter.Setup;
import hotline.demo.chapter.SummaryChapter;
import hotline.demo.stage.Commentary;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.DemoReleases;
import hotline.demo.stage.DemoSky;
import hotline.demo.stage.NodeProcess;
import hotline.demo.stage.ParallelCalls;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Owns the demo's nodes and their folder. Closing it stops the nodes and deletes their data if it
 * is temporary. A shutdown hook does the same when the JVM exits.
 */
final class DemoRun implements AutoCloseable {
  /** The name of the incident bundle, which is written next to the parties' data folders. */
  private static final String BUNDLE_FILE_NAME = "incident-1.zip";

  private static final String LAST_PART_NAME = "Your turn";

  private final Path folder;
  private final boolean isFolderTemporary;
  private final Thread shutdownHook = new Thread(this::cleanUp, "curtain");
  private volatile boolean isClosing;
  private volatile @Nullable DemoReleases releases;

  /** The running parties. Access is synchronised on the list itself. */
  private final List<DemoParty> runningParties = new ArrayList<>();

  private DemoRun(Path folder, boolean isFolderTemporary) {
    this.folder = folder;
    this.isFolderTemporary = isFolderTemporary;
  }

  static DemoRun open(Path folder, boolean isFolderTemporary) {
    DemoRun run = new DemoRun(folder, isFolderTemporary);
    Runtime.getRuntime().addShutdownHook(run.shutdownHook);
    return run;
  }

  /**
   * Starts the nodes, plays the story, and returns whether all checks passed. If a visitor is
   * present, the rooms then stay open, and this method returns only when the process is stopped.
   *
   * @param only the parts to play instead of the story; empty for the story
   */
  boolean runDemo(Commentary commentary, List<DemoPart> only, SummaryChapter.EndState endState)
      throws IOException {
    commentary.printLine("Starting a node for each of two sides, North and South.");
    List<DemoPart> parts = only.isEmpty() ? DemoPart.story() : only;
    try (DemoSky sky = DemoSky.open();
        GuidePage page = GuidePage.start("Hotline demo", outlineOf(parts))) {
      Setup setup =
          Setup.createDataFolders(folder, Setup.Addresses.withFreePorts(), sky.receiverAddresses());
      startNodes(page.port(), sky);
      commentary.printLine("They sign the same terms, take the watch and test the line.");
      DemoContext demo =
          new DemoContext(
              findParty(DemoNames.NORTH),
              findParty(DemoNames.SOUTH),
              commentary,
              page.playback(),
              folder.resolve("scratch"));
      releases = new DemoReleases(demo, sky);
      DemoStory story = new DemoStory(setup, sky, folder.resolve(BUNDLE_FILE_NAME));
      ChapterRunner runner = new ChapterRunner(demo);
      runner.runChapters(story.preparation());
      inviteVisitor(demo, page);
      for (DemoPart part : parts) {
        page.playback().beginPart(parts.indexOf(part));
        runner.runPart(part.displayName(), story.chaptersOf(part));
      }
      page.playback().beginPart(parts.size());
      List<DemoPart> further = new ArrayList<>(List.of(DemoPart.values()));
      further.removeAll(DemoPart.story());
      further.removeAll(parts);
      boolean hasVisitor = page.wasOpened() && !commentary.skipsPauses();
      if (!hasVisitor && only.isEmpty()) {
        further.forEach(part -> runner.runPart(part.displayName(), story.chaptersOf(part)));
        further.clear();
      }
      commentary.printStep("The story is over, and the traffic flies on. Now it is your turn.");
      runner.runPart(LAST_PART_NAME, story.ending(endState));
      boolean passed = runner.reportChecks();
      if (endState == SummaryChapter.EndState.NODES_STAY || hasVisitor) {
        commentary.printLine("");
        commentary.printLine("Both rooms stay open until Ctrl-C.");
        new VisitorsTurn(demo, story, runner, further).runUntil(() -> isClosing);
      }
      return passed;
    }
  }

  private static List<String> outlineOf(List<DemoPart> parts) {
    return Stream.concat(parts.stream().map(DemoPart::displayName), Stream.of(LAST_PART_NAME))
        .toList();
  }

  /** Prints the links, and waits until the story is started. */
  private static void inviteVisitor(DemoContext demo, GuidePage page) {
    Commentary commentary = demo.commentary();
    demo.parties()
        .forEach(side -> page.addRoom(side.party(), side.displayName(), side.client()::pageLink));
    commentary.printLine("");
    commentary.printLine("Open both duty rooms:  " + page.link());
    commentary.printLine("");
    for (DemoParty side : demo.parties()) {
      commentary.printLine(
          "Or only %s's room:  %s".formatted(side.displayName(), side.client().pageLink()));
    }
    commentary.printLine("");
    if (!commentary.skipsPauses()) {
      DemoAudience.awaitStart(commentary, page);
    }
    page.playback().start();
  }

  /** Starts the nodes in parallel, and reads the recorded traffic meanwhile. */
  private void startNodes(int guidePort, DemoSky sky) {
    try (ParallelCalls calls = new ParallelCalls(3)) {
      calls.submit(sky::start);
      for (String party : List.of(DemoNames.NORTH, DemoNames.SOUTH)) {
        Path data = folder.resolve(party);
        calls.submit(() ->
            register(DemoParty.of(party, data, NodeProcess.startFramed(party, data, guidePort))));
      }
    }
  }

  private DemoParty findParty(String party) {
    synchronized (runningParties) {
      return runningParties.stream()
          .filter(side -> side.party().equals(party))
          .findFirst()
          .orElseThrow();
    }
  }

  /** Registers {@code side} to be closed when this run is closed. */
  DemoParty register(DemoParty side) {
    synchronized (runningParties) {
      runningParties.add(side);
    }
    return side;
  }

  @Override
  public void close() {
    cleanUp();
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException e) {
      // The JVM is already shutting down. It is harmless if the hook cleans up a second time.
    }
  }

  private void cleanUp() {
    isClosing = true;
    Optional.ofNullable(releases).ifPresent(DemoReleases::close);
    synchronized (runningParties) {
      runningParties.parallelStream().forEach(DemoParty::close);
      runningParties.clear();
      removeFolder(isFolderTemporary ? folder : folder.resolve("scratch"));
    }
  }

  /** Deletes a folder on a best-effort basis, and prints a warning if that fails. */
  private static void removeFolder(Path folder) {
    if (!Files.exists(folder)) {
      return;
    }
    try {
      Files.walkFileTree(
          folder,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                throws IOException {
              Files.deleteIfExists(file);
              return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path each, @Nullable IOException failure)
                throws IOException {
              Files.deleteIfExists(each);
              return FileVisitResult.CONTINUE;
            }
          });
    } catch (IOException e) {
      System.err.println("hotline: could not delete " + folder);
    }
  }
}
