<%-- The next terms, with the usual choices first. They can be proposed only after their changes were shown. --%>
@import hotline.console.page.Format
@import hotline.console.terms.TermsForm
@import hotline.api.request.TermsRequest
@param hotline.console.page.PageContext page
@param hotline.console.page.Assets assets
!{var draft = TermsForm.of(page);}
!{var filled = draft.validation();}
!{long number = draft.sheet().number();}
!{var form = page.form(TermsRequest.Sheet.class).withFields("do");}
<main id="main">
  @if(draft.offersUpload())@template.terms.lineFile(page, draft)@endif
  @template.part.form(form, css = "page side", body = @`
    @template.part.hidden(form, "after", draft.termsInForceHash())
    <div class="stack gap1">
      @template.part.pane("d-usual", page.text("terms.draft.usual"), body = @`
        <div class="clauses-grid">@for(var clause : draft.usualClauses())@template.terms.clause(page, draft, clause)@endfor</div>
      `)
      @template.terms.map(page, assets, drafting = true)
      @template.part.pane("d-places", page.text("agreement.section.places"), body = @`
        @for(var clause : draft.placeClauses())@template.terms.clause(page, draft, clause)@endfor
      `)
      @template.part.pane("d-levels", page.text("levels.title"), body = @`
        @template.terms.levelPattern(page, form, draft)
        @for(var clause : draft.levelClauses())@template.terms.clause(page, draft, clause)@endfor
      `)
      @template.part.pane("d-other", page.text("terms.draft.other"), body = @`
        @for(var part : TermsForm.Section.values())
          !{var clauses = draft.otherClausesIn(part);}
          @if(!clauses.isEmpty())
            <details open="${clauses.stream().anyMatch(draft::isChanged)}">
              <summary>${page.word("terms.part", part)}</summary>
              <div class="fold clauses-grid">@for(var clause : clauses)@template.terms.clause(page, draft, clause)@endfor</div>
            </details>
          @endif
        @endfor
      `)
    </div>
    @template.part.pane("do", page.text("terms.draft.heading", number), body = @`
      @for(var note : draft.notes())<p><b>${page.localise(note)}</b></p>@endfor
      @if(filled != null && filled.levels() != null)@template.terms.levels(page, filled.levels())@endif
      @if(filled == null)
        <p>${page.text("terms.draft.how")}</p>
        <p class="note">${page.text("terms.draft.keys")}</p>
      @elseif(filled.hash() == null)
        <p class="headline">${page.text("terms.draft.wrong", filled.wrong().size())}</p>
        @for(var wrong : filled.wrong())
          <p><a href="#f-${wrong.name()}">${page.localise(draft.titleOf(wrong))}</a>:
            ${page.localise(draft.describe(wrong))}</p>
        @endfor
      @elseif(draft.termsInForceHash().isEmpty())
        <%-- Every clause of the first terms is new, so the list would push the buttons out of sight. --%>
        <details><summary>${page.text("terms.whole-text")}</summary><div class="stack">@template.terms.changes(page, filled.changes())</div></details>
      @else
        @template.terms.changes(page, filled.changes())
      @endif
      @template.part.button(form, "do", "look", page.text("terms.draft.look"))
      @if(filled != null && filled.hash() != null)
        @template.part.hidden(form, "hash", filled.hash())
        @template.part.field(form, "lapses", page.text("terms.lapses-field"), max = 40)
        <p class="note">${page.text("terms.propose.note", Format.party(page.line().party()))}</p>
        @template.part.button(form, "do", "propose", page.text("terms.draft.propose", number))
      @endif
    `)
  `)
</main>
