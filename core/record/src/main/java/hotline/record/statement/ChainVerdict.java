package hotline.record.statement;

import org.jspecify.annotations.Nullable;

/**
 * The result of checking a statement against its chain. Any verdict other than {@link Admitted} is
 * a refusal: the statement is not recorded, and does not consume a number.
 */
public sealed interface ChainVerdict {
  /** The code of {@link Duplicate}. */
  String DUPLICATE = "duplicate";

  /** The code of {@link Used}. */
  String SEQUENCE_USED = "sequence-used";

  /** The code of {@link DoubleUsed}. */
  String DOUBLE_USED = "double-used";

  /** The code of {@link Gap}. */
  String GAP = "gap";

  /** The code of {@link WrongPrevious}. */
  String WRONG_PREVIOUS = "wrong-previous";

  /** The code of {@link NotBegun}. */
  String NOT_BEGUN = "not-begun";

  /** Returns the stable code of this verdict. */
  String code();

  /** Returns an explanation and advice for the user. */
  String sentence();

  /** The statement fits its chain. */
  record Admitted() implements ChainVerdict {
    @Override
    public String code() {
      return "admitted";
    }

    @Override
    public String sentence() {
      return "The statement is a valid continuation of its chain.";
    }
  }

  /** The statement is recorded already; sending it again is harmless. */
  record Duplicate() implements ChainVerdict {
    @Override
    public String code() {
      return DUPLICATE;
    }

    @Override
    public String sentence() {
      return "This statement is already recorded; no action is needed.";
    }
  }

  /**
   * The number was used too long ago for the head to identify the statement. The caller can find
   * that statement in the record and call {@link ChainRules#compare}.
   *
   * @param sequence the sequence number
   */
  record Used(long sequence) implements ChainVerdict {
    @Override
    public String code() {
      return SEQUENCE_USED;
    }

    @Override
    public String sentence() {
      return "The chain has gone beyond number "
          + sequence
          + "; if this statement is not the recorded one, its node must begin a new incarnation.";
    }
  }

  /**
   * Another statement has the same number. The two prove that the party contradicted itself.
   *
   * @param ordered the one that is recorded
   */
  record DoubleUsed(StatementId ordered) implements ChainVerdict {
    @Override
    public String code() {
      return DOUBLE_USED;
    }

    @Override
    public String sentence() {
      return "Another statement with this number is recorded ("
          + ordered
          + "); both are kept as evidence, and the node must begin a new incarnation.";
    }
  }

  /**
   * The node withdrew the statement before it was ordered, which is allowed.
   *
   * @param by the WITHDRAW that is recorded in its place
   */
  record Withdrawn(StatementId by) implements ChainVerdict {
    @Override
    public String code() {
      return "withdrawn";
    }

    @Override
    public String sentence() {
      return "The statement was withdrawn before it was recorded; it has no effect.";
    }
  }

  /**
   * The WITHDRAW arrived after the original was ordered. This is allowed, and has no effect.
   *
   * @param counts the original statement, which remains in effect
   */
  record TooLate(StatementId counts) implements ChainVerdict {
    @Override
    public String code() {
      return "withdraw-too-late";
    }

    @Override
    public String sentence() {
      return "The statement was recorded before it could be withdrawn; it is in effect, and its"
          + " content can only be changed by a new statement.";
    }
  }

  /**
   * Earlier statements of the chain are missing.
   *
   * @param expected the next sequence number
   */
  record Gap(long expected) implements ChainVerdict {
    @Override
    public String code() {
      return GAP;
    }

    @Override
    public String sentence() {
      return "The next number in the chain is "
          + expected
          + "; send the statements from there on, in order.";
    }
  }

  /**
   * The statement does not link to the previous one.
   *
   * @param expected the required previous id; null at the beginning of a chain
   */
  record WrongPrevious(@Nullable StatementId expected) implements ChainVerdict {
    @Override
    public String code() {
      return WRONG_PREVIOUS;
    }

    @Override
    public String sentence() {
      return expected == null
          ? "The first statement of a chain must not name a predecessor."
          : "The statement before this one in its chain is "
              + expected
              + ", but this statement names a different one.";
    }
  }

  /** The routine chain has not been opened by a BEGIN with number 0. */
  record NotBegun() implements ChainVerdict {
    @Override
    public String code() {
      return NOT_BEGUN;
    }

    @Override
    public String sentence() {
      return "A chain is opened by a BEGIN with number 0; send that first.";
    }
  }

  /** A BEGIN has a number other than 0. */
  record BegunAgain() implements ChainVerdict {
    @Override
    public String code() {
      return "begun-again";
    }

    @Override
    public String sentence() {
      return "A BEGIN must have number 0; to begin again, use a new incarnation.";
    }
  }

  /**
   * The signed time is earlier than that of the previous statement.
   *
   * @param leastUs the earliest time it may have, µs since 1970 UTC
   */
  record TimeWentBack(long leastUs) implements ChainVerdict {
    @Override
    public String code() {
      return "time-went-back";
    }

    @Override
    public String sentence() {
      return "The statement before it in its chain was signed at a later time; set the node's clock"
          + " right and sign again.";
    }
  }

  /** A WITHDRAW whose content has no statement id under key 1. */
  record NamesNothing() implements ChainVerdict {
    @Override
    public String code() {
      return "withdraw-names-nothing";
    }

    @Override
    public String sentence() {
      return "A WITHDRAW must name the statement that it replaces; this one names none.";
    }
  }

  /** The node has begun as many chains in this lane as one node may. */
  record ChainsFull() implements ChainVerdict {
    @Override
    public String code() {
      return "chains-full";
    }

    @Override
    public String sentence() {
      return "This node has begun "
          + ChainHeads.INCARNATIONS_MAX
          + " chains, the maximum for one node; give it a new name in the terms.";
    }
  }
}
