package hotline.voice.recording;

import hotline.api.view.CallViews.CallParticipant;
import hotline.api.view.CallViews.EndReason;
import hotline.record.signature.KeyId;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.voice.stream.StreamContents;
import hotline.voice.stream.StreamSeal;
import hotline.voice.stream.StreamSigner;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of a recording, as stored in its file {@code call.json}. The names of the components
 * are part of the stored format.
 *
 * @param statements the statements that rang, answered and ended the call, in base64
 * @param streams the part of each party's audio stream that has been written to disk
 * @param officer this party's officer who rang or answered
 * @param finished whether the call is over, so that its streams no longer grow
 * @param incidents the incidents to which the call is attached
 */
public record StoredCall(
    List<String> statements,
    List<StoredStream> streams,
    List<CallParticipant> participants,
    List<String> notRecordedBy,
    @Nullable String officer,
    @Nullable EndReason endReason,
    boolean finished,
    List<String> incidents) {
  /** Copies the lists, and rejects null ones, which can come from a damaged file. */
  public StoredCall {
    statements = List.copyOf(statements);
    streams = List.copyOf(streams);
    participants = List.copyOf(participants);
    notRecordedBy = List.copyOf(notRecordedBy);
    incidents = List.copyOf(incidents);
  }

  /**
   * The metadata of one audio stream, up to the latest seal that has been written to disk. The
   * stream's file can contain further bytes that no stored seal covers.
   *
   * @param key the id of the signing key, in hexadecimal
   * @param seal the seal, in base64url
   * @param tracks the tracks that contain audio
   * @param ended whether the stream includes its end item
   */
  public record StoredStream(
      String party,
      String node,
      String key,
      String seal,
      List<Integer> tracks,
      long durationMs,
      boolean ended) {
    /** Rejects a malformed seal or key id. */
    public StoredStream {
      tracks = List.copyOf(tracks);
      if (StreamSeal.fromText(seal).isEmpty() || !key.matches("[0-9a-f]{16}")) {
        throw new IllegalArgumentException("a stored stream has a malformed seal or key id");
      }
    }

    /**
     * Creates the metadata of a stream. All of the stream's items must have been added to {@code
     * contents}.
     */
    public static StoredStream of(StreamSigner signer, StreamSeal seal, StreamContents contents) {
      return new StoredStream(
          signer.party(),
          signer.node(),
          signer.key().toString(),
          seal.toText(),
          contents.audioTracks(),
          contents.durationMs(),
          contents.endReason().isPresent());
    }

    public StreamSeal decodeSeal() {
      return StreamSeal.fromText(seal).orElseThrow();
    }

    StreamSigner decodeSigner() {
      return new StreamSigner(party, node, new KeyId(HexFormat.fromHexDigitsToLong(key)));
    }
  }

  /** Encodes statements in base64, as the component {@link #statements} stores them. */
  public static List<String> encodeStatements(List<Statement> all) {
    return all.stream().map(each -> Base64.getEncoder().encodeToString(each.bytes())).toList();
  }

  /** Returns the stored statements, without any that are damaged. */
  public List<Statement> decodeStatements() {
    return statements.stream()
        .map(each -> Statements.parse(Base64.getDecoder().decode(each)))
        .flatMap(
            each -> each instanceof Statement statement ? Stream.of(statement) : Stream.empty())
        .toList();
  }

  /**
   * Returns a copy that is finished and has the given statements. A call that is attached to an
   * incident is returned unchanged, because the hash of its proof file has been entered in the
   * line's record, and a change would invalidate that hash.
   */
  public StoredCall asFinished(List<Statement> all, @Nullable EndReason reason) {
    return incidents.isEmpty()
        ? new StoredCall(
            encodeStatements(all),
            streams,
            participants,
            notRecordedBy,
            officer,
            reason,
            true,
            incidents)
        : this;
  }

  /** Returns a copy that is attached to the given incidents. */
  public StoredCall withIncidents(List<String> all) {
    return new StoredCall(
        statements, streams, participants, notRecordedBy, officer, endReason, finished, all);
  }
}
