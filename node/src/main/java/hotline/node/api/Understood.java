package hotline.node.api;

import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The translations and read-back of a message, and its deadline for acceptance.
 *
 * @param translates the message whose words it says in another language; null: none
 * @param readBack the result if it reads back a notice; null: it does not
 * @param translations of its own words, oldest first
 * @param acceptBy until when a person of each party it is for is to accept it, by the terms; null:
 *     it does not alarm
 * @param lifts the STOP or DISTRESS that this message lifts; null: none
 * @param lifted when the sender lifted this STOP or DISTRESS; null: it stands, or is neither
 * @param awaited the parties that have not answered and are furthest behind with it
 * @param notes its further fields, a sentence each
 */
public record Understood(
    @Nullable String translates,
    @Nullable ReadBack readBack,
    List<Translated> translations,
    @Nullable Instant acceptBy,
    @Nullable String lifts,
    @Nullable Instant lifted,
    List<String> awaited,
    List<Sentence> notes) {
  /** Nodes of earlier versions name no awaited parties and no notes. */
  public Understood {
    awaited = List.copyOf(Objects.requireNonNullElse(awaited, List.of()));
    notes = List.copyOf(Objects.requireNonNullElse(notes, List.of()));
  }

  /** Something new that alarms nobody, and that nobody has translated. */
  public static final Understood PLAINLY =
      new Understood(null, null, List.of(), null, null, null, List.of(), List.of());

  /**
   * A notice as another party has it, compared with the exact volumes at the owner's node. Other
   * nodes know only whether it lies outside the area in the record.
   *
   * @param same whether the place and the heights read back are those of the notice; if not, it
   *     cannot be answered AFFIRM
   * @param words what differs, or that nothing does
   */
  public record ReadBack(boolean same, Sentence words) {}

  /**
   * The words of a message in another language.
   *
   * @param id the message that says them
   * @param party whose interpreter stands by them
   */
  public record Translated(
      String id, String party, @Nullable String language, String text, SignedBy by, Instant said) {}
}
