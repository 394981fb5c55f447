<%-- Stops or resumes checking this party's flights against a keep-out. --%>
@import hotline.api.request.KeepOutRequest
@import hotline.api.request.Right
@import hotline.api.view.KeepOutViews
@param hotline.console.page.PageContext page
@param KeepOutViews.KeepOut keepOut
@if(page.offers(Right.WATCH))
  !{var form = page.form(KeepOutRequest.CheckKeepOut.class, keepOut.id());}
  !{String officer = page.currentPost().map(post -> post.officer()).orElse("");}
  @if(keepOut.check() == KeepOutViews.KeepOutCheck.STOPPED)
    @template.part.form(form, css = "row", body = @`
      @template.part.hidden(form, "officer", officer)
      @template.part.button(form, "checked", "yes", page.text("keep-out.card.resume"), css = "btn")
    `)
  @elseif(keepOut.check() == KeepOutViews.KeepOutCheck.CHECKED)
    <details class="confirm">
      <summary class="btn">${page.text("keep-out.card.stop")}</summary>
      @template.part.form(form, body = @`
        <p>${page.text("keep-out.card.stop.effect")}</p>
        @template.part.hidden(form, "officer", officer)
        @template.part.button(form, "checked", "no", page.text("keep-out.card.stop.yes"))
      `)
    </details>
  @endif
@endif
