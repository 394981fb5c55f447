<%-- The foot of the to-do list: sound, traffic feed, and who is signed in. --%>
@import hotline.api.auth.Visitor
@import hotline.api.view.MessagingViews
@import hotline.console.frame.FeedSummary
@param hotline.console.page.PageContext page
!{var feed = FeedSummary.of(page);}
<footer class="status-line">
  @template.frame.progress(page)
  <div class="row" id="screen-state" data-live>
    <span class="sound-on">${page.text("frame.sound.on")}</span>
    <span class="sound-off">${page.text("frame.sound.off")}</span>
    <span id="feed-state" class="${feed.needsAttention() ? "warn" : null}">${feed.text()}</span>
    <button id="sound" type="button" data-sound-test data-held="${page.hasPendingHandover()}">
      ${page.text(page.hasPendingHandover() ? "frame.sound.held" : "frame.sound.test")}
    </button>
  </div>
  <div class="row" id="who" data-live data-watch="${page.currentPost().map(MessagingViews.Watch::officer).isPresent()}">
    @if(page.visitor().way() != Visitor.Way.ANYBODY)@template.frame.visitor(page)@endif
    <button type="button" data-notify>${page.text("frame.notify")}</button>
  </div>
  @if(page.visitor().officer() != null)@template.signing.line(page)@endif
</footer>
