<%-- Signed statements carried by hand. --%>
@import hotline.console.page.Form
@import hotline.console.page.Format
@import hotline.console.record.OfflineTransferPage
@param hotline.console.page.PageContext page
!{var waiting = page.api().offlineTransfer().pendingTransferSize();}
<main class="page side" id="main">
  <div class="stack gap1">
    @template.part.pane("st", page.text("stick.take"), body = @`
      @if(waiting.statements() == 0)
        <p>${page.text("stick.nothing")}</p>
      @else
        <p>${page.text("stick.waiting", waiting.statements())}</p>
        <div class="row">
          @for(int part = 1; part <= Math.min(waiting.files(), OfflineTransferPage.TRANSFER_FILES_MAX); part++)
            !{var name = page.line().party() + "-" + part + ".stick";}
            <a class="btn big" href="/stick/${name}" download="${name}">${page.text("stick.save", name)}</a>
          @endfor
        </div>
        @if(waiting.files() > OfflineTransferPage.TRANSFER_FILES_MAX)
          <p>${page.text("stick.more", @`<code>hotline stick export FILE</code>`)}</p>
        @endif
      @endif
    `)
    @template.part.table("sl", page.text("stick.came"), page.textColumns("stick.columns"), rows = @`
      @for(var came : page.api().offlineTransfer().statementsFromOfflineTransfer(40))
        <tr>
          <th scope="row">${page.time(came.came())}</th>
          <td>${page.partyBadge(came.party(), true)}</td>
          <td class="full"><b>${came.kind()}</b> @if(came.text() != null)${Format.userText(came.text())}@endif</td>
          <td>${page.time(came.signed())}</td>
          <td>${came.index() == null ? page.text("record.not-yet") : page.text("keys.entry", came.index())}</td>
        </tr>
      @endfor
    `, none = page.text("stick.none"))
  </div>
  @if(!page.isReadOnly())
    @template.part.pane("sb", page.text("stick.bring"), body = @`
      @template.part.form(Form.forAction(page, "/act/stick"), upload = true, body = @`
        <label class="stack tight">${page.text("stick.file")}<input type="file" name="file" required></label>
        <button class="btn go big">${page.text("stick.read")}</button>
      `)
      <p>${page.text("stick.then")}</p>
      <p class="note">${page.text("stick.checked")}</p>
      <p class="note">${page.text("stick.urgent")}</p>
    `)
  @endif
</main>
