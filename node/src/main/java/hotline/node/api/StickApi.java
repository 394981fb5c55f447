package hotline.node.api;

import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Signed statements carried by hand between two nodes that no way joins. */
public interface StickApi {
  int STICK_BYTES_MAX = 1 << 20;

  /**
   * Own unconfirmed statements as a file for a stick: urgent first, then oldest first.
   *
   * @param part of so many, from 1; how many there are stands in the file
   * @return no file if there is no such part
   */
  @Query(
      value = "/stick",
      shows = "This node's unconfirmed statements, as a file for a stick",
      media = "application/octet-stream")
  Optional<byte[]> stickFile(
      @QueryParameter(
              value = "which file, if they are several: 1 to 999; 1 if left out",
              max = 999,
              otherwise = 1)
          int part);

  @Query(
      value = "/stick/waiting",
      shows = "How many statements a stick would take now, and in how many files")
  Carried stickWaiting();

  /**
   * Takes in a file from another party's node; each statement as if its node had brought it.
   *
   * @throws RefusedException if the file as a whole is bad
   */
  @Query(value = "/stick", shows = "Take in another party's file", bytesMax = STICK_BYTES_MAX)
  StickImport bringStick(byte[] file);

  /** The statements that first arrived by stick, newest first. */
  @Query(value = "/stick/brought", shows = "The statements that first came by stick, newest first")
  List<Arrived> broughtByStick(
      @QueryParameter("at most so many, 1 to 1,000; 100 if left out") int limit);

  /** The size of an export. */
  record Carried(int statements, int files) {}

  /**
   * The result of importing a file.
   *
   * @param from the party whose node wrote it
   */
  record StickImport(String from, Instant written, int part, int parts, List<Item> items) {
    /** How many of the items became this. */
    public long count(StickOutcome became) {
      return items.stream().filter(each -> each.became() == became).count();
    }
  }

  /**
   * One statement of a file.
   *
   * @param line of the file, from 1
   * @param became {@code TAKEN} (new here, and counts), {@code KEPT} (shown; does not count before
   *     the record has it), {@code KNOWN} (was here already) or {@code REFUSED}
   * @param sentence why it was refused, or a remark; may be empty
   */
  record Item(
      int line,
      String id,
      String kind,
      String party,
      Instant signed,
      StickOutcome became,
      String code,
      Sentence sentence) {}

  /**
   * One statement that came by stick.
   *
   * @param text of a message; null if it has none
   * @param index in the record; null: not in it
   */
  record Arrived(
      String id,
      String kind,
      String party,
      Instant signed,
      Instant came,
      @Nullable String text,
      @Nullable Long index) {}
}
