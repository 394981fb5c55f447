package hotline.line.message;

import hotline.line.body.MessageBody;
import hotline.line.rule.Digested;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;

/**
 * A reply that was recorded before the urgent message that it answers. This can happen because
 * urgent messages travel directly between nodes and are recorded later.
 *
 * @param statement the id of the reply
 * @param timeUs when the reply was signed
 * @param mode the mode in which the reply was signed
 */
public record EarlyReply(
    String party,
    MessageBody.Reply reply,
    StatementId statement,
    long timeUs,
    @Digested.Omitted Mode mode)
    implements Digested {}
