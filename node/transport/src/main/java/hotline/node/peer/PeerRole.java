package hotline.node.peer;

import hotline.api.RefusalCodes;
import hotline.node.peer.PeerEndpoints.PeerReply;
import java.util.Optional;

/**
 * Determines what an authenticated caller may do at the peer port, whether it calls directly or
 * over the reverse channel.
 */
public enum PeerRole {
  /**
   * The role of a party, an observer or a newcomer. It may read entries and make every call. The
   * handler of each call then verifies who signed its body.
   */
  MEMBER,
  /**
   * The role of a former party or observer. It may make every call, but reads the logs only through
   * {@link PeerEndpoints#serveFileToRemoved}.
   */
  REMOVED,

  /** The role of a witness, which may only read checkpoints. */
  WITNESS,

  /**
   * The role of every caller other than a party while this node cannot read the terms. It may be a
   * witness, and is therefore asked to retry.
   */
  UNDETERMINED;

  /**
   * Returns the refusal of any request other than for a checkpoint, or empty if this role may make
   * such requests.
   */
  public Optional<PeerReply> refusalBeyondCheckpoints() {
    return switch (this) {
      case MEMBER, REMOVED -> Optional.empty();
      case WITNESS ->
          Optional.of(
              PeerProblems.problem(
                  403, RefusalCodes.WRONG_PARTY, "A witness may only read checkpoints."));
      case UNDETERMINED ->
          Optional.of(
              PeerProblems.problem(
                  503,
                  RefusalCodes.TRY_AGAIN,
                  "This node cannot read the terms at the moment. Try again later."));
    };
  }
}
