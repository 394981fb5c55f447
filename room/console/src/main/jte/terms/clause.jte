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
    @if(name.equals("rvsm-approved"))
      !{boolean approved = draft.clauseText(clause).equals("yes");}
      <select name="c-${name}" id="f-${name}" aria-describedby="h-${name}">
        <option value="no" selected="${!approved}">${page.text("terms.rvsm.no")}</option>
        <option value="yes" selected="${approved}">${page.text("terms.rvsm.yes")}</option>
      </select>
    @elseif(clause.many())
      <textarea name="c-${name}" id="f-${name}" dir="auto" aria-describedby="h-${name}" aria-invalid="${invalid}"
                maxlength="15000" rows="${Math.clamp(clause.values().size() + 1, 2, 8)}"
      >${draft.clauseText(clause)}</textarea>
    @else
      <input name="c-${name}" id="f-${name}" dir="auto" aria-describedby="h-${name}" aria-invalid="${invalid}"
             maxlength="200" value="${draft.clauseText(clause)}">
    @endif
    <div id="h-${name}">
      @for(var error : wrong)<p class="v warn">${AlarmShapes.renderShape("p2")} ${page.localise(error.sentence())}</p>@endfor
      @if(draft.isChanged(clause) && name.equals("rvsm-approved"))
        <p class="note">${page.text("terms.before")}: ${page.text(clause.values().contains("yes") ? "terms.rvsm.yes" : "terms.rvsm.no")}</p>
      @elseif(draft.isChanged(clause) && !clause.values().isEmpty())
        <p translate="no" class="note">${page.text("terms.before")}: ${Format.userText(String.join(", ", clause.values()))}</p>
      @endif
      @if(!name.equals("rvsm-approved"))<p class="note">${page.localise(clause.form())}</p>@endif
    </div>
  </div>
@endif
