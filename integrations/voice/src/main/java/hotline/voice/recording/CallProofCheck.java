package hotline.voice.recording;

import hotline.api.view.CallViews.CallParticipant;
import hotline.api.view.CallViews.CallReception;
import hotline.record.merkle.Merkle;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Chain;
import hotline.record.statement.LineId;
import hotline.record.statement.Statement;
import hotline.voice.stream.InvalidStreamException;
import hotline.voice.stream.StreamContents;
import hotline.voice.stream.StreamId;
import hotline.voice.stream.StreamItem;
import hotline.voice.stream.StreamSeal;
import hotline.voice.stream.StreamSigner;
import java.nio.ByteBuffer;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the proof file of a call offline.
 *
 * <p>Any modification of an audio stream invalidates its seal, which is the sender's signature. A
 * stream is sealed repeatedly as it grows, so a truncated stream can still have a valid earlier
 * seal. Truncation is therefore detected in two other ways: the stream lacks its end item, or the
 * listener quotes a seal that covers more bytes. A longer seal that only the speaker quotes is
 * merely a caveat, because the speaker may never have sent those bytes.
 */
public final class CallProofCheck {
  /**
   * The result of the verification.
   *
   * @param held the facts that the file proves
   * @param fault the first check that failed, or null if the file is valid
   * @param open statements of what the file does not prove
   */
  public record Result(List<String> held, @Nullable String fault, List<String> open) {}

  /** A stream whose seal has been verified, with the receipts that it contains. */
  private record VerifiedStream(
      SealedStream sealed, PublicKey key, StreamContents contents, List<StreamSeal> receipts) {}

  private final LineId line;
  private final Function<StreamSigner, Optional<PublicKey>> keyLookup;
  private final List<String> provenFacts = new ArrayList<>();
  private final List<String> caveats = new ArrayList<>();

  private CallProofCheck(LineId line, Function<StreamSigner, Optional<PublicKey>> keyLookup) {
    this.line = line;
    this.keyLookup = keyLookup;
  }

  /**
   * Verifies the proof file of a call on the given line.
   *
   * @param keyLookup returns the key that the verifier trusts for a node
   */
  public static Result verify(
      byte[] file, LineId line, Function<StreamSigner, Optional<PublicKey>> keyLookup) {
    CallProofCheck check = new CallProofCheck(line, keyLookup);
    try {
      check.verifyProof(CallProof.decode(file));
      check.caveats.add(
          "Names and times are their party's claims. No recording proves whose voice it holds, or"
              + " that a person heard or understood it.");
      return new Result(check.provenFacts, null, check.caveats);
    } catch (InvalidStreamException e) {
      return new Result(check.provenFacts, e.getMessage(), check.caveats);
    }
  }

  private void verifyProof(CallProof proof) throws InvalidStreamException {
    CallSignals call = verifyStatements(proof.statements());
    Map<String, VerifiedStream> streamsByParty = new HashMap<>();
    for (SealedStream each : proof.streams()) {
      String party = each.signer().party();
      require(
          call.involves(party) && !streamsByParty.containsKey(party),
          "the file has a stream that does not belong to the call");
      streamsByParty.put(party, verifyStream(call, each));
    }
    require(!streamsByParty.isEmpty(), "the file contains no audio stream");
    for (String party : List.of(call.caller(), call.calledParty())) {
      String listener = call.otherPartyOf(party);
      VerifiedStream stream = streamsByParty.get(party);
      VerifiedStream other = streamsByParty.get(listener);
      List<StreamSeal> receipts = new ArrayList<>(other == null ? List.of() : other.receipts());
      call.sealInEndMessage(listener, party).ifPresent(receipts::add);
      // Once the listener has signed an ending, it cannot have signed any further receipt.
      boolean hasAllReceipts =
          call.endMessageOf(listener).isPresent()
              || (other != null && other.contents().endReason().isPresent());
      if (stream == null) {
        require(receipts.isEmpty() && hasAllReceipts, "the stream of " + party + " is missing");
        caveats.add("The file has no stream of " + party + ". The other party confirms none.");
      } else {
        verifyNotTruncated(call, stream, receipts, hasAllReceipts);
      }
    }
    ReceptionAnalysis.of(call, proof.streams()).forEach(this::addCaveats);
  }

  private void addCaveats(CallReception reception) {
    if (reception.missingBytes() > 0) {
      caveats.addFirst(
          ("MISSING: %s claims to have sent %d bytes more than the file contains. The file has no receipt for them;"
                  + " ask that party for its own file.")
              .formatted(reception.speaker(), reception.missingBytes()));
    }
    reception.doubtful().forEach(each -> caveats.add(ReceptionAnalysis.describe(reception, each)));
    if (reception.skippedMs() > 0) {
      caveats.add(
          "According to %s, its pages skipped at least %d ms of the speech of %s."
              .formatted(reception.listener(), reception.skippedMs(), reception.speaker()));
    }
  }

  private CallSignals verifyStatements(List<Statement> statements) throws InvalidStreamException {
    CallSignals call =
        CallSignals.of(statements)
            .orElseThrow(
                () -> new InvalidStreamException("the file does not begin with a ring message"));
    require(
        call.statements().equals(statements),
        "the file has a statement that does not belong to the call");
    for (Statement each : statements) {
      Chain chain = each.header().chain();
      require(each.header().line().equals(line), "the call belongs to a different line");
      require(
          each.signedBy(
              requireTrustedKey(new StreamSigner(chain.party(), chain.node(), each.keyId()))),
          "a statement of " + chain.party() + " has an invalid signature");
    }
    provenFacts.add(
        "%s rang %s at %s (call %s, mode %s)."
            .formatted(
                call.caller(),
                call.calledParty(),
                CallSignals.signingTimeOf(call.ringMessage()).truncatedTo(ChronoUnit.SECONDS),
                call.id(),
                call.mode().name().toLowerCase(Locale.ROOT)));
    if (call.isAnswered()) {
      provenFacts.add(call.calledParty() + " signed that it answered.");
    }
    return call;
  }

  private VerifiedStream verifyStream(CallSignals call, SealedStream sealed)
      throws InvalidStreamException {
    String party = sealed.signer().party();
    PublicKey key = requireTrustedKey(sealed.signer());
    require(
        Merkle.plain(sealed.bytes()).equals(sealed.seal().hash())
            && new StreamId(line, call.id(), party).isValidSeal(sealed.seal(), key),
        "the stream of " + party + " has been altered: it does not match its seal");
    StreamContents contents = new StreamContents(party);
    List<StreamSeal> receipts = new ArrayList<>();
    ByteBuffer buffer = ByteBuffer.wrap(sealed.bytes());
    while (buffer.hasRemaining()) {
      StreamItem item = StreamItem.read(buffer);
      contents.add(item);
      if (item.type() == StreamItem.RECEIPT) {
        StreamSeal.decode(item.body()).ifPresent(receipts::add);
      }
    }
    List<String> names =
        contents.participants().stream().map(CallParticipant::officer).distinct().toList();
    provenFacts.add(
        "%s signed all %d bytes of its stream, which lasts %d s and names %s."
            .formatted(
                party,
                contents.length(),
                contents.durationMs() / 1_000,
                names.isEmpty() ? "nobody" : String.join(", ", names)));
    return new VerifiedStream(sealed, key, contents, receipts);
  }

  /**
   * Checks that a stream has not been truncated.
   *
   * @param receipts the seals of this stream that the other party claims to have received
   */
  private void verifyNotTruncated(
      CallSignals call, VerifiedStream stream, List<StreamSeal> receipts, boolean hasAllReceipts)
      throws InvalidStreamException {
    String party = stream.sealed().signer().party();
    String other = call.otherPartyOf(party);
    StreamId id = new StreamId(line, call.id(), party);
    long length = stream.contents().length();
    Optional<StreamSeal> received =
        receipts.stream()
            .sorted(Comparator.comparingLong(StreamSeal::length).reversed())
            .filter(each -> id.isValidSeal(each, stream.key()))
            .findFirst();
    if (received.isPresent()) {
      requireSealMatchesPrefix(stream, received.get());
    }
    // The speaker alone controls its end message, so nothing in it may invalidate the listener's
    // file.
    Optional<StreamSeal> declared =
        call.sealInEndMessage(party, party)
            .filter(each -> each.length() <= length && id.isValidSeal(each, stream.key()));
    if (declared.filter(each -> !matchesPrefix(stream, each)).isPresent()) {
      caveats.add(party + " has signed a different version of its stream in its end message.");
    }
    if (stream.contents().endReason().isPresent()
        || declared.filter(each -> each.hash().equals(stream.sealed().seal().hash())).isPresent()) {
      provenFacts.add("The stream of " + party + " is complete, by that party's own signature.");
    } else {
      require(hasAllReceipts, "the ending of the stream of " + party + " is missing");
      caveats.add(
          "The stream of %s breaks off. Only %s states that nothing more arrived."
              .formatted(party, other));
    }
    long receivedBytes = received.map(StreamSeal::length).orElse(0L);
    if (receivedBytes > 0) {
      provenFacts.add(
          "%s signed a receipt for %d of the %d bytes from %s."
              .formatted(other, receivedBytes, length, party));
    }
    if (receivedBytes < length) {
      caveats.add(
          "The file has no receipt for the last %d bytes from %s."
              .formatted(length - receivedBytes, party));
    }
  }

  private static void requireSealMatchesPrefix(VerifiedStream stream, StreamSeal seal)
      throws InvalidStreamException {
    String party = stream.sealed().signer().party();
    byte[] bytes = stream.sealed().bytes();
    require(
        seal.length() <= bytes.length,
        "the ending of the stream of %s is missing: that party signed %d bytes, and the file has %d"
            .formatted(party, seal.length(), bytes.length));
    require(
        matchesPrefix(stream, seal), party + " has signed two different versions of its stream");
  }

  private static boolean matchesPrefix(VerifiedStream stream, StreamSeal seal) {
    return Merkle.plain(Arrays.copyOf(stream.sealed().bytes(), (int) seal.length()))
        .equals(seal.hash());
  }

  private PublicKey requireTrustedKey(StreamSigner signer) throws InvalidStreamException {
    return keyLookup
        .apply(signer)
        .filter(key -> key.id().equals(signer.key()))
        .orElseThrow(() ->
            new InvalidStreamException(
                "the key %s is not a trusted key of node %s of party %s"
                    .formatted(signer.key(), signer.node(), signer.party())));
  }

  private static void require(boolean condition, String fault) throws InvalidStreamException {
    if (!condition) {
      throw new InvalidStreamException(fault);
    }
  }
}
