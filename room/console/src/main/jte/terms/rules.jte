@import hotline.api.request.TermsRequest
@import hotline.api.view.TermsViews
@param hotline.console.page.PageContext page
@param TermsViews.Rules rules
@template.part.pane("tr", page.text("terms.rules"), body = @`
  <p>${page.text("terms.rules.versions", rules.inForce(), rules.newest())}</p>
  @if(!page.hasUrgentProfile())<p>${page.localise(rules.next())}</p>@endif
  @if(rules.inForce() < rules.newest())
    @for(var party : rules.parties())
      <p>${page.text("terms.rules.knows", page.partyBadge(party.party(), true), party.knows())}</p>
    @endfor
    @if(rules.ready() && !page.isReadOnly())
      @template.part.form(page.form(TermsRequest.ProposeRules.class), body = @`
        <p class="note">${page.text("terms.rules.note")}</p>
        <button class="btn big">${page.text("terms.rules.propose", rules.newestInCommon())}</button>
      `)
    @endif
    @if(!rules.faults().isEmpty())
      <h3>${page.text("terms.rules.faults", rules.inForce())}</h3>
      <ul class="lines">@for(var fault : rules.faults())<li>${page.localise(fault)}</li>@endfor</ul>
    @endif
  @endif
`)
