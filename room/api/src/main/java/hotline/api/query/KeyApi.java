package hotline.api.query;

import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Queries on every party's keys, with their enrolments and revocations. */
public interface KeyApi {
  /**
   * Returns the keys of all parties, grouped by party. The list has every key that is named in the
   * terms in force, and every key that has been enrolled or revoked since.
   */
  @Query(
      value = "/keys",
      summary = "Every party's keys: those named in the terms, and those enrolled or revoked since")
  List<Key> keys();

  /**
   * Returns the personal keys that officers have created and that this party's root key has not yet
   * enrolled, oldest first.
   */
  @Query(
      value = "/keys/requests",
      summary =
          "Keys that officers created in their browsers and that await enrolment by this party's"
              + " root key")
  List<RequestedKey> keyRequests();

  /**
   * An officer's key that awaits enrolment.
   *
   * @param officer the name by which the party identifies the officer on the line
   * @param id the key id that statements would use
   * @param key the algorithm and the public key, in hexadecimal
   */
  record RequestedKey(String officer, String id, String key, Instant asked) {}

  /** The purpose of a key. */
  enum Purpose {
    ROOT,
    NODE,
    LOG,
    OUTCOMES,
    COSIGNER,
    OFFICER,
    /**
     * The purpose is unknown, because the key appears only in a revocation, and not in the terms or
     * in an enrolment.
     */
    OTHER;

    /** Returns the lower-case name of this key purpose, as used in JSON and on the command line. */
    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * A party's key and its state.
   *
   * @param node the node that owns the key; null unless it is a node's key
   * @param officer the officer who owns the key; null unless it is a personal key
   * @param id the id by which statements refer to the key
   * @param key the algorithm and the public key, in hexadecimal
   * @param counts whether the key is valid now; until its enrolment is recorded, a key is valid for
   *     urgent statements only
   * @param enrolled the index of the record entry from which the key is valid; null if the terms
   *     name the key or the enrolment is not yet recorded
   * @param revoked the index of the record entry from which the key is invalid; null if no
   *     revocation is recorded
   * @param recorded whether the latest enrolment or revocation is in the record
   * @param said when the latest enrolment or revocation was signed; null if only the terms name the
   *     key
   * @param reason the reason for the revocation
   * @param used whether this node signs with the key
   */
  record Key(
      String party,
      boolean own,
      Purpose purpose,
      @Nullable String node,
      @Nullable String officer,
      String id,
      String key,
      boolean counts,
      @Nullable Long enrolled,
      @Nullable Long revoked,
      boolean recorded,
      @Nullable Instant said,
      @Nullable String reason,
      boolean used) {}
}
