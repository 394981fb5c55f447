package hotline.node.api;

import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The keys of every party: which count, and a party's own word about its keys. */
public interface KeyApi {
  /** Every key that the terms in force name or that was enrolled or revoked since, by party. */
  @Query(
      value = "/keys",
      shows = "The keys of every party: named by the terms, enrolled and revoked since")
  List<Key> keys();

  /** Officers' keys that wait for enrolment, oldest first. */
  @Query(
      value = "/keys/requests",
      shows =
          "Keys that officers have made in their browsers and ask this party's root key to enrol")
  List<RequestedKey> keyRequests();

  /**
   * A key that an officer asks to be enrolled.
   *
   * @param officer as the party calls the person on the line
   * @param id as statements would name it
   * @param key algorithm and key in hexadecimal digits
   */
  record RequestedKey(String officer, String id, String key, Instant asked) {}

  /** The use of a key. */
  enum Purpose {
    ROOT,
    NODE,
    LOG,
    OUTCOMES,
    COSIGNER,
    OFFICER,
    /** A revoked key that neither the terms nor an enrolment name. */
    OTHER;

    /** As JSON and the command line write it. */
    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * One key.
   *
   * @param node whose it is, if it is a node's
   * @param officer whose it is, if it is a person's
   * @param id as statements name it
   * @param key algorithm and key in hexadecimal digits
   * @param counts whether it counts now; a key that is not recorded yet counts for urgent
   *     statements only
   * @param enrolled the entry from which on it counts; null: by the terms, or not recorded yet
   * @param revoked the entry from which on it counts no more; null: not, or not recorded yet
   * @param recorded whether the record has the latest word about it
   * @param said when its party signed the latest word about it; null: the terms alone name it
   * @param reason why it was revoked
   * @param used whether this node signs with it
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
