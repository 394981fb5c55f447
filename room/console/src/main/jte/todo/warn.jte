<%-- Sends the WARNING about a card's worst alert, unless that is needless or would disclose a shared position. --%>
@import hotline.api.request.AlertRequest
@import hotline.api.request.Right
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.console.todo.Card card
!{var alert = card.alertToWarnOf(page).orElse(null);}
@if(alert != null && page.offers(Right.RESPOND))
  !{var form = page.form(AlertRequest.Warn.class, alert.number());}
  @template.part.form(form, body = @`
    @template.message.post(form)
    <button class="btn go big">
      ${page.text("todo.traffic.warn", page.otherParties().stream().map(party -> Format.party(party.party())).toList())}
    </button>
  `)
@endif
