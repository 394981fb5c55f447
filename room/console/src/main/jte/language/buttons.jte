<%-- One button for each language, in its own name. --%>
@import hotline.console.page.Texts
@for(var language : Texts.languages().all())
  <button class="btn" name="language" value="${language.code()}" lang="${language.code()}"
    aria-pressed="${String.valueOf(language == Texts.language())}">${language.name()}</button>
@endfor
