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
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The opened and the withheld notices in answer to a {@link DetailRequest}.
 *
 * <p>An answer read from bytes is only well formed; {@link #check} holds it against the record.
 *
 * @param request the digest of the document that asked
 * @param opened rising by notice
 * @param withheld rising by notice
 */
public record DetailAnswer(Hash request, List<Opened> opened, List<Kept> withheld) {
  private static final int CODE_MAX = 40;

  public static final RecordCodec<DetailAnswer> CODEC =
      RecordCodec.of(
          key(1, "request", Codecs.HASH, DetailAnswer::request),
          key(
              2,
              "opened",
              perNotice(
                  Opened::notice,
                  key(
                      2,
                      "openings",
                      Opening.CODEC.list(0, Commitment.VOLUMES_MAX),
                      Opened::openings),
                  Opened::new),
              DetailAnswer::opened),
          key(
              3,
              "withheld",
              perNotice(Kept::notice, key(2, "code", Codec.text(CODE_MAX), Kept::code), Kept::new),
              DetailAnswer::withheld),
          DetailAnswer::new);

  /** Refuses lists out of order, and more than a request can ask for. */
  public DetailAnswer {
    opened = List.copyOf(opened);
    withheld = List.copyOf(withheld);
    if (opened.size() + withheld.size() > DetailRequest.WANTED_MAX) {
      throw new IllegalArgumentException(
          "answer for at most " + DetailRequest.WANTED_MAX + " notices");
    }
    SortedNoticeRefs.require(opened.stream().map(Opened::notice).toList());
    SortedNoticeRefs.require(withheld.stream().map(Kept::notice).toList());
  }

  /**
   * The opened volumes of one notice; empty if none meets the asker's extents.
   *
   * @param openings rising by item
   */
  public record Opened(NoticeRef notice, List<Opening> openings) {
    /** Refuses openings out of order. */
    public Opened {
      openings = List.copyOf(openings);
      for (int i = 1; i < openings.size(); i++) {
        if (openings.get(i - 1).item() >= openings.get(i).item()) {
          throw new IllegalArgumentException("open volumes in rising order, each once");
        }
      }
    }
  }

  /**
   * A notice whose volumes were not opened.
   *
   * @param code of {@link WithholdReason}, or one that this version does not know
   */
  public record Kept(NoticeRef notice, String code) {
    public Kept {
      if (code.isEmpty() || code.length() > CODE_MAX || !code.matches("[a-z][a-z-]*")) {
        throw new IllegalArgumentException("a code is 1 to " + CODE_MAX + " of a–z and -");
      }
    }
  }

  /** The checked answer about one notice. */
  public sealed interface Told {
    /** Proved volumes. The issuer claims that no other volume meets the asker's extents. */
    record Volumes(SortedMap<Integer, ExactVolume> byItem) implements Told {
      /** Keeps an unmodifiable copy. */
      public Volumes {
        byItem = Collections.unmodifiableSortedMap(new TreeMap<>(byItem));
      }
    }

    /** Nothing, with the issuer's reason. */
    record Nothing(String code) implements Told {}

    /**
     * Something that the record contradicts: with the signature over the answer, evidence.
     *
     * @param code {@code not-committed} or {@code outside-extents}
     */
    record False(String code, String sentence) implements Told {}
  }

  /**
   * Checks the answer against the request and the record.
   *
   * <p>Only {@link Told.Volumes} may be taken as known; a notice told otherwise remains a possible
   * conflict. A fault means that this is no answer to the question at all.
   *
   * @param asked the digest of the request
   * @param answerer the party that was asked and that signed
   * @param record the notices of the record
   * @return every wanted notice with its answer
   */
  public Decoded<SortedMap<NoticeRef, Told>> check(
      Hash asked,
      DetailRequest question,
      LineId line,
      String answerer,
      Function<NoticeRef, Optional<RecordedNotice>> record) {
    if (!request.equals(asked)) {
      return new Decoded.Fault<>("the answer is to another question");
    }
    SortedMap<NoticeRef, Told> told = new TreeMap<>();
    for (Opened one : opened) {
      told.put(one.notice(), judge(one, line, answerer, record.apply(one.notice())));
    }
    for (Kept one : withheld) {
      if (told.put(one.notice(), new Told.Nothing(one.code())) != null) {
        return new Decoded.Fault<>("a notice is both opened and withheld");
      }
    }
    return told.keySet().equals(new TreeSet<>(question.wanted()))
        ? new Decoded.Value<>(Collections.unmodifiableSortedMap(told))
        : new Decoded.Fault<>("the answer is not about the notices that were asked about");
  }

  /** The checked answer about one notice; empty if the notice was not opened. */
  public Optional<Told> told(RecordedNotice notice, LineId line) {
    return opened.stream()
        .filter(each -> each.notice().equals(notice.notice()))
        .findFirst()
        .map(each -> judge(each, line, notice.party(), Optional.of(notice)));
  }

  private static Told judge(
      Opened opened, LineId line, String answerer, Optional<RecordedNotice> record) {
    RecordedNotice notice = record.filter(known -> known.party().equals(answerer)).orElse(null);
    if (notice == null) {
      return new Told.False(
          "not-committed", "the record has no such notice of the party that opened it");
    }
    SortedMap<Integer, ExactVolume> volumes = new TreeMap<>();
    for (Opening opening : opened.openings()) {
      switch (opening.verify(notice.subject(line), notice.commitment(), notice.leaves())) {
        case Decoded.Fault<ExactVolume>(String sentence) -> {
          return new Told.False("not-committed", sentence);
        }
        case Decoded.Value<ExactVolume>(ExactVolume volume) -> {
          if (!notice.extents().hold(volume)) {
            return new Told.False(
                "outside-extents",
                "volume " + opening.item() + " does not lie within what its notice declared");
          }
          volumes.put(opening.item(), volume);
        }
      }
    }
    return new Told.Volumes(volumes);
  }

  /** The payload of the document. */
  public CborMap content() {
    return CODEC.encode(this);
  }

  /** Reads a hostile payload. */
  public static Decoded<DetailAnswer> decode(CborMap payload) {
    return CODEC.decode(payload);
  }

  /** A list of {@code [entity, version, value]}. */
  private static <T, V> Codec<List<T>> perNotice(
      Function<T, NoticeRef> notice, Key<T, V> third, BiFunction<NoticeRef, V, T> make) {
    return RecordCodec.of(
            key(0, "entity", Codecs.ENTITY, notice.andThen(NoticeRef::entity)),
            key(1, "version", NoticeRef.VERSION, notice.andThen(NoticeRef::version)),
            third,
            (entity, version, value) -> make.apply(new NoticeRef(entity, version), value))
        .inArray()
        .list(0, DetailRequest.WANTED_MAX);
  }
}
