<%-- Says that a translation is a model's, also in English, or that there is no translation. --%>
@import hotline.console.page.Html
@import hotline.text.Language
@param hotline.console.page.PageContext page
@param hotline.console.help.HelpPage help
@if(help.isTranslation())
  <div class="origin" id="help-origin">
    <p>${page.text("help.model-written")}</p>
    <p lang="en" dir="ltr">${Html.text(Language.ENGLISH.text("help.model-written"))}</p>
  </div>
@elseif(help.lacksTranslation())
  <p class="origin" id="help-origin">${page.text("help.english-only")}</p>
@endif
