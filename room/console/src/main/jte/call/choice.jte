<%--
  The ways to call one party. If a ring is unlikely to arrive, the telephone number leads. Ringing
  remains possible, because only a call reveals that a node has been upgraded.
--%>
@import hotline.console.call.CallAction
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param String party
!{var action = new CallAction(page, party);}
@if(page.hasUrgentProfile(party))
  <div data-telephone-only>@template.call.telephone(page, party)</div>
@elseif(action.obstacle() == null)
  @template.message.ring(page, party, page.text("call.ring", Format.party(party)))
@else
  <div class="stack tight call-by-telephone" data-key="telephone-${party}">
    <p>${action.obstacle()}</p>
    @template.call.telephone(page, party)
    @template.message.ring(page, party, page.text("call.ring.anyway", Format.party(party)))
  </div>
@endif
