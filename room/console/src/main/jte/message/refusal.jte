<%-- Names the parties that have refused this party's alarm, so that UNABLE never looks like WILCO. --%>
@import hotline.console.page.Format
@param hotline.console.page.PageContext page
@param hotline.console.message.MessageText text
@if("refused".equals(text.outcome()))
  !{var parties = text.latestAnswers().stream().filter(each -> each.word().isNegative()).map(each -> Format.party(each.party())).toList();}
  <p class="refusal in-row">${page.text("message.refused-by", parties)}</p>
@endif
