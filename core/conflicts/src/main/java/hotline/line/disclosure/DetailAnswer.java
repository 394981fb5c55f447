package hotline.line.disclosure;

import static hotline.record.cbor.Key.key;

import hotline.line.base.Codecs;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.Commitment;
import hotline.line.commitment.ExactVolume;
import hotline.line.commitment.Opening;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.Codec;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.Key;
import hotline.record.cbor.RecordCodec;
import hotline.record.merkle.Hash;
import hotline.record.statement.LineId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The answer to a {@link DetailRequest}, listing the notices whose volumes are disclosed and those
 * that are withheld.
 *
 * <p>Decoding checks only that an answer is well formed. Use {@link #verify} to verify it against
 * the record.
 *
 * @param request the digest of the request document
 * @param opened the disclosed notices, in ascending order
 * @param withheld the withheld notices, in ascending order
 */
public record DetailAnswer(
    Hash request, List<DisclosedNotice> opened, List<WithheldNotice> withheld) {
  private static final int REASON_CODE_LENGTH_MAX = 40;

  public static final RecordCodec<DetailAnswer> CODEC =
      RecordCodec.of(
          key(1, "request", Codecs.HASH, DetailAnswer::request),
          key(
              2,
              "opened",
              perNoticeListCodec(
                  DisclosedNotice::notice,
                  key(
                      2,
                      "openings",
                      Opening.CODEC.list(0, Commitment.VOLUMES_MAX),
                      DisclosedNotice::openings),
                  DisclosedNotice::new),
              DetailAnswer::opened),
          key(
              3,
              "withheld",
              perNoticeListCodec(
                  WithheldNotice::notice,
                  key(2, "code", Codec.text(REASON_CODE_LENGTH_MAX), WithheldNotice::code),
                  WithheldNotice::new),
              DetailAnswer::withheld),
          DetailAnswer::new);

  /**
   * Checks that both lists of notices are in ascending order, and that together they are no longer
   * than a request may be.
   */
  public DetailAnswer {
    opened = List.copyOf(opened);
    withheld = List.copyOf(withheld);
    if (opened.size() + withheld.size() > DetailRequest.NOTICES_MAX) {
      throw new IllegalArgumentException(
          "an answer may cover at most " + DetailRequest.NOTICES_MAX + " notices");
    }
    SortedNoticeRefs.requireAscending(opened.stream().map(DisclosedNotice::notice).toList());
    SortedNoticeRefs.requireAscending(withheld.stream().map(WithheldNotice::notice).toList());
  }

  /**
   * The disclosed volumes of one notice.
   *
   * @param openings the volumes with their proofs, in ascending order of volume index; empty if no
   *     volume intersects the requester's extents
   */
  public record DisclosedNotice(NoticeRef notice, List<Opening> openings) {
    /** Rejects openings that are not in ascending order of their volume index. */
    public DisclosedNotice {
      openings = List.copyOf(openings);
      for (int i = 1; i < openings.size(); i++) {
        if (openings.get(i - 1).volumeIndex() >= openings.get(i).volumeIndex()) {
          throw new IllegalArgumentException(
              "disclosed volumes must be in ascending order of their index, without duplicates");
        }
      }
    }
  }

  /**
   * A notice whose volumes were withheld.
   *
   * @param code the code of a {@link WithholdReason}, or a code that this version does not know
   */
  public record WithheldNotice(NoticeRef notice, String code) {
    public WithheldNotice {
      if (code.isEmpty()
          || code.length() > REASON_CODE_LENGTH_MAX
          || !code.matches("[a-z][a-z-]*")) {
        throw new IllegalArgumentException(
            "the code of a reason for withholding volumes must have 1 to "
                + REASON_CODE_LENGTH_MAX
                + " characters from a–z and -, and begin with a letter");
      }
    }
  }

  /** The result of verifying what another party has disclosed about one of its notices. */
  public sealed interface DisclosureResult {
    /**
     * The disclosed volumes match the notice's commitment. The notice's owner claims that none of
     * its other volumes intersects the requester's extents.
     */
    record Volumes(SortedMap<Integer, ExactVolume> byItem) implements DisclosureResult {
      public Volumes {
        byItem = Collections.unmodifiableSortedMap(new TreeMap<>(byItem));
      }
    }

    /**
     * The notice's owner withheld the exact volumes. {@code code} identifies the reason; see {@link
     * WithholdReason}.
     */
    record Withheld(String code) implements DisclosureResult {}

    /**
     * The disclosed volumes contradict the notice in the record. The signed answer is then evidence
     * against the party that sent it.
     *
     * @param code {@code not-committed}, {@code outside-extents} or {@code omitted}
     */
    record Invalid(String code, String sentence) implements DisclosureResult {}
  }

  /**
   * Verifies this answer against the request and the record.
   *
   * <p>Only {@link DisclosureResult.Volumes} can be relied on; a notice with any other result
   * remains a possible conflict. A fault means that the answer does not match the request at all.
   *
   * @param requestDigest the digest of the request
   * @param answeringParty the party that was asked and that signed the answer
   * @param noticeLookup looks up a notice in the record
   * @return the result for each requested notice
   */
  public Decoded<SortedMap<NoticeRef, DisclosureResult>> verify(
      Hash requestDigest,
      DetailRequest detailRequest,
      LineId line,
      String answeringParty,
      Function<NoticeRef, Optional<RecordedNotice>> noticeLookup) {
    return verify(requestDigest, detailRequest, line, answeringParty, noticeLookup, Map.of());
  }

  /**
   * Verifies this answer, which may repeat volumes of earlier answers. The proof of such a volume
   * is verified again, but it is neither decoded nor compared with the extents a second time.
   *
   * @param verified the volumes that this method has returned before, by notice and index
   * @see #verify(Hash, DetailRequest, LineId, String, Function)
   */
  public Decoded<SortedMap<NoticeRef, DisclosureResult>> verify(
      Hash requestDigest,
      DetailRequest detailRequest,
      LineId line,
      String answeringParty,
      Function<NoticeRef, Optional<RecordedNotice>> noticeLookup,
      Map<NoticeRef, Map<Integer, ExactVolume>> verified) {
    if (!request.equals(requestDigest)) {
      return new Decoded.Fault<>("the answer belongs to a different request");
    }
    SortedMap<NoticeRef, DisclosureResult> results = new TreeMap<>();
    for (DisclosedNotice item : opened) {
      results.put(
          item.notice(),
          verifyOpenings(
              item,
              line,
              answeringParty,
              noticeLookup.apply(item.notice()),
              verified.getOrDefault(item.notice(), Map.of())));
    }
    for (WithheldNotice item : withheld) {
      if (results.put(item.notice(), new DisclosureResult.Withheld(item.code())) != null) {
        return new Decoded.Fault<>(
            "the answer both discloses and withholds the volumes of the same notice");
      }
    }
    return results.keySet().equals(new TreeSet<>(detailRequest.wanted()))
        ? new Decoded.Value<>(Collections.unmodifiableSortedMap(results))
        : new Decoded.Fault<>("the answer does not cover exactly the requested notices");
  }

  /**
   * Verifies the volumes that this answer discloses for one notice. Returns empty if the answer
   * does not disclose that notice.
   */
  public Optional<DisclosureResult> verifyDisclosureOf(RecordedNotice notice, LineId line) {
    return opened.stream()
        .filter(each -> each.notice().equals(notice.notice()))
        .findFirst()
        .map(each -> verifyOpenings(each, line, notice.party(), Optional.of(notice), Map.of()));
  }

  private static DisclosureResult verifyOpenings(
      DisclosedNotice disclosed,
      LineId line,
      String answeringParty,
      Optional<RecordedNotice> recordedNotice,
      Map<Integer, ExactVolume> verified) {
    RecordedNotice notice =
        recordedNotice.filter(recorded -> recorded.party().equals(answeringParty)).orElse(null);
    if (notice == null) {
      return new DisclosureResult.Invalid(
          "not-committed",
          "the record contains no such notice by the party that disclosed the volumes");
    }
    SortedMap<Integer, ExactVolume> volumes = new TreeMap<>();
    for (Opening opening : disclosed.openings()) {
      ExactVolume known = verified.get(opening.volumeIndex());
      if (known != null
          && opening.isCommitted(
              notice.commitmentSubject(line), notice.commitment(), notice.leaves())) {
        volumes.put(opening.volumeIndex(), known);
        continue;
      }
      switch (opening.verify(
          notice.commitmentSubject(line), notice.commitment(), notice.leaves())) {
        case Decoded.Fault<ExactVolume>(String sentence) -> {
          return new DisclosureResult.Invalid("not-committed", sentence);
        }
        case Decoded.Value<ExactVolume>(ExactVolume volume) -> {
          if (!notice.extents().containsVolume(volume)) {
            return new DisclosureResult.Invalid(
                "outside-extents",
                "disclosed volume "
                    + opening.volumeIndex()
                    + " lies outside the extents of its notice");
          }
          volumes.put(opening.volumeIndex(), volume);
        }
      }
    }
    return new DisclosureResult.Volumes(volumes);
  }

  /** Encodes this answer as the payload of a document. */
  public CborMap toPayload() {
    return CODEC.encode(this);
  }

  /** Decodes an untrusted payload. */
  public static Decoded<DetailAnswer> decode(CborMap payload) {
    return CODEC.decode(payload);
  }

  /**
   * Returns a codec for a list that holds one value for each notice. Each element is encoded as an
   * array of the notice's id, its version and the value.
   */
  private static <T, V> Codec<List<T>> perNoticeListCodec(
      Function<T, NoticeRef> notice, Key<T, V> valueKey, BiFunction<NoticeRef, V, T> factory) {
    return RecordCodec.of(
            key(0, "entity", Codecs.ENTITY_ID, notice.andThen(NoticeRef::entity)),
            key(1, "version", NoticeRef.VERSION_CODEC, notice.andThen(NoticeRef::version)),
            valueKey,
            (entity, version, value) -> factory.apply(new NoticeRef(entity, version), value))
        .inArray()
        .list(0, DetailRequest.NOTICES_MAX);
  }
}
