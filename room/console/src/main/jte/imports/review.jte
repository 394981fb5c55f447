<%-- One page of an import's items as a table, beside the map and the selected item as it was read. --%>
@import hotline.api.request.NoticeRequest
@import hotline.console.notice.ImportPage
@import hotline.console.notice.ImportTable
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.console.page.Form base
@param ImportTable table
!{var review = table.review();}
!{var form = table.listsFlights() ? page.form(NoticeRequest.DeclareImported.class).withFields("id", "find", "aside", "first") : base.withId("items");}
!{boolean preselects = !form.isRedisplayed() && (table.listsFlights() || page.submittedValue("said").isEmpty());}
!{var elsewhere = table.keysOnOtherPages();}
<form method="get" action="${ImportPage.PAGE_PATH}" id="import-find" hidden><input type="hidden" name="id" value="${review.file()}"></form>
@template.part.form(form, css = "import-review", body = @`
  @template.imports.place(page, form, review)
  @template.part.hidden(form, table.listsFlights() ? "file" : "do", table.listsFlights() ? review.file() : "declare")
  @template.imports.bar(page, table, preselects ? table.countPreselected() : new ImportTable.Counts(0, 0, 0))
  <section class="pane import-list" aria-label="${page.text("import.items")}">
    <div class="import-shared">
      @for(var shared : table.sharedRemarks())
        <details class="${shared.remark().gravity().needsAttention() ? "attention" : null}">
          <summary>${page.localise(shared.describe())} <u>${page.text("review.which")}</u></summary>
          <p>@for(var row : shared.rows())<a href="#as-read-${row.index()}">${Format.userText(row.name())}</a> @endfor</p>
        </details>
      @endfor
      @for(var note : table.fileNotes())<p>${page.localise(note)}</p>@endfor
      @if(review.setAside() > 0)
        <p>
          ${page.text("import.set-aside", review.setAside())}
          @if(page.submittedValue("aside").isEmpty())
            <a href="${ImportPage.setAsideListUrl(review.file(), 1)}">${page.text("import.set-aside.show")}</a>
          @else
            <a href="${ImportPage.itemListUrl(review.file(), "", 1)}">${page.text("import.set-aside.hide")}</a>
          @endif
        </p>
      @endif
    </div>
    <div class="scroll">
      <table class="import-table" data-file="${review.file()}" data-side="${page.partyStyleCode(page.line().party())}">
        <thead><tr><td></td>@for(String column : page.textColumns("review.columns"))<th scope="col">${column}</th>@endfor</tr></thead>
        @for(var row : table.rows())@template.imports.row(page, base.withId("questions"), table, row, preselects)@endfor
      </table>
      @if(table.rows().isEmpty())<p class="empty">${page.text("import.none-found")}</p>@endif
    </div>
    @if(!elsewhere.isEmpty())
      <label class="import-foot">
        @template.imports.tick("keys", String.join(" ", elsewhere), false, table.countOnOtherPages())
        ${page.text("spreadsheet.other-pages", elsewhere.size())}
      </label>
    @endif
    @if(table.isNarrowed() || table.nextUrl().isPresent())
      <p class="import-foot">
        <input name="find" form="import-find" value="${page.submittedValue("find")}" dir="auto" aria-label="${page.text("import.find")}">
        <button class="btn" form="import-find">${page.text("import.find-button")}</button>
        @if(table.isNarrowed())<a href="${ImportPage.itemListUrl(review.file(), "", 1)}">${page.text("review.first")}</a>@endif
        @if(table.nextUrl().isPresent())<a href="${table.nextUrl().orElseThrow()}">${page.text("import.next")}</a>@endif
      </p>
    @endif
    <p class="import-foot note">
      <span><span class="theirs">${AlarmShapes.renderShape("p2")}</span> ${page.localise(table.describeOthers())}</span>
      <span><span class="among">${AlarmShapes.renderShape("p3")}</span> ${page.text("review.among")}</span>
      <span><bdi dir="ltr">≤</bdi> ${page.text("review.at-most")}</span>
      <a href="#import-settings">${page.text("review.settings")}</a>
    </p>
  </section>
  <section class="pane import-selection" aria-label="${page.text("import.map")}">
    ${table.renderMap()}
    <div class="as-read" tabindex="0" role="group" aria-label="${page.text("review.selection")}">
      @for(var row : table.rows())@template.imports.asRead(page, row)@endfor
    </div>
  </section>
`)
