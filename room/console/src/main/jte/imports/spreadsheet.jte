<%-- The review of a spreadsheet, a flight plan or a GPX file: its open questions, and its rows unless the questions block all of a sheet. --%>
@import hotline.api.input.SortieSetting
@import hotline.api.query.ImportApi
@import hotline.api.request.NoticeRequest
@import hotline.api.view.SpreadsheetViews
@import hotline.console.notice.ImportPage
@import hotline.console.page.Form
@import hotline.console.page.Format
@import hotline.console.page.PageContext
@param PageContext page
@param Form form
@param ImportApi.ImportReview review
@param SpreadsheetViews.SpreadsheetSummary sheet
@param java.util.List<SpreadsheetViews.DisplayedTable> tables
!{boolean isSheet = !SortieSetting.appliesTo(review.format());}
!{var unread = ImportPage.undismissedColumns(sheet);}
!{var rows = page.form(NoticeRequest.DeclareImported.class).withFields("id", "find", "aside", "first");}
!{var elsewhere = ImportPage.preselectedOnOtherPages(review, sheet);}
!{boolean hasChoice = !elsewhere.isEmpty() || review.items().stream().anyMatch(item -> item.declare() != null || item.end() != null);}
<div class="stack gap1">
  @if(!sheet.questions().isEmpty() || !unread.isEmpty())
    @template.part.pane("iq", page.text(isSheet ? "spreadsheet.questions" : "filed.questions"), body = @`
      @template.part.form(form, body = @`
        @template.imports.place(page, form, review)
        @for(var question : sheet.questions())
          !{var name = "map-" + question.setting();}
          @if(question.choices().isEmpty())
            @template.part.field(form.withFields(name), name, page.localise(question.question()), max = isSheet ? 80 : SortieSetting.VALUE_LENGTH_MAX)
            @template.imports.remember(page, question.setting())
          @else
            @template.part.select(form.withFields(name), name, page.localise(question.question()),
                ImportPage.answerOptions(page, question), none = page.localise("–"))
          @endif
        @endfor
        @if(!unread.isEmpty())
          <fieldset class="stack tight" id="unread-columns">
            <legend class="soft xs">${page.text("spreadsheet.ask.dismiss")}</legend>
            <input type="hidden" name="map-ignore" value="${ImportPage.settingOf(review, SpreadsheetViews.IGNORE_SETTING)}">
            @for(var column : unread)
              <label>
                <input type="checkbox" name="map-ignore" value="${column.heading()}" checked="${column.unrelated()}">
                ${Format.isolateValue(column.column())}: ${Format.userText(column.heading())}
              </label>
            @endfor
          </fieldset>
        @endif
        <div class="row">@template.part.button(form, "do", "map", page.text("import.apply"), css = "btn go big")</div>
      `)
    `)
  @endif
  @if(sheet.questions().isEmpty() || hasChoice || !isSheet)
    @template.part.form(rows, body = @`
      @template.imports.place(page, rows, review)
      @template.part.hidden(rows, "file", review.file())
      @template.part.pane("is", page.text("notices.import.title"),
          aside = page.text("import.summary", review.format(), review.count(), review.items().size()), body = @`
        <p class="row" id="row-counts">
          @for(var each : sheet.counts())
            @if(each.count() > 0)<b>${page.word("spreadsheet.change", each.change())}: ${each.count()}</b> @endif
          @endfor
        </p>
        @for(var note : sheet.notes())<p class="soft">${page.localise(note)}</p>@endfor
        @if(review.ansi())<p class="note">${page.text("import.ansi")}</p>@endif
        @if(!elsewhere.isEmpty())
          <label>
            @template.imports.tick("keys", String.join(" ", elsewhere), false, ImportPage.countOnOtherPages(review, sheet))
            ${page.text("spreadsheet.other-pages", elsewhere.size())}
          </label>
        @endif
        @if(hasChoice)
          @template.imports.ticked(page, rows.isRedisplayed() ? new hotline.api.view.BroadViews.FlightCounts(0, 0) : ImportPage.countPreselected(review))
        @endif
        <div class="row">
          @if(hasChoice)
            <button class="btn big${sheet.preselected().isEmpty() ? "" : " go"}">${page.text("import.declare")}</button>
          @endif
          @if(page.activeConflicts().findAny().isPresent())
            <button class="btn big${sheet.preselected().isEmpty() ? " go" : ""}"
                formaction="/act/plan">${page.text("plan.resolve")}</button>
          @endif
          @if(review.next() != null)
            <a href="${ImportPage.itemListUrl(review.file(), "", review.next())}">${page.text("import.next")}</a>
          @endif
        </div>
      `)
      @if(isSheet)@template.imports.cells(page, tables, open = !sheet.questions().isEmpty() || !unread.isEmpty())@endif
      @template.part.table("ir", page.text("import.items"), page.textColumns("import.columns"),
          none = page.text("import.none-found"), rows = @`
        @for(var item : review.items())
          @if(item.row() != null)@template.imports.row(page, item, item.row(), !rows.isRedisplayed())@endif
        @endfor
      `)
    `)
  @endif
  @if(isSheet && !sheet.questions().isEmpty() && !hasChoice)@template.imports.cells(page, tables, open = true)@endif
</div>
