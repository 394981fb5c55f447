package hotline.cli.demo;

import hotline.casebook.play.Receiver;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of the play and the folder they live in. Closing it ends the nodes and, where the data
 * are temporary, removes them; the end of the JVM closes it too.
 */
final class DemoRun implements AutoCloseable {
  /** The incident of the play, beside the parties' data. */
  private static final String BUNDLE = "incident-1.zip";

  private final Path folder;
  private final boolean temporary;
  private final Thread atEnd = new Thread(this::clear, "curtain");
  private final CountDownLatch interrupted = new CountDownLatch(1);

  /** Guarded by itself. */
  private final List<DemoParty> sides = new ArrayList<>();

  private DemoRun(Path folder, boolean temporary) {
    this.folder = folder;
    this.temporary = temporary;
  }

  static DemoRun open(Path folder, boolean temporary) {
    DemoRun run = new DemoRun(folder, temporary);
    Runtime.getRuntime().addShutdownHook(run.atEnd);
    return run;
  }

  /** Starts the nodes and plays all chapters; the claims that did not hold come back. */
  List<String> play(Commentary commentary, SummaryChapter.Afterwards afterwards)
      throws IOException {
    try (Receiver receiver = Receiver.open()) {
      return play(commentary, afterwards, receiver);
    }
  }

  private List<String> play(
      Commentary commentary, SummaryChapter.Afterwards afterwards, Receiver receiver)
      throws IOException {
    Setup setup = Setup.of(folder, Setup.Addresses.free(), receiver.address());
    start(DemoNames.NORTH, DemoNames.SOUTH);
    DemoParty north = side(DemoNames.NORTH);
    DemoParty south = side(DemoNames.SOUTH);
    commentary.plain(
        "Two sides share the air over Switzerland and do not trust each other. Each runs its own");
    commentary.plain("server, here on your machine. Open both duty rooms and watch:");
    commentary.plain("");
    for (DemoParty side : List.of(north, south)) {
      commentary.plain("  %s  %s".formatted(side.title(), side.line().pageLink()));
    }
    commentary.plain("");
    if (afterwards == SummaryChapter.Afterwards.NODES_STAY) {
      DemoAudience.await(commentary, List.of(north, south));
    }
    DemoContext demo = new DemoContext(north, south, commentary, folder.resolve("scratch"));
    DemoIncident quarrel = new DemoIncident();
    Path bundle = folder.resolve(BUNDLE);
    return new ChapterRunner(demo)
        .play(
            List.of(
                new TermsChapter(setup),
                new FewFlightsChapter(),
                new StopChapter(),
                new NoticesChapter(),
                new ConflictsChapter(),
                new AmendmentsChapter(),
                new SuspensionChapter(),
                new IncidentChapter(quarrel),
                new AccountsChapter(quarrel),
                new GroupChapter(quarrel),
                new BundleChapter(quarrel, setup, bundle),
                new TamperingChapter(),
                new LiarsChapter(),
                new TrafficChapter(receiver),
                new SummaryChapter(afterwards, bundle)));
  }

  /** Starts the nodes at the same time. */
  private void start(String... parties) {
    try (ParallelCalls together = new ParallelCalls(parties.length)) {
      for (String party : parties) {
        together.run(() -> keep(DemoParty.start(party, folder.resolve(party))));
      }
    }
  }

  private DemoParty side(String party) {
    synchronized (sides) {
      return sides.stream().filter(side -> side.party().equals(party)).findFirst().orElseThrow();
    }
  }

  /** Closes {@code side} when this is closed. */
  DemoParty keep(DemoParty side) {
    synchronized (sides) {
      sides.add(side);
    }
    return side;
  }

  /** Stays until Ctrl-C or the like. */
  void untilInterrupted() {
    try {
      interrupted.await();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    clear();
    try {
      Runtime.getRuntime().removeShutdownHook(atEnd);
    } catch (IllegalStateException alreadyEnding) {
      // The hook has done it, or is about to do it again, which is harmless.
    }
  }

  private void clear() {
    synchronized (sides) {
      sides.parallelStream().forEach(DemoParty::close);
      sides.clear();
      removeFolder(temporary ? folder : folder.resolve("scratch"));
    }
    interrupted.countDown();
  }

  /** Best effort: a file that cannot be removed is left to the system's own cleaning. */
  private static void removeFolder(Path folder) {
    if (!Files.exists(folder)) {
      return;
    }
    try {
      Files.walkFileTree(
          folder,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes any)
                throws IOException {
              Files.deleteIfExists(file);
              return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path each, @Nullable IOException any)
                throws IOException {
              Files.deleteIfExists(each);
              return FileVisitResult.CONTINUE;
            }
          });
    } catch (IOException left) {
      System.err.println("hotline: left behind: " + folder);
    }
  }
}
