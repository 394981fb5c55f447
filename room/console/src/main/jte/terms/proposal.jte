@import hotline.console.page.Format
@import hotline.api.view.TermsState
@import hotline.api.view.TermsViews
@import java.util.Objects
@param hotline.console.page.PageContext page
@param TermsViews.Terms terms
!{var diff = page.view().terms().termsDiff(terms.hash());}
!{var party = Format.party(Objects.toString(terms.proposedBy(), ""));}
@template.part.pane("t-" + terms.hash(), page.text("terms.proposed", terms.number(), party), body = @`
  @if(terms.state() == TermsState.AGREED)
    <p>${page.text("terms.agreed")}</p>
  @elseif(terms.state() == TermsState.LAPSED)
    <p>${page.text("terms.lapsed")}</p>
  @else
    <p>${page.text("terms.waiting")}</p>
  @endif
  @if(terms.levels() != null)@template.terms.levels(page, terms.levels())@endif
  @if(diff.isPresent())@template.terms.changes(page, diff.get().changes())@endif
  <details>
    <summary>${page.text("terms.whole-text")}</summary>
    @template.terms.agreement(page, terms, withLevels = false)
  </details>
  <p class="note">${page.text("terms.file-counts")}</p>
`)
