<%-- The tabs, the search field and "New flight". A small screen shows the tab bar instead. --%>
@import hotline.api.request.Right
@import hotline.console.page.Navigation
@import hotline.api.view.LineAction
@param hotline.console.page.PageContext page
@param Navigation.Tab current
!{String here = current == null ? "" : current.path();}
!{boolean home = here.equals("/");}
<div class="bar">
  <div class="bar-wide">
    @template.frame.tabs(page, current, utility = false)
    @template.frame.search(page)
    @if(page.may(Right.URGENT) && !page.isTrial())<a class="btn" href="/keep-out">${page.text("keep-out.form.open")}</a>@endif
    @if(page.offers(Right.SPEAK) && !page.isTrial())<a class="btn" href="/notices/new" id="new-flight" data-live data-refused="${!page.permissions().allows(LineAction.DECLARE)}">${page.text("flights.new")}</a>@endif
    @template.frame.tabs(page, current, utility = true)
  </div>
  <nav class="tab-bar" aria-label="${page.text("frame.pages")}">
    <a href="/?view=list" data-view="list" aria-current="${home && Navigation.isListView(page) ? "page" : null}">
      <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M9 6h12M9 12h12M9 18h12M4 6h.5M4 12h.5M4 18h.5"/></svg>
      ${page.text("frame.list")}<span class="badge" id="list-badge"></span>
    </a>
    <a href="/?view=map" data-view="map" aria-current="${home && !Navigation.isListView(page) ? "page" : null}">
      <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M3 6l6-2 6 2 6-2v14l-6 2-6-2-6 2zM9 4v14M15 6v14"/></svg>
      ${page.text("frame.map")}
    </a>
    @if(!page.isTrial())
      <a href="/flights" aria-current="${here.equals("/flights") ? "page" : null}">
        <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M12 3l1.5 2v4l7.5 5v2l-7.5-2v4l2.5 3-4-1-4 1 2.5-3v-4L3 16v-2l7.5-5V5z"/></svg>
        ${page.text("menu.flights")}
      </a>
      <a href="/messages" aria-current="${here.equals("/messages") ? "page" : null}">
        <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M4 5h16v11H10l-4 4v-4H4z"/></svg>
        ${page.text("menu.messages")}
      </a>
    @endif
    @if(page.may(Right.URGENT) && !page.isTrial())
      <a href="/keep-out">
        <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18zM6 6l12 12"/></svg>
        ${page.text("keep-out.form.open")}
      </a>
    @endif
    <a href="/menu" aria-current="${home || here.equals("/flights") || here.equals("/messages") ? null : "true"}">
      <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h6v6h-6z"/></svg>
      ${page.text("frame.more")}
    </a>
  </nav>
</div>
