<%-- keys.js makes the key, and shows the hidden sentences when they apply. --%>
@import hotline.console.page.Form
@import hotline.console.page.Format
@import hotline.console.page.OfficerKeySigning
@param hotline.console.page.PageContext page
!{var signing = new OfficerKeySigning(page);}
!{var form = Form.forAction(page, "/act/key").withFields("key");}
@template.part.pane("own-key", page.text("signing.heading"), body = @`
  <p id="own-key-words" data-live>${signing.status().sentence()}</p>
  @if(!signing.publicKeyBase64().isEmpty())
    <p>${page.text("signing.compare")} <code>${Format.isolateWrappableValue(signing.publicKeyHex())}</code></p>
  @endif
  @if(signing.isEnrolled())<p id="key-gone" hidden>${page.text("signing.gone")}</p>@endif
  <p id="key-unkept" hidden>${page.text("signing.unkept")}</p>
  <p class="note">${page.text("signing.note")}</p>
  <noscript><p>${page.text("signing.no-scripts")}</p></noscript>
  @template.part.form(form, body = @`
    @template.part.hidden(form, "key", "")
    <button class="btn" disabled data-make-key>
      ${signing.publicKeyBase64().isEmpty() ? page.text("signing.make") : page.text("signing.make-another")}
    </button>
  `)
`)
