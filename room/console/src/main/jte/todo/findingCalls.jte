<%-- The calls for an open finding of the backstop. They give the traffic's position, but no manoeuvre. --%>
@import hotline.text.Sentence
@import java.util.List
@param hotline.console.page.PageContext page
@param hotline.console.todo.Card card
@if(card.item().subject() instanceof hotline.api.view.traffic.BackstopFinding finding && finding.collision() != null)
  !{List<Sentence> cautions = finding.estimatedS() == null ? List.of() : List.of(Sentence.of("backstop.estimated", finding.estimatedS()));}
  @template.part.say(page, page.text("say.label.planned"), cautions, finding.phrase())
  @if(finding.trafficPhrase() != null)@template.part.say(page, page.text("say.label.planned"), List.of(), finding.trafficPhrase())@endif
@endif
