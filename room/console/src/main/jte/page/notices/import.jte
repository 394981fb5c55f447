@import hotline.api.input.SortieSetting
@import hotline.console.notice.ImportPage
@import hotline.console.page.Form
@import hotline.console.page.PageContext
@import hotline.api.view.LineAction
@param PageContext page
!{var shown = ImportPage.of(page);}
!{var form = Form.forAction(page, "/act/import").withFields("do", "id", "find", "aside", "first", "ticked", "pasted");}
<main class="page${shown.review() == null ? "" : " side"}" id="main">
  @template.part.refused(page, LineAction.DECLARE, page.permissions())
  !{var sheet = shown.review() == null ? null : shown.review().spreadsheet();}
  @if(shown.review() != null && sheet != null)
    @template.imports.spreadsheet(page, form.withId("questions"), shown.review(), sheet, shown.tables())
  @elseif(shown.review() != null)
    @template.imports.items(page, form.withId("items"), shown.review())
  @endif
  <div class="stack gap1">
    @if(shown.review() != null)@template.imports.disclosure(page, form.withId("disclosure"), shown.review())@endif
    @if(shown.review() != null && SortieSetting.appliesTo(shown.review().format()))
      @template.imports.assumptions(page, form.withId("mapping"), shown.review())
    @elseif(shown.review() != null && sheet != null)
      @template.imports.columns(page, form.withId("mapping"), shown.review())
    @elseif(shown.review() != null)
      @template.imports.mapping(page, form.withId("mapping"), shown.review())
    @endif
    @template.part.pane("im", page.text("import.source"), body = @`
      @if(shown.failure() != null)<p class="warn">${page.localise(shown.failure())}</p>@endif
      @template.part.form(form, upload = true, body = @`
        <label class="stack tight">
          <span class="soft xs">${page.text("import.choose")}</span>
          <input type="file" name="file" required>
        </label>
        <button class="btn big">${page.text("import.read")}</button>
      `)
      !{var paste = form.withId("paste");}
      @template.part.fold(paste, page.text("import.paste"), body = @`
        @template.part.area(paste, "pasted", page.text("import.pasted"), max = 1_000_000)
        <button class="btn big">${page.text("import.read-text")}</button>
      `)
      <p class="soft">${page.text("spreadsheet.introduction")}</p>
      <p class="row">
        <a class="btn" href="/notices/import/template.xlsx" download>${page.text("spreadsheet.template")}</a>
        <a class="btn" href="/notices/import/flights.xlsx" download>${page.text("spreadsheet.export")}</a>
      </p>
    `)
  </div>
</main>
