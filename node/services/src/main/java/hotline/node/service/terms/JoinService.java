package hotline.node.service.terms;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.line.Outcome;
import hotline.line.agreement.Newcomer;
import hotline.line.body.TermsBody;
import hotline.line.rule.Ruling;
import hotline.node.base.Micros;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerProblems;
import hotline.node.record.follower.Follower;
import hotline.node.record.keys.Keyring;
import hotline.node.service.common.SigningContext;
import hotline.node.service.common.SigningKeyCheck;
import hotline.node.service.common.ViewContext;
import hotline.record.cbor.CborBytes;
import hotline.record.merkle.Hash;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;

/**
 * Lets a new party join a running line. The new party's node first follows the record without being
 * a party, and then signs the new terms with its root key. The host submits that signature on its
 * behalf, because the new party cannot submit statements yet.
 */
public final class JoinService {
  private static final int HTTP_NO_CONTENT = 204;

  private JoinService() {}

  /**
   * Returns the handler with which the host processes statements from other nodes. It submits a
   * joining party's signature to the record, and passes all other statements to {@code fallback}.
   */
  public static Function<byte[], PeerReply> joinHandlerForHost(
      Function<byte[], PeerReply> fallback, SigningContext context) {
    return body ->
        parseJoinRequest(body)
            .filter(each -> !context.keyring().isParty(each.party()))
            .map(each -> submitJoiningPartySignature(context, each))
            .orElseGet(() -> fallback.apply(body));
  }

  /**
   * Returns the handler for an additional machine of the host. It answers a joining party with 503,
   * because only the host's main node can submit the signature.
   */
  public static Function<byte[], PeerReply> joinHandlerForExtraHostMachine(
      Function<byte[], PeerReply> fallback, Keyring keyring) {
    return body ->
        parseJoinRequest(body).filter(each -> !keyring.isParty(each.party())).isPresent()
            ? PeerProblems.problem(
                503,
                RefusalCodes.NO_DESK,
                "This machine of the host cannot process a request to join. Use the host's main"
                    + " node.")
            : fallback.apply(body);
  }

  private static Optional<Newcomer> parseJoinRequest(byte[] body) {
    return Statements.parse(body) instanceof Statement statement
        ? Newcomer.parse(statement)
        : Optional.empty();
  }

  private static PeerReply submitJoiningPartySignature(
      SigningContext context, Newcomer joinRequest) {
    // Validate first, so that a caller cannot fill the record with refused entries.
    Optional<Ruling.Refused> rejection =
        context.read(state ->
            joinRequest.validate(state.agreement(), Micros.fromInstant(context.clock().instant())));
    if (rejection.isPresent()) {
      return PeerProblems.problem(
          409, rejection.get().refusal().code(), rejection.get().sentence().toString());
    }
    Reply reply =
        context
            .statements()
            .submit(new TermsBody.Join(new CborBytes(joinRequest.signature().bytes())));
    return reply.done()
        ? PeerReply.empty(HTTP_NO_CONTENT)
        : PeerProblems.problem(409, reply.code(), reply.sentence().toString());
  }

  /**
   * Signs proposed terms that admit this node's organisation as a new party, and sends the
   * signature to the host. The request is refused if the terms do not admit this organisation.
   */
  static Reply signAsJoiningParty(
      SigningContext context, Optional<Follower> follower, Hash termsHash) {
    boolean joins =
        context.read(state ->
            state
                .agreement()
                .proposal(termsHash)
                .filter(
                    each -> each.newcomers(state.agreement().parties()).contains(context.party()))
                .isPresent());
    return joins
        ? context
            .statements()
            .signDetachedAsRoot(
                new TermsBody.Sign(termsHash),
                signedStatement ->
                    sendSignatureToHost(
                        context, follower.orElseThrow(), termsHash, signedStatement))
        : SigningKeyCheck.notAPartyRefusal(context.keyring(), context.party());
  }

  /**
   * Sends the signature to the host. Its answer is unsigned, so only this node's own copy of the
   * record shows that the signature was recorded.
   */
  private static Reply sendSignatureToHost(
      SigningContext context, Follower follower, Hash termsHash, Statement signedStatement) {
    String host = context.keyring().host();
    String id = signedStatement.id().toString();
    try {
      PeerReply answer = follower.postToHost(signedStatement.bytes()).unverified();
      if (answer.status() != HTTP_NO_CONTENT) {
        return Reply.refused(
            PeerProblems.code(answer),
            Sentence.of("reply.join-host-refused", host, PeerProblems.detail(answer)));
      }
      return context.statements().awaitRecord(() -> isSignatureRecorded(context, termsHash))
          ? new Reply(
              true,
              Reply.State.RECORDED,
              Outcome.OK,
              Sentence.of("reply.joined", context.party()),
              id,
              null)
          : Reply.queued(id, true, Sentence.of("reply.join-unconfirmed", host));
    } catch (IOException e) {
      return Reply.refused(
          RefusalCodes.HOST_NOT_REACHED, Sentence.of("reply.join-host-unreached", host));
    }
  }

  private static boolean isSignatureRecorded(ViewContext context, Hash termsHash) {
    return context.read(state ->
        state.agreement().parties().contains(context.party())
            || state
                .agreement()
                .proposal(termsHash)
                .filter(each -> each.signedBy().contains(context.party()))
                .isPresent());
  }
}
