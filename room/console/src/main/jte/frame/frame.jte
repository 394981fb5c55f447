<%-- The frame around every page: masthead, tabs, alarm banner, to-do list and status line. --%>
@import gg.jte.Content
@import hotline.console.page.Format
@import hotline.console.page.AlarmShapes
@import hotline.console.page.Navigation
@param hotline.console.page.PageContext page
@param hotline.console.page.RouteResult.Page found
@param String css
@param Content list
@param Content alarm
@param java.util.List<hotline.api.alarm.LostFunction> losses
@param Content replay
!{var tab = Navigation.findTab(page, found.menuPath()).orElse(null);}
!{var earlier = page.result();}
!{var result = earlier == null ? null : earlier.current(page);}
<a class="skip" href="#todo">${page.text("frame.skip.todo")}</a>
<a class="skip" href="#main">${page.text("frame.skip.main")}</a>
<svg class="hide" aria-hidden="true" focusable="false">
  <symbol id="p1" viewBox="0 0 24 24"><path d="M7.5 1h9L23 7.5v9L16.5 23h-9L1 16.5v-9z"/></symbol>
  <symbol id="p2" viewBox="0 0 24 24"><path d="M12 1.5 23.5 22H.5z"/></symbol>
  <symbol id="p3" viewBox="0 0 24 24"><path d="M12 .5 23.5 12 12 23.5.5 12z"/></symbol>
  <symbol id="p4" viewBox="0 0 24 24">
    <path d="M12 2a10 10 0 1 0 0 20 10 10 0 0 0 0-20zm0 3a7 7 0 1 1 0 14 7 7 0 0 1 0-14z"/>
  </symbol>
</svg>
<div class="${css}" data-mode="${page.line().mode().toString().toLowerCase(java.util.Locale.ROOT)}"
     data-page="${page.request().method().equals("POST") ? hotline.console.notice.FlightBoard.addressOf(page.request()) : null}">
  @template.frame.top(page, losses)
  ${alarm}
  @template.frame.bar(page, tab)
  <div class="sidebar">
    @template.todo.column(page, list)
    @template.frame.statusLine(page)
  </div>
  <div class="content">
    @template.frame.pageHead(page, found.title(), tab)
    @if(earlier != null && result == null)
      <section id="told" data-live hidden></section>
    @elseif(result != null && !result.isFollowedLiveAt(page.request().path()))
      <section class="pane told ${result.needsAttention() ? "p2" : ""}" id="told" role="${result.needsAttention() ? "alert" : "status"}"
               data-open="${!earlier.canChange()}" data-live="${earlier.canChange() ? "" : null}">
        <p>
          @if(result.needsAttention())${AlarmShapes.renderLabelledShape("p2", page.localise(result.heading()))}@else<b>${page.localise(result.heading())}</b>@endif
          <span>${page.localise(result.sentence())}</span>
        </p>
        @if(!result.isSuccessful() && !result.isPreview())@template.part.details(page, Format.isolateValue(result.code()))@endif
      </section>
    @endif
    ${replay}
    @template.language.unreviewed(page)
    ${found.main()}
  </div>
</div>
