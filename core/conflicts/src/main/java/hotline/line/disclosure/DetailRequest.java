package hotline.line.disclosure;

import static hotline.record.cbor.Key.key;

import hotline.line.base.NoticeRef;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.Choice;
import hotline.record.cbor.Codec;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.RecordCodec;
import java.util.List;
import java.util.Set;
import java.util.stream.Gatherers;

/**
 * A request for the exact volumes of another party's notices.
 *
 * @param wanted 1 to {@link #NOTICES_MAX} notices, in ascending order
 */
public record DetailRequest(OnBehalfOf onBehalfOf, List<NoticeRef> wanted) {
  /** The maximum number of notices in one request. */
  public static final int NOTICES_MAX = 64;

  public static final RecordCodec<DetailRequest> CODEC =
      RecordCodec.of(
          key(1, "onBehalfOf", OnBehalfOf.CODEC, DetailRequest::onBehalfOf),
          key(2, "wanted", NoticeRef.CODEC.list(1, NOTICES_MAX), DetailRequest::wanted),
          DetailRequest::new);

  /**
   * Rejects a list of notices that is empty, too long, not in ascending order, or contains
   * duplicates.
   */
  public DetailRequest {
    wanted = List.copyOf(wanted);
    if (wanted.isEmpty() || wanted.size() > NOTICES_MAX) {
      throw new IllegalArgumentException(
          "a request must name 1 to " + NOTICES_MAX + " notices, not " + wanted.size());
    }
    SortedNoticeRefs.requireAscending(wanted);
  }

  /** Returns as few requests as can name the given notices. */
  public static List<DetailRequest> covering(OnBehalfOf onBehalfOf, Set<NoticeRef> notices) {
    return notices.stream()
        .sorted()
        .gather(Gatherers.windowFixed(NOTICES_MAX))
        .map(wanted -> new DetailRequest(onBehalfOf, wanted))
        .toList();
  }

  /** The notice or enquiry that entitles a party to request another party's exact volumes. */
  public sealed interface OnBehalfOf {
    /**
     * The requester asks for exact volumes near one of its own notices. That notice must be in the
     * record, and must not have ended or expired.
     */
    record Own(NoticeRef notice) implements OnBehalfOf {}

    /**
     * The requester asks for exact volumes in airspace that it plans to use, before it has declared
     * a notice. The terms limit the size of that airspace.
     */
    record Enquiry(Extents extents) implements OnBehalfOf {}

    Codec<OnBehalfOf> CODEC =
        Codec.oneOf(
            List.of(
                new Choice<>(0, Own.class, NoticeRef.singleReferenceCodec(Own::notice, Own::new)),
                new Choice<>(
                    1,
                    Enquiry.class,
                    RecordCodec.of(
                        key(
                            1,
                            "extents",
                            new Codec<>(Extents::read, Extents::encoded),
                            Enquiry::extents),
                        Enquiry::new))));
  }

  /** Encodes this request as the payload of a document. */
  public CborMap toPayload() {
    return CODEC.encode(this);
  }

  /** Decodes an untrusted payload. */
  public static Decoded<DetailRequest> decode(CborMap payload) {
    return CODEC.decode(payload);
  }
}
