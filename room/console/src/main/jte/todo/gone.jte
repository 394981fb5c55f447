<%-- A party whose node does not answer. --%>
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.api.view.Views.Trouble warning
!{String party = warning.id().subject();}
<p>${page.text("todo.gone.why", Format.party(party), warning.since())}</p>
@for(var other : page.otherParties())
  @if(other.party().equals(party) && other.heard() != null && other.heard().isAfter(warning.since().plusSeconds(15)))
    <p>${page.text("todo.gone.one-way", Format.party(party), other.heard())}</p>
  @endif
@endfor
@template.message.call(page, party)
