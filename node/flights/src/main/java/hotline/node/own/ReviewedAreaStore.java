package hotline.node.own;

import hotline.api.request.NoticeRequest;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.util.List;

/**
 * Stores the hash codes of the areas that were last reviewed in NOTAM and OpenAir files. A client
 * declares such an area with an ordinary request, so it is recognised by its outline. A collision
 * only makes the planner wait for permission. This class is thread-safe.
 */
final class ReviewedAreaStore {
  static final String CREATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS reviewed_area (id INTEGER PRIMARY KEY,"
          + " hash INTEGER NOT NULL UNIQUE) STRICT";

  private static final long AREAS_MAX = 50_000;

  private final NodeDatabase database;

  ReviewedAreaStore(NodeDatabase database) {
    this.database = database;
  }

  /** Adds the areas of some drafts, and removes the oldest areas beyond the limit. */
  void addAll(List<NoticeRequest.Declare> drafts) throws IOException {
    database.inTransaction(() -> {
      for (NoticeRequest.Declare draft : drafts) {
        for (NoticeRequest.Volume area : draft.volumes()) {
          int _ =
              database.executeUpdate(
                  "INSERT OR REPLACE INTO reviewed_area VALUES (NULL, ?)", hashOf(area));
        }
      }
      int _ =
          database.executeUpdate(
              "DELETE FROM reviewed_area WHERE id <="
                  + " (SELECT id FROM reviewed_area ORDER BY id DESC LIMIT 1 OFFSET ?)",
              AREAS_MAX);
    });
  }

  /** Returns whether a request has an area that was reviewed. */
  boolean containsAreaOf(NoticeRequest.Declare request) throws IOException {
    for (NoticeRequest.Volume area : request.volumes()) {
      if (database
          .readFirst("SELECT 1 FROM reviewed_area WHERE hash = ?", _ -> true, hashOf(area))
          .isPresent()) {
        return true;
      }
    }
    return false;
  }

  /** The hash codes of lists and strings are specified, so they are the same in every run. */
  private static long hashOf(NoticeRequest.Volume area) {
    return List.of(area.outline(), String.valueOf(area.radius())).hashCode();
  }
}
