package hotline.line.notice;

import hotline.line.body.NoticeBody;
import hotline.line.rule.Digested;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;

/**
 * A party's objection to another party's notice.
 *
 * @param version the disputed version of the notice
 * @param mode the mode of the disputing statement
 */
public record Dispute(
    String party,
    long version,
    NoticeBody.Ground ground,
    String reason,
    StatementId statement,
    long saidUs,
    long index,
    @Digested.Omitted Mode mode)
    implements Digested {}
