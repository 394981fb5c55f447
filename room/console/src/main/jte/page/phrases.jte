<%-- The translations: an interpreter signs the coded phrases, and a translator sees the faults of a file. --%>
@import hotline.console.page.Form
@import hotline.console.page.Phrases
@import hotline.console.page.Texts
@import hotline.api.request.Right
@param hotline.console.page.PageContext page
!{boolean signs = page.visitor().isSignedIn() && page.visitor().hasRight(Right.INTERPRET);}
!{var form = Form.forAction(page, "/act/phrases").withFields("do");}
<main class="page side" id="main">
  <div class="stack gap1">
    @for(var phrases : Phrases.translations())
      @if(signs)
        @template.part.form(form, body = @`
          @template.language.phrases(page, phrases, true)
          <div class="row">
            @template.part.button(form, "do", "sign", page.text("phrases.sign"))
            @template.part.button(form, "do", "end", page.text("phrases.withdraw"))
          </div>
        `)
      @else
        @template.language.phrases(page, phrases, false)
      @endif
    @endfor
  </div>
  <div class="stack gap1">
    @template.language.choice(page)
    @template.part.pane("ph-about", page.text("phrases.about"), body = @`
      <p>${page.text("phrases.about.signing")}</p>
      <p>${page.text(signs ? "phrases.about.you-sign" : "phrases.about.interpreter-signs")}</p>
      @for(var language : Texts.languages().all())
        @if(!language.reviewedBy().isEmpty())
          <p>${page.text("phrases.reviewed-by", language.name(), language.reviewedBy())}</p>
        @endif
      @endfor
      @for(var problem : Texts.languages().problems())<p class="note">${page.localise(problem)}</p>@endfor
    `)
  </div>
</main>
