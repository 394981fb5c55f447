<%-- The time left, or the time passed (+). node-clock.js lets it run. A timer without a label says "in". --%>
@import hotline.console.page.Format
@import java.time.Instant
@param hotline.console.page.PageContext page
@param Instant time
@param boolean saysIn = false
!{String left = Format.countdownTimer(time, page.now());}
<time class="runs" datetime="${time.toString()}" dir="auto" data-in="${saysIn}">${!time.isAfter(page.now()) ? Format.elapsedTimer(time, page.now()) : saysIn ? hotline.console.page.Texts.plainText("format.in", left) : left}</time>
