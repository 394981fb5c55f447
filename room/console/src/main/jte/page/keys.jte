<%-- The keys of each party: what for, from which entry on, and until which. --%>
@import hotline.console.page.Format
@import hotline.api.query.KeyApi
@param hotline.console.page.PageContext page
<main class="page side" id="main">
  <div class="stack gap1" id="keys" data-live>
    @for(var party : page.line().parties())
      !{var keys = page.api().partyKeys().keys().stream().filter(key -> key.party().equals(party.party())).toList();}
      @template.part.table("k-" + party.party(), page.text("keys.heading", Format.party(party.party())),
        aside = page.text("keys.counting", keys.stream().filter(KeyApi.Key::counts).count(), keys.size()),
        columns = page.textColumns("keys.columns"),
        none = page.text("keys.none"),
        rows = @`@for(var key : keys)@template.record.key(page, key)@endfor`)
    @endfor
  </div>
  @template.part.pane("k-about", page.text("keys.about"), aside = page.text("keys.about.aside"), body = @`
    <p>${page.text("keys.about.revoked")}</p>
    <p>${page.text("keys.about.change")}</p>
    <p><code>hotline key list</code></p>
  `)
</main>
