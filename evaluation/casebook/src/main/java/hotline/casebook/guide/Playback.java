package hotline.casebook.guide;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * The current step of a story, and the visitor's control over its pace. The story's thread shows
 * captions and waits on them, while the guide page's requests start, pause and advance it.
 *
 * <p>This class is thread-safe.
 */
public final class Playback {
  /** The stages of a story. */
  public enum Stage {
    /** The story waits for the visitor to start it. */
    READY,
    /** The story is acting in the rooms, and cannot be advanced. */
    WORKING,
    /** The story waits for the visitor to read the caption. */
    READING,
    /** The story is over, the rooms remain open, and the visitor may choose a chapter. */
    ENDED,
    /** The story is over, and the rooms are about to close. */
    CLOSED
  }

  /**
   * The state that the guide page displays.
   *
   * @param step a number that increases with every caption
   * @param part the index of the current part of the story, or -1 before the first
   * @param progress the fraction of the reading time that has passed
   * @param activity what the story is waiting for while it works; may be empty
   * @param tasks the things for the visitor to try
   * @param chapters the chapters that the visitor can choose, once each
   */
  public record Snapshot(
      int step,
      int part,
      Caption caption,
      Stage stage,
      boolean paused,
      double progress,
      String activity,
      List<ListEntry> tasks,
      List<ListEntry> chapters) {}

  /** A task or a chapter. */
  public record ListEntry(String text, boolean done) {}

  private static final long POLL_INTERVAL_MS = 100;

  private int step;
  private int part = -1;
  private Caption caption = Caption.of("", "");
  private Stage stage = Stage.READY;
  private boolean paused;
  private boolean wasPaused;
  private double progress;
  private String activity = "";
  private List<ListEntry> tasks = List.of();
  private final List<ListEntry> chapters = new ArrayList<>();
  private OptionalInt chosenChapter = OptionalInt.empty();

  public synchronized Snapshot snapshot() {
    return new Snapshot(
        step, part, caption, stage, paused, progress, activity, tasks, List.copyOf(chapters));
  }

  /** Sets the part to which the following captions belong. */
  public synchronized void beginPart(int index) {
    part = index;
  }

  /** Replaces the caption. */
  public synchronized void show(Caption next) {
    step++;
    caption = next;
    progress = 0;
    activity = "";
  }

  /** Describes the work in progress, until the next caption is shown. */
  public synchronized void setActivity(String description) {
    activity = description;
  }

  /** Starts the story, unless it has already started. */
  public synchronized void start() {
    if (stage == Stage.READY) {
      stage = Stage.WORKING;
    }
  }

  public synchronized boolean hasStarted() {
    return stage != Stage.READY;
  }

  /**
   * Waits until the visitor presses Next, or the given time has passed without a pause. A time of
   * zero waits only while the story is paused.
   */
  public synchronized void awaitReader(Duration readingTime) throws InterruptedException {
    stage = Stage.READING;
    progress = readingTime.isZero() ? 1 : 0;
    try {
      while (stage == Stage.READING && (paused || progress < 1)) {
        long startNs = System.nanoTime();
        wait(POLL_INTERVAL_MS);
        if (!paused && progress < 1) {
          progress += (double) (System.nanoTime() - startNs) / readingTime.toNanos();
        }
      }
    } finally {
      stage = Stage.WORKING;
    }
  }

  /** Pauses or resumes the story. A pause takes effect at the current or the next caption. */
  public synchronized void setPaused(boolean isPaused) {
    paused = isPaused;
    wasPaused |= isPaused;
  }

  /** Returns whether the visitor has ever paused the story, which using a room also does. */
  public synchronized boolean wasPaused() {
    return wasPaused;
  }

  /**
   * Ends the wait at step {@code from}. It has no effect at any other step, so that a double click
   * or a second browser cannot skip a caption. A paused story waits again at its next caption.
   */
  public synchronized void next(int from) {
    if (stage == Stage.READING && from == step) {
      stage = Stage.WORKING;
      notifyAll();
    }
  }

  /** Ends the story, and leaves the rooms on the page. */
  public synchronized void end() {
    stage = Stage.ENDED;
    paused = false;
  }

  public synchronized void setTasks(List<ListEntry> next) {
    tasks = List.copyOf(next);
  }

  /** Adds a chapter that the visitor can choose after the story has ended. */
  public synchronized void offerChapter(String name) {
    chapters.add(new ListEntry(name, false));
  }

  /** Chooses a chapter. This has no effect during the story or a chapter, or a second time. */
  public synchronized void choose(int index) {
    if (stage == Stage.ENDED && index < chapters.size() && !chapters.get(index).done()) {
      chapters.set(index, new ListEntry(chapters.get(index).text(), true));
      chosenChapter = OptionalInt.of(index);
      stage = Stage.WORKING;
      notifyAll();
    }
  }

  /** Waits up to {@code timeout} for a choice, and returns the index of the chosen chapter once. */
  @SuppressWarnings("WaitNotInLoop") // An early return is harmless, because the caller repeats.
  public synchronized OptionalInt awaitChoice(Duration timeout) throws InterruptedException {
    if (chosenChapter.isEmpty()) {
      wait(timeout.toMillis());
    }
    OptionalInt chosen = chosenChapter;
    chosenChapter = OptionalInt.empty();
    return chosen;
  }

  /** Ends the story with a last caption, and removes the rooms from the page. */
  public synchronized void close(Caption last) {
    show(last);
    stage = Stage.CLOSED;
  }
}
