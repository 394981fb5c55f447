<%-- The first step: drafting the first terms, or reading and signing a proposal of them. --%>
@import hotline.console.page.Format
@import hotline.console.start.FirstSteps
@import java.util.Objects
@param hotline.console.page.PageContext page
@param FirstSteps steps
@for(var terms : steps.proposals())
  !{boolean signed = terms.signedBy().contains(page.line().party());}
  <div class="stack" id="proposal-${terms.hash()}">
    <p class="lead">${page.text("terms.proposed", terms.number(), Format.party(Objects.toString(terms.proposedBy(), "")))}</p>
    @if(steps.isOpened(terms))
      @template.terms.agreement(page, terms)
      <p class="note">${page.text("terms.file-counts")}</p>
    @elseif(signed)
      <p>${page.text(terms.state() == hotline.api.view.TermsState.AGREED ? "terms.agreed" : "terms.waiting")}</p>
    @else
      <p><a class="btn go big" href="/start?terms=${terms.hash()}">${page.text("start.terms.read")}</a></p>
    @endif
    @if(signed || steps.isOpened(terms))@template.terms.signatures(page, terms)@endif
  </div>
@else
  <div class="stack" id="no-proposal">
    <p>${page.text("start.terms.why", Format.party(page.line().host()))}</p>
    @if(steps.awaitsNewerRules())<p class="note" id="rules-pending">${page.text("start.terms.rules")}</p>@endif
    <p><a class="btn big${page.line().host().equals(page.line().party()) ? " go" : ""}" href="/terms/draft">${page.text("start.terms.draft")}</a></p>
  </div>
@endfor
