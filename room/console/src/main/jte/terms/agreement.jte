<%-- Terms in titled sections of plain sentences. The numbered clauses are under "details". --%>
@import hotline.console.terms.AgreementText
@param hotline.console.page.PageContext page
@param hotline.api.view.TermsViews.Terms terms
@param boolean withLevels = true
!{var agreement = new AgreementText(terms);}
<div class="agreement">
  @if(terms.levels() != null && withLevels)
    <div><h3>${page.text("levels.title")}</h3>@template.terms.levels(page, terms.levels())</div>
  @endif
  @for(var section : AgreementText.Section.values())
    @if(!agreement.clausesIn(section).isEmpty())
      <div>
        <h3>${page.word("agreement.section", section)}</h3>
        @for(var sentence : agreement.sentencesIn(section))<p>${page.localise(sentence)}</p>@endfor
        @if(section == AgreementText.Section.SEPARATION && agreement.assumesRvsm())<p>${page.text("agreement.with-rvsm")}</p>@endif
        @template.part.details(page, body = @`
          <ul class="lines">@for(var clause : agreement.clausesIn(section))<li>${page.localise(clause)}</li>@endfor</ul>
        `)
      </div>
    @endif
  @endfor
</div>
