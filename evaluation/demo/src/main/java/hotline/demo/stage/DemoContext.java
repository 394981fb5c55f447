package hotline.demo.stage;

import hotline.api.view.FlightViews;
import hotline.casebook.guide.Caption;
import hotline.casebook.guide.Playback;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.Table;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The state that the chapters share: the two sides, the flights so far, and the commentary. */
public final class DemoContext {
  private static final Duration PRESS_TIME = Duration.ofMillis(1_300);
  private static final long PASSING_POLL_INTERVAL_MS = 500;

  private final DemoParty north;
  private final DemoParty south;
  private final Commentary commentary;
  private final Playback playback;
  private final Path scratchFolder;
  private final Map<String, Map<String, DemoFlight>> flightsByParty = new TreeMap<>();

  public DemoContext(
      DemoParty north,
      DemoParty south,
      Commentary commentary,
      Playback playback,
      Path scratchFolder) {
    this.north = north;
    this.south = south;
    this.commentary = commentary;
    this.playback = playback;
    this.scratchFolder = scratchFolder;
    flightsByParty.put(north.party(), new LinkedHashMap<>());
    flightsByParty.put(south.party(), new LinkedHashMap<>());
  }

  public DemoParty north() {
    return north;
  }

  public DemoParty south() {
    return south;
  }

  public List<DemoParty> parties() {
    return List.of(north, south);
  }

  public DemoParty partyNamed(String party) {
    return party.equals(north.party()) ? north : south;
  }

  public DemoParty otherParty(DemoParty side) {
    return side == north ? south : north;
  }

  public Commentary commentary() {
    return commentary;
  }

  public Playback playback() {
    return playback;
  }

  /** Shows a step of the story, and waits until the visitor has had time to read it. */
  public void show(Caption caption) {
    present(caption);
    awaitReader(caption.readingTime());
  }

  /** Shows a step, and prepares the next one while the visitor reads it. */
  public void showWhile(Caption caption, Runnable preparation) {
    present(caption);
    try (ParallelCalls calls = new ParallelCalls(1)) {
      calls.submit(preparation);
      awaitReader(caption.readingTime());
    }
  }

  /**
   * Shows a step about a passing state of the watch page, such as an alert. A pause does not stop
   * the aircraft or the nodes, so the caption says so once {@code isCurrent} has become false.
   */
  public void showPassing(Caption caption, BooleanSupplier isCurrent) {
    if (!isCurrent.getAsBoolean()) {
      show(asEarlier(caption));
      return;
    }
    present(caption);
    CountDownLatch read = new CountDownLatch(1);
    try (ParallelCalls calls = new ParallelCalls(1)) {
      calls.submit(() -> markWhenOver(caption, isCurrent, read));
      awaitReader(caption.readingTime());
      read.countDown();
    }
  }

  /** Returns a caption whose subject has gone from the room. It points at the clock instead. */
  private static Caption asEarlier(Caption caption) {
    return Caption.of(
            "Earlier: " + caption.title(),
            caption.text() + " The room runs in real time, and no longer shows this.")
        .pointingAt(Objects.requireNonNull(caption.pointer()).party(), RoomElements.CLOCK, "");
  }

  private void markWhenOver(Caption caption, BooleanSupplier isCurrent, CountDownLatch read) {
    try {
      while (!read.await(PASSING_POLL_INTERVAL_MS, TimeUnit.MILLISECONDS)) {
        if (!isCurrent.getAsBoolean()) {
          playback.show(asEarlier(caption));
          return;
        }
      }
    } catch (InterruptedException _) {
      // The demo has ended.
    }
  }

  /** Shows a step that the visitor reads while the story works. It waits only during a pause. */
  public void announce(Caption caption) {
    present(caption);
    awaitReader(Duration.ZERO);
  }

  /**
   * Shows a side's officer pressing a button, under the current caption. The caller then makes the
   * request through the API, so that the story also runs without a browser.
   */
  public void showPress(DemoParty side, String selector, String label) {
    playback.show(playback.snapshot().caption().pressing(side.party(), selector, label));
    awaitReader(PRESS_TIME);
  }

  /** Shows a step that is read at a glance, such as a press with a caption of its own. */
  public void showBriefly(Caption caption) {
    present(caption);
    awaitReader(PRESS_TIME.multipliedBy(2));
  }

  /** Like {@link #showPress}, but first opens the button's page. */
  public void showPressOnPage(DemoParty side, String path, String selector, String label) {
    Caption press = playback.snapshot().caption().pressing(side.party(), selector, label);
    playback.show(press.showing(side.party(), path));
    awaitReader(PRESS_TIME.multipliedBy(2));
  }

  /** Like {@link #showPress}, but first fills in the button's form. */
  public void showPressInForm(
      DemoParty side, Map<String, String> fields, String selector, String label) {
    Caption press = playback.snapshot().caption().pressing(side.party(), selector, label);
    playback.show(press.typing(fields));
    awaitReader(PRESS_TIME.multipliedBy(2));
  }

  private void present(Caption caption) {
    playback.show(caption);
    commentary.printStep(caption.title());
  }

  private void awaitReader(Duration time) {
    if (!commentary.skipsPauses()) {
      try {
        playback.awaitReader(time);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new DemoException("The demo was interrupted.", e);
      }
    }
  }

  /**
   * Waits for a moment in the sky, which <i>Next</i> cannot bring closer. With {@code --fast}, it
   * returns at once.
   */
  public void awaitTime(Instant time, String activity) {
    if (!commentary.skipsPauses()) {
      reportActivity(activity);
      north.await("the aircraft fly on", () -> Instant.now().isAfter(time));
    }
  }

  /** Tells the visitor what the story is waiting for. */
  public void reportActivity(String description) {
    playback.setActivity(description);
  }

  /** Prints an event in the verbose commentary. */
  public void narrate(String text) {
    narrate(text, Tone.PLAIN);
  }

  public void narrate(String text, Tone tone) {
    commentary.narrate(text, tone);
  }

  /** Prints a continuation of the last event. */
  public void addDetail(String text) {
    commentary.addDetail(text);
  }

  public void printTable(Table content) {
    commentary.printTable(content);
  }

  /** Prints a {@code hotline} command that was run, with its exit code and output. */
  public void showCommand(String command, ChildProgram.ProcessResult result) {
    narrate(
        "hotline %s: exit code %d".formatted(command, result.exitCode()),
        result.exitCode() == 0 ? Tone.GOOD : Tone.CARE);
    result.output().lines().forEach(this::addDetail);
  }

  /** Returns a temporary folder, which is deleted when the demo ends. */
  public Path scratchFolder() {
    return scratchFolder;
  }

  /**
   * Returns one side's flights in the order of declaration, keyed by the entity id of their notice.
   */
  public Map<String, DemoFlight> flightsOf(DemoParty side) {
    return Optional.ofNullable(flightsByParty.get(side.party())).orElseThrow();
  }

  /** The entity ids of one notice of North and one of South. */
  public record NoticePair(String north, String south) {}

  /** Returns the two notices of a conflict, North's first. */
  public NoticePair noticePairOf(DemoParty seenBy, FlightViews.Conflict conflict) {
    return seenBy == north
        ? new NoticePair(conflict.ownEntity(), conflict.otherEntity())
        : new NoticePair(conflict.otherEntity(), conflict.ownEntity());
  }
}
