package hotline.node.officer;

import hotline.node.keys.OwnerOnlyJsonFile;
import hotline.record.signature.PublicKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Stores officers' requests to enrol keys that they generated in their browsers. A request grants
 * nothing: a key is valid only once a statement signed with the root key enrols it. This class is
 * thread-safe.
 */
public final class KeyRequests {
  /**
   * The maximum number of stored requests to enrol a key. The oldest requests are dropped when this
   * limit or {@link #REQUESTS_PER_OFFICER_MAX} is exceeded.
   */
  static final int REQUEST_COUNT_MAX = 64;

  static final int REQUESTS_PER_OFFICER_MAX = 4;

  private final Path folder;
  private final OwnerOnlyJsonFile<RequestsFileContent> file;

  /**
   * One enrolment request.
   *
   * @param officer the officer's name on the line
   * @param key the algorithm and public key, in hexadecimal
   * @param askedUs the time of the request, in µs since 1970 UTC
   */
  public record EnrolmentRequest(String officer, String key, long askedUs) {}

  private record RequestsFileContent(List<EnrolmentRequest> requests) {
    RequestsFileContent {
      requests = List.copyOf(requests);
    }
  }

  /** Creates the request store of a data folder. The folder need not contain any requests. */
  public KeyRequests(Path dataDirectory) {
    this.folder = dataDirectory.resolve("officers");
    this.file =
        new OwnerOnlyJsonFile<>(
            folder.resolve("key-requests.json"),
            RequestsFileContent.class,
            "Delete it, and ask the officers to request enrolment again.");
  }

  /**
   * Returns all requests, oldest first.
   *
   * @throws IOException if the file cannot be read; the message explains how to repair it
   */
  public synchronized List<EnrolmentRequest> readAll() throws IOException {
    return file.read().map(RequestsFileContent::requests).orElse(List.of());
  }

  /** Stores a request durably, unless the officer has already requested the same key. */
  public synchronized void add(String officer, PublicKey key, Instant requestedAt)
      throws IOException {
    String hex = HexFormat.of().formatHex(key.encoded());
    List<EnrolmentRequest> updated = new ArrayList<>(readAll());
    if (updated.stream()
        .anyMatch(each -> each.officer().equals(officer) && each.key().equals(hex))) {
      return;
    }
    updated.add(new EnrolmentRequest(officer, hex, requestedAt.toEpochMilli() * 1_000));
    List<EnrolmentRequest> officerRequests =
        updated.stream().filter(each -> each.officer().equals(officer)).toList();
    updated.removeAll(
        officerRequests.subList(0, Math.max(0, officerRequests.size() - REQUESTS_PER_OFFICER_MAX)));
    Files.createDirectories(folder);
    file.write(
        new RequestsFileContent(
            updated.subList(Math.max(0, updated.size() - REQUEST_COUNT_MAX), updated.size())));
  }
}
