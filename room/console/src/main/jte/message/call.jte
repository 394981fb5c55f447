<%--
  The action "Call". It rings the party if that can work, and otherwise leads with the telephone
  number. "ring" is false where the caller knows that a ring would not arrive.
--%>
@import hotline.console.call.CallAction
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param String party
@param boolean main = true
@param boolean ring = true
!{var action = new CallAction(page, party);}
!{String name = Format.party(party);}
!{String number = action.telephone();}
!{String css = main ? "btn go big" : "btn big";}
@if(ring && action.canRing())
  @template.message.ring(page, party, page.text("todo.call", name), css)
  @if(number != null)
    !{var label = page.text("call.telephone", name, Format.isolateValue(number));}
    <a href="${Format.telephoneUrl(number)}" aria-label="${label}">${page.otherParties().size() > 1 ? label : Format.isolateValue(number)}</a>
  @endif
@elseif(number != null)
  <a class="${css}" href="${Format.telephoneUrl(number)}">
    <span>${page.text("todo.call.number", name, Format.isolateValue(number))}</span>
  </a>
@else
  <p><b>${page.text("todo.call", name)}.</b> ${page.text("call.telephone.unknown", name)}</p>
@endif
