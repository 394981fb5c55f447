<%-- The rest of an encounter: its area warnings, and how far this party's WARNING has come. --%>
@import hotline.api.query.ItemKind
@import hotline.console.message.MessageText
@import hotline.console.traffic.TrafficText
@param hotline.console.page.PageContext page
@param hotline.console.todo.Card card
!{var warned = TrafficText.warningTime(card.alerts());}
!{var warnings = card.warnings(page);}
@for(var area : card.areaWarnings())
  <p class="${card.mustShow(area) ? "in-row" : "secondary"}" data-key="${area.key()}"><a href="/traffic#${area.kind() == ItemKind.PROXIMITY ? "tp" : "ps"}">${page.localise(area.title())}</a></p>
@endfor
@if(warned != null && warnings.isEmpty())
  <dl class="facts whole">@template.part.fact(page.text("field.warned"), page.time(warned))</dl>
@endif
@for(var message : warnings)
  !{var text = new MessageText(page, message);}
  !{boolean fails = !text.hasArrived() || text.isOverdue();}
  <dl class="facts whole${fails ? " in-row strong" : ""}" data-key="${message.id()}">
    <dt>${page.text("field.warned")}</dt>
    <dd>
      <a href="${page.messageUrl(message.id())}">${text.headline()}</a>
      @for(var answer : text.latestAnswers())
        @if(answer.text() != null)<span class="excerpt">${page.partyBadge(answer.party(), true)} ${hotline.console.page.Format.userText(answer.text())}</span>@endif
      @endfor
    </dd>
  </dl>
  @template.message.refusal(page, text)
  @for(String party : text.partiesToCall())@template.message.call(page, party, main = fails, ring = text.hasArrived())@endfor
@endfor
