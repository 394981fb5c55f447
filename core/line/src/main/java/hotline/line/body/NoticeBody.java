package hotline.line.body;

import static hotline.line.base.Codecs.ENTITY_ID;
import static hotline.line.base.Codecs.HASH;
import static hotline.line.base.Codecs.STATEMENT_ID;
import static hotline.line.base.Codecs.byNumericCode;
import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Codec.small;
import static hotline.record.cbor.Codec.text;
import static hotline.record.cbor.Key.key;

import hotline.airspace.Extent;
import hotline.line.base.Coded;
import hotline.line.base.EntityId;
import hotline.line.base.ExtentCodec;
import hotline.line.base.NoticeRef;
import hotline.record.cbor.RecordCodec;
import hotline.record.merkle.Hash;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;

/** Statements about a notice. */
public sealed interface NoticeBody extends Body {
  /** Returns the id of the notice that this statement concerns. */
  EntityId entity();

  /** Returns the version of the notice that this statement concerns. */
  long version();

  /**
   * Declares a flight, or a new version of a flight.
   *
   * @param extents the public, rounded form of the volumes; 1 to {@value
   *     ExtentCodec#EXTENTS_PER_NOTICE_MAX} extents
   * @param commitment the Merkle root over the exact volumes
   * @param leaves the number of leaves in the commitment's Merkle tree, including padding
   * @param answers the CONFLICT message that this version answers
   * @param release the third parties to which other parties may relay the notice, sorted by name
   */
  record Declare(
      EntityId entity,
      long version,
      String category,
      List<Extent> extents,
      Hash commitment,
      int leaves,
      Optional<StatementId> answers,
      List<String> release)
      implements NoticeBody {
    /**
     * The maximum number of leaves in a commitment's Merkle tree that the decoder accepts. The
     * terms set a lower limit.
     */
    public static final int LEAVES_MAX = 4096;

    /** The maximum number of third parties to which a notice may be relayed. */
    public static final int THIRD_PARTIES_MAX = 16;

    public static final RecordCodec<Declare> CODEC =
        RecordCodec.of(
            key(1, "entity", ENTITY_ID, Declare::entity),
            key(2, "version", NoticeRef.VERSION_CODEC, Declare::version),
            key(3, "category", NAME, Declare::category),
            key(
                4,
                "extents",
                ExtentCodec.CODEC.list(1, ExtentCodec.EXTENTS_PER_NOTICE_MAX),
                Declare::extents),
            key(5, "commitment", HASH, Declare::commitment),
            key(6, "leaves", small(1, LEAVES_MAX), Declare::leaves),
            key(7, "answers", STATEMENT_ID.nullable(), Declare::answers),
            key(8, "release", NAME.list(0, THIRD_PARTIES_MAX), Declare::release),
            Declare::new);

    /**
     * Checks that the list of third parties is sorted and has no duplicates, so that equal
     * declarations always have the same encoding.
     */
    public Declare {
      extents = List.copyOf(extents);
      release = List.copyOf(release);
      if (release.size() > THIRD_PARTIES_MAX
          || !release.equals(release.stream().distinct().sorted().toList())) {
        throw new IllegalArgumentException(
            "a notice may list at most 16 third parties to which it can be relayed; the list must be sorted by name and have no duplicates");
      }
    }

    /** Creates a declaration that may not be relayed to any third party. */
    public Declare(
        EntityId entity,
        long version,
        String category,
        List<Extent> extents,
        Hash commitment,
        int leaves,
        Optional<StatementId> answers) {
      this(entity, version, category, extents, commitment, leaves, answers, List.of());
    }

    /** Returns the publicly visible description of the flight: its category and its extents. */
    public Activity activity() {
      return new Activity(category, extents);
    }

    @Override
    public boolean requiresCurrentTerms() {
      return true;
    }

    @Override
    public String summary(Summary formatter) {
      return "declares notice %s version %s, %s"
          .formatted(Summary.formatNotice(entity), version, category);
    }
  }

  /**
   * Reports that the flight is active, or that it deviates from its notice.
   *
   * @param state activated, nonconforming or contingent
   */
  record ChangeState(EntityId entity, long version, NoticeState state) implements NoticeBody {
    public static final RecordCodec<ChangeState> CODEC =
        RecordCodec.of(
            key(1, "entity", ENTITY_ID, ChangeState::entity),
            key(2, "version", NoticeRef.VERSION_CODEC, ChangeState::version),
            key(3, "state", byNumericCode(NoticeState.values()), ChangeState::state),
            ChangeState::new);

    /**
     * Rejects the states ACCEPTED and ENDED, which a notice enters only when it is declared or
     * ended.
     */
    public ChangeState {
      if (state == NoticeState.ACCEPTED || state == NoticeState.ENDED) {
        throw new IllegalArgumentException("a state change cannot set a notice to " + state);
      }
    }

    /**
     * Returns true if this statement activates a flight, which requires the hash of the terms in
     * force. Returns false if it reports a deviation from a notice, so that a node with outdated
     * terms can still report one.
     */
    @Override
    public boolean requiresCurrentTerms() {
      return state == NoticeState.ACTIVATED;
    }

    @Override
    public boolean isExemptFromSuspension() {
      return state != NoticeState.ACTIVATED;
    }

    @Override
    public String summary(Summary formatter) {
      return "notice %s is %s"
          .formatted(Summary.formatNotice(entity), Summary.formatEnumName(state));
    }
  }

  /** Ends a notice, which frees its airspace. */
  record End(EntityId entity, long version) implements NoticeBody {
    public static final RecordCodec<End> CODEC =
        RecordCodec.of(
            key(1, "entity", ENTITY_ID, End::entity),
            key(2, "version", NoticeRef.VERSION_CODEC, End::version),
            End::new);

    @Override
    public String summary(Summary formatter) {
      return "ends notice %s".formatted(Summary.formatNotice(entity));
    }
  }

  /** The part of a notice to which another party objects in a dispute. */
  enum Ground implements Coded {
    CONDITION(0),
    POSITION(1),
    TIME(2),
    OTHER(3);

    private final int code;

    Ground(int code) {
      this.code = code;
    }

    @Override
    public int code() {
      return code;
    }
  }

  /** Another party's objection to a notice. It is recorded, but does not affect the notice. */
  record Dispute(EntityId entity, long version, Ground ground, String reason)
      implements NoticeBody {
    /** The maximum length of the reason, in characters. */
    public static final int REASON_LENGTH_MAX = 500;

    public static final RecordCodec<Dispute> CODEC =
        RecordCodec.of(
            key(1, "entity", ENTITY_ID, Dispute::entity),
            key(2, "version", NoticeRef.VERSION_CODEC, Dispute::version),
            key(3, "ground", byNumericCode(Ground.values()), Dispute::ground),
            key(4, "reason", text(REASON_LENGTH_MAX), Dispute::reason),
            Dispute::new);

    @Override
    public String summary(Summary formatter) {
      return "disputes notice %s: “%s”".formatted(Summary.formatNotice(entity), reason);
    }
  }
}
