<%-- The meaning of a message in one line, for a reader of another language than English. --%>
@import hotline.console.page.Format
@import hotline.console.page.Html
@import hotline.console.page.Phrases
@param hotline.api.view.MessagingViews.Message message
!{var key = "message." + message.kind();}
@if(Phrases.current().hasTranslation(key))
  <span class="tr-line">${Phrases.current().render(key, "party", Html.of(Format.party(message.from())))}</span>
@endif
