package hotline.cli.health;

import hotline.cli.check.LineCheck;
import hotline.cli.check.PartyFiles;
import hotline.cli.check.RecordResult;
import hotline.cli.print.QuantityText;
import hotline.node.account.ScopedToken;
import hotline.node.service.incident.TransferFolder;
import hotline.node.store.StoredFiles;
import hotline.node.tls.CertificateExpiry;
import hotline.node.tls.TlsIdentity;
import hotline.record.tiles.TileSource;
import hotline.terrain.TerrainFolder;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The checks that need only a data folder. None of them modifies it. */
public final class FolderChecks {
  /**
   * How long before expiry to warn about a node's certificate. A running node renews it 30 days
   * before expiry.
   */
  private static final Duration NODE_WARNING_PERIOD = Duration.ofDays(14);

  /**
   * How long before expiry to warn about a CA certificate, whose replacement must be exchanged in
   * person.
   */
  private static final Duration AUTHORITY_WARNING_PERIOD = Duration.ofDays(90);

  private static final Duration TOKEN_WARNING_PERIOD = Duration.ofDays(14);

  private static final Pattern SECRET_FILE_PATTERN = Pattern.compile(".*\\.(token|key|pem|secret)");

  private FolderChecks() {}

  /**
   * Checks the owner and permissions of the files in the folder, in {@code keys/} and in {@code
   * tls/}.
   */
  static HealthFinding checkPermissions(Path folder) throws IOException {
    Path data = folder.toRealPath();
    var owner = Files.getOwner(data);
    List<Path> files = new ArrayList<>();
    for (Path each : List.of(data, data.resolve("keys"), data.resolve(TlsIdentity.FOLDER_NAME))) {
      try (Stream<Path> listed = Files.list(each)) {
        listed
            .filter(file -> !Files.isSymbolicLink(file) && !file.endsWith("lost+found"))
            .sorted()
            .forEach(files::add);
      }
    }
    for (Path file : files) {
      try {
        if (SECRET_FILE_PATTERN.matcher(file.toString()).matches() && isOpenToOthers(file)) {
          return HealthFinding.fail(
              "rights", "Other accounts have access to " + file + ".", "Run: chmod 600 " + file);
        }
        if (!Files.getOwner(file).equals(owner)) {
          return HealthFinding.fail(
              "rights",
              file + " belongs to another account.",
              "Run: chown -R " + owner.getName() + " " + data);
        }
      } catch (NoSuchFileException _) {
        // A running node has renamed a temporary file.
      }
    }
    return isOpenToOthers(data)
        ? HealthFinding.warn(
            "rights", "Other accounts have access to the folder.", "Run: chmod 700 " + data)
        : HealthFinding.passed("rights", "Only " + owner.getName() + " has access.");
  }

  private static boolean isOpenToOthers(Path file) throws IOException {
    return !PosixFilePermissions.toString(Files.getPosixFilePermissions(file)).endsWith("------");
  }

  /** Checks the headers of the DTED files in the terrain folder. */
  static HealthFinding checkTerrain(Path folder) {
    TerrainFolder files = TerrainFolder.scan(folder);
    String detail = "Usable DTED tiles in " + folder + ": " + files.tileCount() + ".";
    if (!files.problems().isEmpty()) {
      return HealthFinding.fail("terrain", detail, files.problems().getFirst().toString());
    }
    return files.tileCount() == 0
        ? HealthFinding.fail(
            "terrain", detail, "Add files named *.dt0, *.dt1 or *.dt2, and reload the node.")
        : HealthFinding.passed("terrain", detail);
  }

  /** Checks that a certificate is valid, and is not about to expire. */
  public static HealthFinding checkCertificate(CertificateExpiry cert, Instant now) {
    boolean isAuthority = cert.kind().equals("authority");
    Instant expiry = cert.expiresAt();
    String detail =
        "The %s certificate of %s is valid until %s.".formatted(cert.kind(), cert.party(), expiry);
    if (now.plus(isAuthority ? AUTHORITY_WARNING_PERIOD : NODE_WARNING_PERIOD).isBefore(expiry)) {
      return HealthFinding.passed("certificates", detail);
    }
    return new HealthFinding(
        "certificates",
        now.isBefore(expiry) ? HealthFinding.Result.WARN : HealthFinding.Result.FAIL,
        detail,
        switch (cert.kind()) {
          case "node" -> "A running node renews it. Check the clock and the log.";
          case "page" -> "Renew the files that certificate and certificate-key name.";
          default -> "That party needs a new authority and party file: docs/operations/keys.md.";
        });
  }

  /** Checks that no named token has expired or is about to. Returns empty if there are none. */
  static Optional<HealthFinding> checkTokens(List<ScopedToken> tokens, Instant now) {
    if (tokens.isEmpty()) {
      return Optional.empty();
    }
    List<String> ending =
        tokens.stream()
            .filter(token -> token.isExpiredAt(now.plus(TOKEN_WARNING_PERIOD)))
            .map(token ->
                "The token %s %s at %s."
                    .formatted(
                        token.name(),
                        token.isExpiredAt(now) ? "expired" : "expires",
                        token.expires()))
            .toList();
    return Optional.of(
        ending.isEmpty()
            ? HealthFinding.passed(
                "tokens",
                "No named token expires within " + TOKEN_WARNING_PERIOD.toDays() + " days.")
            : HealthFinding.warn(
                "tokens",
                String.join(" ", ending),
                "Give the program a new token, and revoke the old one."));
  }

  static HealthFinding checkPeer(String party, List<URI> addresses) {
    List<String> unreachable =
        addresses.stream().filter(each -> !Probes.isReachable(each)).map(URI::toString).toList();
    if (unreachable.isEmpty()) {
      return HealthFinding.passed("peers", party + " accepts connections.");
    }
    return new HealthFinding(
        "peers",
        unreachable.size() < addresses.size()
            ? HealthFinding.Result.WARN
            : HealthFinding.Result.FAIL,
        party + " does not answer at " + String.join(", ", unreachable) + ".",
        "Check the address and the firewall, and ask whether that node is running.");
  }

  /** Verifies the whole record, as {@code hotline record verify} does. */
  static HealthFinding checkRecord(Path data) throws IOException {
    if (!StoredFiles.exists(data.resolve("record").resolve(TileSource.CHECKPOINT))) {
      return HealthFinding.warn(
          "record", "There is no record.", "A new node creates or fetches it when it starts.");
    }
    RecordResult result =
        new LineCheck(PartyFiles.locate(data.toString(), Optional.empty()), null).run();
    RecordResult.Fault fault = result.fault();
    return fault == null
        ? HealthFinding.passed(
            "record", QuantityText.formatCount(result.entries(), "entries", "entry") + " verified.")
        : HealthFinding.fail(
            "record",
            fault.sentence(),
            "Get another party's copy: docs/operations/backup.md#restore.");
  }

  /**
   * Checks the evidence files that were sent or received over the line. It returns no finding if
   * there are none.
   */
  static List<HealthFinding> checkTransfers(Path data) throws IOException {
    var folder = new TransferFolder(data);
    List<String> damage = folder.findDamage();
    return damage.isEmpty() && folder.exists()
        ? List.of(HealthFinding.passed("transfers", "The received evidence matches its seals."))
        : damage.stream()
            .map(each ->
                HealthFinding.fail("transfers", each, "You can also copy it from a backup."))
            .toList();
  }
}
