<%-- What the form of a keep-out would send, and whom it would affect. draw.js draws the area. --%>
@import hotline.api.view.KeepOutViews
@import hotline.console.keepout.KeepOutDisplay
@param hotline.console.page.PageContext page
@param java.util.Optional<KeepOutViews.KeepOutPreview> found
!{var preview = found.orElse(null);}
@if(preview == null)
  <section class="pane verdict unchecked" id="check"><h2 id="check-said">${page.text("keep-out.form.none")}</h2></section>
@else
  !{boolean corridor = preview.area().shape() == KeepOutViews.KeepOutShape.CORRIDOR;}
  <section class="pane verdict" id="check" data-outline="${KeepOutDisplay.shapeOf(preview.area())}" data-route="${corridor ? "true" : null}"
           data-obstacles="${corridor ? KeepOutDisplay.outlinesOf(preview.volumes()) : null}">
    <p class="old">${page.text("notice.check.old")}</p>
    <h2 id="check-said">${page.localise(preview.area().words())}</h2>
    @template.keepout.effect(page, preview.affected(), preview.summary(), 12)
    @template.part.details(page, body = @`<p lang="en" dir="ltr">${preview.text()}</p>`)
  </section>
@endif
