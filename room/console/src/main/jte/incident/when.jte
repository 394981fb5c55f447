@import hotline.console.page.Format
@import java.time.Instant
@param hotline.console.page.PageContext page
@param Instant from
@param Instant to
@if(from != null && to != null)
  ${Format.isolateValue(from.equals(to) ? Format.timeToTheMinute(from, page.now()) : Format.periodText(from, to, page.now()))}
@endif
