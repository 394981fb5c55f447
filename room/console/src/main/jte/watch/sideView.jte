<%-- The side view of the selected conflict or alert. It is empty while nothing is selected. --%>
@import hotline.console.sideview.SideView
@param hotline.console.page.PageContext page
!{var profile = SideView.selectedConflict(page);}
!{var alert = SideView.selectedAlert(page);}
!{boolean empty = profile == null && alert == null;}
<section class="side-view" id="side-view" data-live data-shows="${SideView.selectionKey(page)}" hidden="${empty}"
         aria-labelledby="${empty ? null : "side-title"}">
  @if(profile != null)
    @template.sideview.conflict(page, profile)
  @elseif(alert != null)
    @template.sideview.alert(page, alert)
  @endif
</section>
