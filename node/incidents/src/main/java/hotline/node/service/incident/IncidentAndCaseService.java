package hotline.node.service.incident;

import hotline.airspace.typed.InputReader;
import hotline.api.Reply;
import hotline.api.request.FileRequest;
import hotline.line.body.Body;
import hotline.line.body.FileBody;
import hotline.line.body.IncidentBody;
import hotline.node.service.common.InputParser;
import hotline.node.service.common.SigningContext;
import hotline.text.Sentence;
import java.util.List;

/**
 * Executes the requests that apply both to incidents and to working group cases, such as signing or
 * vetoing a motion and closing the matter.
 */
public final class IncidentAndCaseService {
  private final SigningContext context;
  private final ReferenceResolver referenceResolver;

  public IncidentAndCaseService(SigningContext context, ReferenceResolver referenceResolver) {
    this.context = context;
    this.referenceResolver = referenceResolver;
  }

  public Reply submit(FileRequest request) {
    return InputParser.parseAndSubmit(context, input -> buildStatementBody(request, input));
  }

  private Body buildStatementBody(FileRequest request, InputReader input) {
    return switch (request) {
      case FileRequest.Assess assess ->
          new IncidentBody.Assess(
              InputParser.parseItemId(assess.item()),
              IncidentBody.View.valueOf(assess.word().name()),
              InputParser.nonBlankText(assess.reason()).orElse(""));
      case FileRequest.Agree agree ->
          new FileBody.Agree(
              InputParser.parseItemId(agree.item()),
              InputParser.nonBlankText(agree.dissent()),
              InputParser.nonBlankText(agree.seat()));
      case FileRequest.Veto veto ->
          new FileBody.Veto(
              InputParser.parseItemId(veto.item()),
              veto.scope().strip(),
              veto.reason().strip(),
              InputParser.nonBlankText(veto.seat()));
      case FileRequest.Retract retract ->
          new FileBody.Retract(
              InputParser.parseItemId(retract.item()),
              InputParser.requireReason(retract.reason(), Sentence.of("reply.retract-reason")));
      case FileRequest.Fact(String file, String words, List<String> refers) ->
          new FileBody.Fact(
              referenceResolver.requireIncidentOrCase(file),
              words.strip(),
              referenceResolver.resolveStatementIds(refers));
      case FileRequest.Due due ->
          new FileBody.Due(
              referenceResolver.requireIncidentOrCase(due.file()),
              due.party().strip(),
              due.words().strip(),
              input.nextUs(due.due()));
      case FileRequest.Done(String due, String words) ->
          new FileBody.DueDone(InputParser.parseItemId(due), words.strip());
      case FileRequest.Close close ->
          new FileBody.Close(
              referenceResolver.requireIncidentOrCase(close.file()),
              close.words().strip(),
              InputParser.nonBlankText(close.seat()));
      case FileRequest.Reopen reopen ->
          new FileBody.Reopen(
              referenceResolver.requireIncidentOrCase(reopen.file()),
              InputParser.requireReason(reopen.words(), Sentence.of("reply.reopen-reason")),
              InputParser.nonBlankText(reopen.seat()));
    };
  }
}
