<%-- What the form of a keep-out would send, and whom it would affect. draw.js draws the area. --%>
@import hotline.api.view.KeepOutViews
@import hotline.console.keepout.KeepOutDisplay
@param hotline.console.page.PageContext page
@param java.util.Optional<KeepOutViews.KeepOutPreview> found
!{var preview = found.orElse(null);}
@if(preview == null)
  <section class="pane verdict unchecked" id="check"><h2 id="check-said">${page.text("keep-out.form.none")}</h2></section>
@else
  !{var enclosed = preview.enclosedLatLngNanodegrees();}
  !{boolean corridor = preview.area().shape() == KeepOutViews.KeepOutShape.CORRIDOR;}
  <section class="pane verdict" id="check" data-outline="${KeepOutDisplay.shapeOf(preview.area())}" data-route="${corridor ? "true" : null}"
           data-obstacles="${corridor ? KeepOutDisplay.outlinesOf(preview.volumes()) : enclosed == null ? null : java.util.List.of(enclosed).toString()}">
    <p class="old">${page.text("notice.check.old")}</p>
    <h2 id="check-said">${preview.note() == null ? page.text("keep-out.with-place", page.text("keep-out.name"), preview.area().label().place()) : page.localise(preview.note())}</h2>
    @if(enclosed != null)<p>${page.text("keep-out.form.dashed")}</p>@endif
    @template.keepout.fields(page, preview.area(), null, @`@template.keepout.effect(page, preview.affected(), preview.summary(), 12)`)
  </section>
@endif
