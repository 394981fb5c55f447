<%-- A finding of the backstop. It gives the traffic's position, but no manoeuvre and no WARNING. --%>
@import hotline.text.Sentence
@import java.util.List
@param hotline.console.page.PageContext page
@param hotline.api.view.traffic.BackstopFinding finding
@if(finding.collision() != null)
  !{List<Sentence> cautions = finding.estimatedS() == null ? List.of() : List.of(Sentence.of("backstop.estimated", finding.estimatedS()));}
  @template.part.say(page, page.text("say.label.planned"), cautions, finding.phrase())
  @if(finding.trafficPhrase() != null)@template.part.say(page, page.text("say.label.planned"), List.of(), finding.trafficPhrase())@endif
@endif
<p class="note">${page.text("backstop.why")}</p>
@if(finding.collision() != null && finding.reportedBy() != null)@template.message.call(page, finding.reportedBy())@endif
<a href="/encounters?kind=BACKSTOP">${page.text("encounters.title")}</a>
