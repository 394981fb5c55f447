<%-- A clause that lists named things, with one folded row for each and spare rows for new ones. --%>
@import hotline.api.query.TermsSheetApi
@import hotline.console.page.Format
@import hotline.console.terms.RowClause
@import hotline.console.terms.TermsForm
@param hotline.console.page.PageContext page
@param TermsForm draft
@param TermsSheetApi.Clause clause
@param RowClause type
!{var wrong = draft.errorsFor(clause);}
!{var rows = draft.rowsWithSpares(type, clause);}
<div class="${wrong.isEmpty() ? "clause wide-clause" : "clause wide-clause p2"}" id="f-${clause.name()}">
  <h3>${page.localise(clause.what())}</h3>
  @for(var error : wrong)<p class="v warn">${page.localise(draft.describe(error))}</p>@endfor
  @for(int i = 0; i < rows.size(); i++)
    !{var row = rows.get(i);}
    !{boolean agreed = draft.isAgreed(type, clause, row);}
    <details class="${row.isBlank() ? "term-row spare" : "term-row"}" open="${!row.isBlank() && !agreed}"
             data-shape="${type.shapeType()}" data-agreed="${agreed}">
      <summary>@if(row.isBlank())${page.text("terms.row.add")}@else${Format.userText(row.label())}@endif</summary>
      <div class="fold fields">
        @for(String column : type.columns())
          <label class="stack tight">
            <span class="soft xs">${page.word("terms.column", column)}</span>
            @if(column.equals("positions"))
              <textarea name="${type.fieldName(column)}" dir="ltr" rows="4" maxlength="100000">${row.get(column)}</textarea>
            @elseif(column.equals("party"))
              <select name="${type.fieldName(column)}">
                @for(String party : draft.partyChoices(row))
                  <option value="${party}" selected="${row.get(column).equals(party)}">@if(!party.isEmpty())${Format.party(party)}@endif</option>
                @endfor
              </select>
            @elseif(column.equals("sort"))
              <select name="${type.fieldName(column)}">
                <option value="line">${page.text("terms.row.line")}</option>
                <option value="corridor" selected="${row.get(column).equals("corridor")}">${page.text("terms.row.corridor")}</option>
              </select>
            @else
              <input name="${type.fieldName(column)}" value="${row.get(column)}" dir="auto" maxlength="${type == RowClause.LEVELS ? 4000 : 200}">
            @endif
          </label>
        @endfor
        <label class="row remove">
          <input type="checkbox" name="${type.fieldName("remove")}" value="${i}" checked="${row.removed()}">
          ${page.text("terms.row.remove")}
        </label>
      </div>
    </details>
  @endfor
</div>
