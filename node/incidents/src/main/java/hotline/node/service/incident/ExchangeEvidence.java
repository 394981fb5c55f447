package hotline.node.service.incident;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.request.IncidentRequest;
import hotline.line.base.NoticeRef;
import hotline.line.body.IncidentBody;
import hotline.line.disclosure.SignedExchange;
import hotline.line.rule.Refusals;
import hotline.node.base.RuleRefusals;
import hotline.node.details.ExchangeLog;
import hotline.node.service.common.InputParser;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Turns signed exchanges of exact volumes from the disclosure log into a sealed file. */
public final class ExchangeEvidence {
  private static final int EXCHANGES_MAX = 1_000;
  private static final int DOCUMENT_BYTES_MAX = IncidentRequest.SEALED_FILE_MAX_BYTES / 2;
  private static final int DIGEST_PREFIX_LENGTH_MIN = 8;

  private final ExchangeLog log;
  private final SealedFiles sealedFiles;
  private final Function<String, Optional<NoticeRef>> noticeLookup;

  /** Creates the service. {@code noticeLookup} resolves the ID or reference of a notice. */
  public ExchangeEvidence(
      ExchangeLog log,
      SealedFiles sealedFiles,
      Function<String, Optional<NoticeRef>> noticeLookup) {
    this.log = log;
    this.sealedFiles = sealedFiles;
    this.noticeLookup = noticeLookup;
  }

  /** Stores the file, and then returns the body that seals it. */
  IncidentBody.Evidence storeAndBuildSeal(
      IncidentRequest.AttachExchanges request, StatementId incident) {
    try {
      List<SignedExchange> exchanges = readAll(findIds(request));
      byte[] file = SignedExchange.encodeFile(exchanges);
      Hash digest = Merkle.plain(file);
      sealedFiles.store(digest, file);
      String title = "Signed exchanges of exact volumes (" + exchanges.size() + ")";
      return new IncidentBody.Evidence(
          IncidentBody.Sort.OTHER,
          title,
          digest,
          file.length,
          Optional.empty(),
          Optional.of(incident));
    } catch (IOException e) {
      throw new RefusedException(
          RefusalCodes.DISK, Sentence.of("reply.disk-unwritable", e.getMessage()));
    }
  }

  private List<Long> findIds(IncidentRequest.AttachExchanges request) throws IOException {
    Optional<String> notice = InputParser.nonBlankText(request.notice());
    Optional<String> exchange = InputParser.nonBlankText(request.exchange());
    InputParser.requireExactlyOne(
        Sentence.of("reply.exchanges-subject"), List.of(notice.isPresent(), exchange.isPresent()));
    if (notice.isPresent()) {
      NoticeRef ref =
          noticeLookup
              .apply(notice.get())
              .orElseThrow(() -> RuleRefusals.toException(Refusals.NOTICE_UNKNOWN, notice.get()));
      return log.findByNotice(ref.entity(), EXCHANGES_MAX + 1);
    }
    String prefix = exchange.orElseThrow().toLowerCase(Locale.ROOT);
    return prefix.length() < DIGEST_PREFIX_LENGTH_MIN
        ? List.of()
        : log.findByDigest(prefix, EXCHANGES_MAX + 1);
  }

  private List<SignedExchange> readAll(List<Long> ids) throws IOException {
    if (ids.isEmpty()) {
      throw new RefusedException(RefusalCodes.ITEM_UNKNOWN, Sentence.of("reply.exchanges-none"));
    }
    List<SignedExchange> all = new ArrayList<>();
    long bytes = 0;
    for (long id : ids) {
      SignedExchange each =
          log.read(id).orElseThrow(() -> new IOException("the disclosure log is damaged"));
      all.add(each);
      bytes += each.requestDocument().bytes().length + each.answerDocument().bytes().length;
      if (bytes > DOCUMENT_BYTES_MAX || all.size() > EXCHANGES_MAX) {
        throw new RefusedException(RefusalCodes.TOO_LARGE, Sentence.of("reply.exchanges-too-many"));
      }
    }
    return all;
  }
}
