<%-- One page of a file's items: on the map first, then to be ticked. An item with a warning is not ticked. --%>
@import hotline.console.notice.ImportPage
@import hotline.console.page.Form
@import hotline.console.page.PageContext
@import hotline.api.query.ImportApi
@param PageContext page
@param Form form
@param ImportApi.ImportReview review
!{var summary = page.text("import.summary", review.format(), review.count(), review.items().size());}
!{boolean showsSetAside = !page.submittedValue("aside").isEmpty();}
!{var listed = ImportPage.listItems(page, review, !form.isRedisplayed() && page.submittedValue("said").isEmpty());}
<div class="stack gap1">
  @template.part.pane("ip", page.text("import.map"), aside = summary, body = @`
    ${ImportPage.renderMap(page, review)}
    @if(review.ansi())<p class="note">${page.text("import.ansi")}</p>@endif
    @if(review.setAside() > 0)
      <p class="note">
        ${page.text("import.set-aside", review.setAside())}
        @if(showsSetAside)
          <a href="${ImportPage.itemListUrl(review.file(), "", 1)}">${page.text("import.set-aside.hide")}</a>
        @else
          <a href="${ImportPage.setAsideListUrl(review.file(), 1)}">${page.text("import.set-aside.show")}</a>
        @endif
      </p>
    @endif
    <form method="get" action="${ImportPage.PAGE_PATH}" class="row">
      <input type="hidden" name="id" value="${review.file()}">
      <label>${page.text("import.find")} <input name="find" value="${page.submittedValue("find")}" dir="auto"></label>
      <button class="btn">${page.text("import.find-button")}</button>
      @if(review.next() != null)
        <a href="${showsSetAside
            ? ImportPage.setAsideListUrl(review.file(), review.next())
            : ImportPage.itemListUrl(review.file(), page.submittedValue("find"), review.next())}">
          ${page.text("import.next")}
        </a>
      @endif
    </form>
  `)
  @template.part.form(form, body = @`
    @template.imports.place(page, form, review)
    @template.part.table("ir", page.text("import.items"), page.textColumns("import.columns"),
        none = page.text("import.none-found"), rows = @`
      @for(var each : listed)@template.imports.item(page, review.file(), each)@endfor
    `)
    @template.imports.ticked(page, ImportPage.countTicked(listed))
    @template.part.button(form, "do", "declare", page.text("import.declare"), css = "btn go big")
  `)
</div>
