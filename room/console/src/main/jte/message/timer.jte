<%-- The time left, or the time passed (+). node-clock.js lets it run. --%>
@import hotline.console.page.Format
@import java.time.Instant
@param hotline.console.page.PageContext page
@param Instant time
!{String shown = time.isAfter(page.now()) ? Format.countdownTimer(time, page.now()) : Format.elapsedTimer(time, page.now());}
<time class="runs" datetime="${time.toString()}" dir="auto">${shown}</time>
