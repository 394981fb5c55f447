<%-- "Call now", with the number of the party's file. Without a number it leads to the words to say. --%>
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param String party
!{var telephone = page.otherParties().stream().filter(each -> each.party().equals(party)).findAny().map(e -> e.telephone());}
@if(telephone.isPresent())
  <a class="btn go big" href="${Format.telephoneUrl(telephone.get())}">
    <span>${page.text("todo.call.number", Format.party(party), Format.isolateValue(telephone.get()))}</span>
  </a>
@else
  <a class="btn go big" href="/paper">${page.text("todo.call", Format.party(party))}</a>
@endif
