@import hotline.console.notice.ImportPage
@import hotline.console.page.Form
@import hotline.console.page.PageContext
@import hotline.api.view.LineAction
@param PageContext page
!{var shown = ImportPage.of(page);}
!{var table = shown.table();}
!{var form = Form.forAction(page, "/act/import").withFields("do", "id", "find", "aside", "first", "ticked", "pasted");}
<main class="${table == null ? "page" : "import"}" id="main" data-read="${ImportPage.wasJustRead(page) ? "true" : null}">
  @template.part.refused(page, LineAction.DECLARE, page.permissions())
  @if(table != null)
    @template.imports.questions(page, form.withId("questions"), table)
    @if(!table.isBlocked())
      @template.imports.remarks(page, form.withId("remarks"), table)
      @template.imports.disclosure(page, form.withId("disclosure"), table.review())
      @template.imports.review(page, form, table)
    @endif
    <div class="stack" id="import-settings">
      @if(!table.encoding().isEmpty())
        !{var encoding = form.withId("encoding").withFields("map-encoding");}
        @template.part.form(encoding, css = "row", body = @`
          @template.imports.place(page, encoding, table.review())
          @template.part.hidden(encoding, "map-encoding", "")
          @template.part.button(encoding, "do", "map", page.text("import.other-encoding"))
        `)
      @endif
      @if(table.asksForEncoding())
        <%-- Nothing of the file has been read yet. --%>
      @elseif(table.isSpreadsheet())
        @template.imports.cells(page, table.cells(), open = !table.fileQuestions().isEmpty() || !table.unreadColumns().isEmpty())
        @template.imports.columns(page, form.withId("mapping"), table.review())
      @elseif(table.listsFlights())
        @template.imports.assumptions(page, form.withId("mapping"), table.review())
      @else
        @template.imports.mapping(page, form.withId("mapping"), table.review())
      @endif
    </div>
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
      <a class="btn" href="/report/repeat">${page.text("report.repeat.title")}</a>
    </p>
  `)
</main>
