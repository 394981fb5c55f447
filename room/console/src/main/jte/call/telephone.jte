<%-- A party's telephone number, for when a call is not possible. --%>
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param String party
!{var number = page.otherParties().stream().filter(each -> each.party().equals(party)).findAny().map(each -> each.telephone());}
@if(number.isPresent())
  <a class="btn go big" href="${Format.telephoneUrl(number.get())}">
    <span>${page.text("call.telephone", Format.party(party), Format.isolateValue(number.get()))}</span>
  </a>
@else
  <p>${page.text("call.telephone.unknown", Format.party(party))}</p>
@endif
