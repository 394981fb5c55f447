package hotline.api.query;

import hotline.api.RefusedException;
import hotline.api.view.StickOutcome;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Transfers signed statements on a removable medium, such as a USB stick, between nodes that have
 * no network connection.
 */
public interface OfflineTransferApi {
  int TRANSFER_FILE_BYTES_MAX = 1 << 20;

  /**
   * Exports this node's unconfirmed statements as a file for offline transfer. Urgent statements
   * come first, followed by the others in order of age. A large export is split into several files.
   *
   * @param part the number of the file to return, from 1; each file states the total number of
   *     files
   * @return the file, or empty if the export has fewer files
   */
  @Query(
      value = "/stick",
      summary = "This node's unconfirmed statements, as a file for offline transfer",
      media = "application/octet-stream")
  Optional<byte[]> exportTransferFile(
      @QueryParameter(
              value =
                  "Number of the part, if the export has several files, from 1 to 999 (default 1)",
              max = 999,
              defaultValue = 1)
          int part);

  @Query(
      value = "/stick/waiting",
      summary = "The number of statements and files that an offline transfer would contain now")
  Carried pendingTransferSize();

  /**
   * Imports a transfer file from another party's node. Each statement is handled as if that node
   * had sent it.
   *
   * @throws RefusedException if the file as a whole is invalid
   */
  @Query(
      value = "/stick",
      summary = "Import another party's offline transfer file",
      bytesMax = TRANSFER_FILE_BYTES_MAX)
  StickImport importTransferFile(byte[] file);

  /** Returns the statements that first arrived by offline transfer, newest first. */
  @Query(
      value = "/stick/brought",
      summary = "Statements that first arrived by offline transfer, newest first")
  List<Arrived> statementsFromOfflineTransfer(
      @QueryParameter("Maximum number of results, from 1 to 1,000 (default 100)") int limit);

  /**
   * The number of statements that an export for offline transfer would contain, and the number of
   * files that it would need.
   */
  record Carried(int statements, int files) {}

  /**
   * The result of importing an offline transfer file.
   *
   * @param from the party whose node wrote the file
   * @param written when the file was written
   * @param part the number of this file within the export, from 1
   * @param parts the total number of files in the export
   * @param items the result for each statement in the file
   */
  record StickImport(String from, Instant written, int part, int parts, List<Item> items) {
    /** Returns the number of statements in the imported file that had the given outcome. */
    public long countItemsWithOutcome(StickOutcome outcome) {
      return items.stream().filter(each -> each.became() == outcome).count();
    }
  }

  /**
   * The result of importing one statement from an offline transfer file.
   *
   * @param line the statement's line number in the file, from 1
   * @param became the outcome of importing the statement
   * @param sentence the reason for a refusal, or a remark; may be empty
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
   * A statement that arrived by offline transfer.
   *
   * @param text the text of a message; null if it has none
   * @param index its index in the record; null if it is not recorded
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
