<%-- Begins a draft with an agreed line from a file. A draft has too many fields to carry the file itself. --%>
@import hotline.api.request.TermsRequest
@import hotline.console.terms.TermsForm
@param hotline.console.page.PageContext page
@param TermsForm draft
!{var form = page.form(TermsRequest.Sheet.class).withFields("do");}
<div class="page">
  <details open="${draft.validation() != null}">
    <summary>${page.text("terms.line.upload")}</summary>
    @template.part.form(form, css = "fold stack", upload = true, body = @`
      @template.part.hidden(form, "after", draft.termsInForceHash())
      <label class="stack tight">${page.text("terms.line.file")}<input type="file" name="file" required></label>
      <div class="row">
        @for(String column : TermsForm.UPLOAD_COLUMNS)
          <label class="stack tight">
            <span class="soft xs">${page.word("terms.column", column)}</span>
            <input name="${column}" value="${draft.request().formField(column)}" dir="auto" maxlength="200" required="${column.equals("title")}">
          </label>
        @endfor
      </div>
      <p class="row">
        @template.part.button(form, "do", "read", page.text("terms.line.read"))
        <span class="note">${page.text("terms.line.upload.note")}</span>
      </p>
    `)
  </details>
</div>
