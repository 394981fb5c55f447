package hotline.line.disclosure;

import hotline.line.base.NoticeRef;
import hotline.line.commitment.Opening;
import hotline.record.cbor.Decoded;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A request for exact volumes and the answer that names its digest. The signatures have not
 * necessarily been verified. A list of exchanges can be stored as an evidence file (spec/format.md
 * §8).
 */
public record SignedExchange(
    Document requestDocument, DetailRequest request, Document answerDocument, DetailAnswer answer) {
  private static final byte[] MAGIC = "hotline-exchanges/1\n".getBytes(StandardCharsets.US_ASCII);

  /** Parses two untrusted documents. Returns empty unless the second answers the first. */
  public static Optional<SignedExchange> parse(byte[] requestBytes, byte[] answerBytes) {
    return Document.parse(requestBytes) instanceof Decoded.Value<Document>(Document asked)
            && Document.parse(answerBytes) instanceof Decoded.Value<Document>(Document answered)
            && asked.header().type() == DocumentType.DETAIL_REQUEST
            && answered.header().type() == DocumentType.DETAIL_ANSWER
            && DetailRequest.decode(asked.payload())
                instanceof Decoded.Value<DetailRequest>(DetailRequest request)
            && DetailAnswer.decode(answered.payload())
                instanceof Decoded.Value<DetailAnswer>(DetailAnswer answer)
            && answer.request().equals(asked.digest())
        ? Optional.of(new SignedExchange(asked, request, answered, answer))
        : Optional.empty();
  }

  /** Returns the openings of a notice, or empty if the answer withholds it or does not list it. */
  public Optional<List<Opening>> openingsOf(NoticeRef notice) {
    return answer.opened().stream()
        .filter(each -> each.notice().equals(notice))
        .findFirst()
        .map(DetailAnswer.DisclosedNotice::openings);
  }

  /** Returns whether a file begins like a file of exchanges. */
  public static boolean isExchangeFile(byte[] file) {
    return Arrays.equals(file, 0, Math.min(file.length, MAGIC.length), MAGIC, 0, MAGIC.length);
  }

  /** Returns the evidence file of the given exchanges. */
  public static byte[] encodeFile(List<SignedExchange> exchanges) {
    List<byte[]> documents =
        exchanges.stream()
            .flatMap(each -> Stream.of(each.requestDocument(), each.answerDocument()))
            .map(Document::bytes)
            .toList();
    int length = documents.stream().mapToInt(each -> Integer.BYTES + each.length).sum();
    ByteBuffer file = ByteBuffer.allocate(MAGIC.length + length).put(MAGIC);
    documents.forEach(each -> file.putInt(each.length).put(each));
    return file.array();
  }

  /** Decodes an untrusted evidence file. Returns an empty list if any part of it is malformed. */
  public static List<SignedExchange> decodeFile(byte[] file) {
    if (!isExchangeFile(file)) {
      return List.of();
    }
    ByteBuffer buffer = ByteBuffer.wrap(file).position(MAGIC.length);
    List<SignedExchange> all = new ArrayList<>();
    while (buffer.hasRemaining()) {
      Optional<SignedExchange> next =
          readDocument(buffer)
              .flatMap(request -> readDocument(buffer).flatMap(answer -> parse(request, answer)));
      if (next.isEmpty()) {
        return List.of();
      }
      all.add(next.get());
    }
    return all;
  }

  private static Optional<byte[]> readDocument(ByteBuffer buffer) {
    int length = buffer.remaining() < Integer.BYTES ? -1 : buffer.getInt();
    if (length < 0 || length > buffer.remaining()) {
      return Optional.empty();
    }
    byte[] bytes = new byte[length];
    buffer.get(bytes);
    return Optional.of(bytes);
  }
}
