<%-- The field of one clause in a draft. A changed field also shows the value that is in force. --%>
@import hotline.console.page.Format
@import hotline.console.page.AlarmShapes
@import hotline.console.terms.TermsForm
@import hotline.api.query.TermsSheetApi
@param hotline.console.page.PageContext page
@param TermsForm draft
@param TermsSheetApi.Clause clause
!{var name = clause.name();}
!{var wrong = draft.errorsFor(clause);}
!{var invalid = wrong.isEmpty() ? null : "true";}
!{var rows = draft.rowClauseFor(clause).orElse(null);}
!{boolean excluded = page.hasUrgentProfile() && clause.values().isEmpty()
    && (name.equals("effective") || name.equals("shared-positions"));}
@if(!excluded && rows != null)
  @template.terms.rows(page, draft, clause, rows)
@elseif(!excluded)
  <div class="${wrong.isEmpty() ? "clause" : "clause p2"}" data-shape="${name.equals("area") ? "area" : null}">
    <label for="f-${name}">${page.localise(clause.what())}</label>
    @if(clause.many())
      <textarea name="c-${name}" id="f-${name}" dir="auto" aria-describedby="h-${name}" aria-invalid="${invalid}"
                maxlength="15000" rows="${Math.clamp(clause.values().size() + 1, 2, 8)}"
      >${draft.clauseText(clause)}</textarea>
    @else
      <input name="c-${name}" id="f-${name}" dir="auto" aria-describedby="h-${name}" aria-invalid="${invalid}"
             maxlength="200" value="${draft.clauseText(clause)}">
    @endif
    <div id="h-${name}">
      @for(var error : wrong)<p class="v warn">${AlarmShapes.renderShape("p2")} ${page.localise(error.sentence())}</p>@endfor
      @if(draft.isChanged(clause) && !clause.values().isEmpty())
        <p translate="no" class="note">${page.text("terms.before")}: ${Format.userText(String.join(", ", clause.values()))}</p>
      @endif
      <p class="note">${page.localise(clause.form())}</p>
    </div>
  </div>
@endif
