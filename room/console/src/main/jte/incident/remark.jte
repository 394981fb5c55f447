<%-- A party's verdict, its own words, and when it signed them. --%>
@import gg.jte.Content
@import hotline.console.page.Format
@import hotline.api.view.casefile.CaseViews
@param hotline.console.page.PageContext page
@param Content verdict
@param String words
@param CaseViews.By by
@param boolean warn = false
<p>
  <b class="${warn ? "v warn" : null}">${verdict}</b>
  @if(words != null && !words.isEmpty())<br>${Format.userText(words)}@endif
  <br>@template.incident.entered(page, by)
</p>
