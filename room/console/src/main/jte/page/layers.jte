<%-- The map layers. The addresses of a new layer appear only in the response to its form. --%>
@import hotline.api.query.LayerApi
@import hotline.api.request.LayerRequest
@import hotline.console.layer.LayerPage
@import hotline.console.page.Format
@import hotline.console.page.Option
@import java.util.List
@param hotline.console.page.PageContext page
!{var layers = LayerPage.of(page);}
<main class="page" id="main">
  !{var form = page.form(LayerRequest.Create.class);}
  @template.part.opener("l-create", form, page.text("layers.create"), body = @`
    <p>${page.text("layers.about")}</p>
    @template.part.form(form, body = @`
      @template.part.field(form, "name", page.text("layers.name"), max = 31, required = true)
      @template.part.choice(form, "exact", page.text("layers.shows"),
        List.of(new Option("no", page.text("layers.approximate")), new Option("yes", page.text("layers.exact"))), preset = "no")
      <p class="note">${page.text("layers.exact.note")}</p>
      <button class="btn go big">${page.text("layers.create.button")}</button>
    `)
  `)
  <div class="stack gap1">
    @if(layers.newUrl() != null)
      @template.part.pane("l-new", page.text("layers.addresses"), body = @`
        <p>${page.text("layers.addresses.note")}</p>
        <dl class="facts" data-shown-once>
          <dt>${page.text("layers.address.link")}</dt>
          <dd>
            <code dir="ltr">${layers.newUrl() + LayerApi.LINK_FILE}</code>
          </dd>
          <dt>${page.text("layers.address.geojson")}</dt>
          <dd>
            <code dir="ltr">${layers.newUrl() + LayerApi.GEOJSON_FILE}</code>
          </dd>
        </dl>
        <div class="row">
          <a class="btn" href="${layers.newPath() + LayerApi.LINK_FILE}" download="hotline.kml">${page.text("layers.save")}</a>
        </div>
      `)
    @endif
    @template.part.table("l-list", page.text("layers.existing"), page.textColumns("layers.columns"),
      none = layers.problem() == null ? page.text("layers.none") : page.localise(layers.problem()),
      live = "layers",
      rows = @`
      @for(var layer : layers.all())
        <tr>
          <th scope="row">${Format.isolateValue(layer.name())}</th>
          <td>${layer.exact() ? page.text("layers.exact") : page.text("layers.approximate")}</td>
          <td>${page.time(layer.created())} ${Format.userText(layer.createdBy())}</td>
          <td>${layer.lastRead() == null ? page.text("layers.unread") : page.time(layer.lastRead())}</td>
          <td>
            @template.part.form(page.form(LayerRequest.Revoke.class, layer.name()), body = @`
              <button class="btn">${page.text("layers.revoke")}</button>
            `)
          </td>
        </tr>
      @endfor
    `)
  </div>
</main>
