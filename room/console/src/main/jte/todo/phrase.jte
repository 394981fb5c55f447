<%-- The words for a card's pilots: the avoiding action, and then the calls about areas and amendments. --%>
@import hotline.api.view.traffic.AlertHeights
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Format
@import hotline.console.todo.AdviceMode
@import hotline.console.traffic.AlertAdvice
@import hotline.console.traffic.TrafficText
@param hotline.console.page.PageContext page
@param hotline.console.todo.Card card
@param AdviceMode advice
!{var alerts = card.advisedAlerts();}
!{var reports = card.advisedReports();}
@if(card.isFinding() && card.advised().isPresent())
  <p class="advice" data-key="advised"><b>${hotline.console.todo.ItemCard.title(page, card.advised().get())}</b></p>
@endif
@if(!alerts.isEmpty())
  !{var first = alerts.getFirst();}
  !{var elsewhere = card.tracksOnOtherCards();}
  @if(first.heights() != null && first.heights() != AlertHeights.PRESSURE)
    <p data-key="heights"><b>${TrafficText.describeHeightComparison(page, first)}</b></p>
  @endif
  <div class="whole" data-key="advice" data-advice="${first.number() + (elsewhere.isEmpty() ? "" : "-" + elsewhere.hashCode())}" data-kept="${advice == AdviceMode.KEPT}">
    @if(advice == AdviceMode.INCLUDED)@template.todo.advice(page, alerts, elsewhere)@endif
  </div>
@elseif(!reports.isEmpty())
  !{var report = AlertAdvice.advisedReportOf(reports);}
  @if(report.advice() != null && report.call() == null)
    <p class="advice"><b>${page.localise(report.advice())}</b></p>
  @elseif(report.advice() != null && hotline.console.traffic.AfterThePass.areMovingApart(page, report))
    <p class="advice"><b>${page.text("traffic.advice.passed")}</b></p>
  @elseif(report.advice() != null)
    @template.part.say(page, page.localise(AlertAdvice.labelOf(report.call())), report.call().cautions(), report.call().phrase())
  @endif
@endif
!{var calls = card.calls();}
!{gg.jte.Content words = @`
  @if(!calls.instructions().isEmpty())@template.todo.pilots(page, new hotline.api.query.GuidanceApi.InstructionGroup(calls.instructions()), linked = false)@endif
`;}
@if(!calls.mustWait())
  @for(var phrase : calls.phrases().values())@template.part.say(page, page.text("say.label.planned"), java.util.List.of(), phrase)@endfor
  ${words}
@elseif(!calls.instructions().isEmpty())
  !{var instruction = calls.instructions().getFirst();}
  <details class="whole also in-row" data-key="calls">
    <summary>${AlarmShapes.renderShape("p2")} <span>${page.text(instruction.keepOut() == null ? "pilot.tell.name" : "pilot.tell.keep-out", Format.isolateValue(instruction.name()))}</span></summary>
    <div class="do">${words}</div>
  </details>
@endif
