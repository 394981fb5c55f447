package hotline.node.config;

import hotline.api.view.traffic.FeedKind;
import hotline.line.base.RulesVersion;
import hotline.line.party.Genesis;
import hotline.node.base.SettingChecks;
import hotline.record.cbor.Decoded;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The kind of a trial, in which one party runs a node alone. A trial's node refuses to send a STOP,
 * so a real line must never be mistaken for one.
 *
 * <p>A data folder is that of a trial only if both of these conditions hold:
 *
 * <ul>
 *   <li>The line's genesis has the nonce of one of these constants instead of a random one. A
 *       genesis cannot change, so an existing line cannot be turned into a trial.
 *   <li>The folder has the file {@value #FILE_NAME}, which is a copy of that genesis. Only {@code
 *       hotline trial} writes this file, so another party cannot turn our node into a trial by
 *       founding a real line with such a nonce.
 * </ul>
 */
public enum TrialMark {
  /** The trial's log holds live traffic. */
  LIVE("trial: live feed"),
  /** The trial's log holds recorded traffic. */
  RECORDED("trial: recording");

  public static final String FILE_NAME = "trial.mark";

  private final String nonce;

  TrialMark(String nonce) {
    this.nonce = nonce;
  }

  /** Returns the mark of a trial that may have the given feed. */
  public static TrialMark forFeed(FeedKind kind) {
    return kind.isRecorded() ? RECORDED : LIVE;
  }

  /** Returns the mark of a folder, whose file must be a copy of a trial's genesis. */
  public static Optional<TrialMark> of(Path data) {
    Path file = data.resolve(FILE_NAME);
    try {
      if (!Files.isRegularFile(file)
          || Files.mismatch(file, data.resolve("genesis.cbor")) >= 0
          || !(Genesis.decode(Files.readAllBytes(file))
              instanceof Decoded.Value<Genesis>(Genesis genesis))) {
        return Optional.empty();
      }
      return Stream.of(values())
          .filter(each -> each.genesis(genesis.rules(), genesis.founders()).equals(genesis))
          .findFirst();
    } catch (IOException _) {
      // An ordinary node is the safe assumption, because it suppresses no warning.
      return Optional.empty();
    }
  }

  /** Throws an exception if a folder is that of a trial. */
  public static void requireAbsent(Path data) throws IOException {
    if (of(data).isPresent()) {
      throw new IOException(
          data + " is the folder of a trial, which cannot become a real line. Give a new folder.");
    }
  }

  /** Returns the genesis of a trial of this kind. New root keys make its line id unique. */
  public Genesis genesis(RulesVersion rules, List<Genesis.Founder> founders) {
    return new Genesis(rules, "Trial", founders, nonce.getBytes(StandardCharsets.US_ASCII));
  }

  /** Rejects the settings that a trial of this kind cannot have. */
  void validate(Set<String> peers, TrafficConfig traffic) {
    SettingChecks.require(
        peers.isEmpty(), "peers: a trial has no other party; set up a real line in a new folder");
    SettingChecks.require(
        traffic.alerts().warn() == AlertConfig.WarningSender.OFFICER,
        "alerts: warn: a trial has no other party to warn");
    SettingChecks.require(
        traffic.feeds().stream().allMatch(each -> forFeed(each.kind()) == this),
        this == LIVE
            ? "feeds: this trial's log is of a live feed; play a recording in another folder"
            : "feeds: this trial's log is of recordings; run a live feed in another folder");
  }
}
