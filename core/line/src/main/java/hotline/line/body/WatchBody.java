package hotline.line.body;

import static hotline.line.base.Codecs.STATEMENT_ID;
import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Codec.text;
import static hotline.record.cbor.Key.key;

import hotline.record.cbor.RecordCodec;
import hotline.record.statement.StatementId;
import java.util.List;

/** Statements with which officers take or hand over the watch at a duty post. */
public sealed interface WatchBody extends Body {
  /** The maximum length of an officer's name or call sign, in characters. */
  int OFFICER_NAME_LENGTH_MAX = 40;

  /** Returns the name of the post, which belongs to the signing party. */
  String post();

  /** States that an officer has taken the watch at a post. */
  record Take(String post, String officer) implements WatchBody {
    public static final RecordCodec<Take> CODEC =
        RecordCodec.of(
            key(1, "post", NAME, Take::post),
            key(2, "officer", text(OFFICER_NAME_LENGTH_MAX), Take::officer),
            Take::new);

    @Override
    public String summary(Summary formatter) {
      return "%s takes the watch at %s".formatted(officer, post);
    }
  }

  /**
   * Names the officer who is to take over the watch.
   *
   * @param open the statements that still need attention, at most {@value #OPEN_ITEMS_MAX}
   */
  record Handover(String post, String to, List<StatementId> open) implements WatchBody {
    /** The maximum number of unfinished items that can be listed when the watch is handed over. */
    public static final int OPEN_ITEMS_MAX = 64;

    public static final RecordCodec<Handover> CODEC =
        RecordCodec.of(
            key(1, "post", NAME, Handover::post),
            key(2, "officer to", text(OFFICER_NAME_LENGTH_MAX), Handover::to),
            key(3, "open items", STATEMENT_ID.list(0, OPEN_ITEMS_MAX), Handover::open),
            Handover::new);

    public Handover {
      open = List.copyOf(open);
    }

    @Override
    public String summary(Summary formatter) {
      return "hands the watch at %s over to %s".formatted(post, to);
    }
  }
}
