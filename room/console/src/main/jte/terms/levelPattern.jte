<%-- Chooses a pattern, which fills in the rows of the levels at the next preview. --%>
@import hotline.console.terms.LevelPatternFields
@import hotline.console.terms.TermsForm
@param hotline.console.page.PageContext page
@param hotline.console.page.Form form
@param TermsForm draft
!{var request = draft.request();}
<details id="f-${LevelPatternFields.NAME}" open="${!request.formField(LevelPatternFields.NAME).isEmpty()}">
  <summary>${page.text("levels.pattern")}</summary>
  <div class="fold stack">
    <div class="fields">
      <label class="stack tight">
        <span class="soft xs">${page.text("levels.pattern.which")}</span>
        <select name="${LevelPatternFields.NAME}">
          <option value="">${page.text("page.none")}</option>
          @for(String pattern : LevelPatternFields.PATTERNS)
            <option value="${pattern}" selected="${request.formField(LevelPatternFields.NAME).equals(pattern)}">${page.word("levels.pattern", pattern)}</option>
          @endfor
        </select>
      </label>
      <label class="stack tight">
        <span class="soft xs">${page.text("levels.pattern.range")}</span>
        <input name="${LevelPatternFields.RANGE}" value="${request.formField(LevelPatternFields.RANGE)}" placeholder="${page.text("levels.pattern.example")}" dir="ltr" maxlength="200">
      </label>
      <label class="stack tight">
        <span class="soft xs">${page.text("terms.column.region")}</span>
        <input name="${LevelPatternFields.REGION}" value="${request.formField(LevelPatternFields.REGION)}" dir="auto" maxlength="200">
      </label>
    </div>
    <p class="note">${page.text("levels.pattern.note")}</p>
    <p>@template.part.button(form, "do", "look", page.text("levels.pattern.fill"))</p>
  </div>
</details>
