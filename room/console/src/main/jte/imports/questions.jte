<%-- The form that takes the answers. It shows the questions about the whole file, and the fields in
     the table's rows belong to it too. Its own button comes first, so that Enter chooses no place. --%>
@import hotline.api.input.SortieSetting
@import hotline.api.view.SpreadsheetViews
@import hotline.console.notice.ImportPage
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.console.page.Form form
@param hotline.console.notice.ImportTable table
!{var unread = table.unreadColumns();}
!{boolean isShown = !table.fileQuestions().isEmpty() || !unread.isEmpty();}
@template.part.form(form, id = "import-answers", css = isShown ? "" : "hide", body = @`
  @template.imports.place(page, form, table.review())
  @template.part.hidden(form, "do", "map")
  @if(isShown)
    @template.part.pane("iq", page.text(table.isSpreadsheet() ? "spreadsheet.questions" : "filed.questions"), body = @`
      @for(var question : table.fileQuestions())
        !{var name = "map-" + question.setting();}
        @if(question.choices().isEmpty())
          @template.part.field(form.withFields(name), name, page.localise(question.question()), max = table.isSpreadsheet() ? 80 : SortieSetting.VALUE_LENGTH_MAX)
        @else
          @template.part.select(form.withFields(name), name, page.localise(question.question()),
              ImportPage.answerOptions(page, question), none = page.localise("–"))
        @endif
      @endfor
      @if(!unread.isEmpty())
        <fieldset class="stack tight" id="unread-columns">
          <legend class="soft xs">${page.text("spreadsheet.ask.dismiss")}</legend>
          <input type="hidden" name="map-ignore" value="${ImportPage.settingOf(table.review(), SpreadsheetViews.IGNORE_SETTING)}">
          @for(var column : unread)
            <label>
              <input type="checkbox" name="map-ignore" value="${column.heading()}" checked="${column.unrelated()}">
              ${Format.isolateValue(column.column())}: ${Format.userText(column.heading())}
            </label>
          @endfor
        </fieldset>
      @endif
      <div class="row"><button class="btn go big">${page.text("import.apply")}</button></div>
    `)
  @else
    <button hidden>${page.text("review.use")}</button>
  @endif
`)
