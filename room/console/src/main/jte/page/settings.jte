<%-- The settings of this browser, and the version of the program. --%>
@import hotline.api.BuildInfo
@import hotline.console.page.Form
@import hotline.console.page.Format
@import hotline.console.page.OfficerKeySigning
@import java.util.List
@param hotline.console.page.PageContext page
!{var record = page.line().record();}
<main class="pane" id="main">
  @template.frame.setting(page.text("settings.theme"), body = @`
    <div class="row" role="group" aria-label="${page.text("settings.theme")}">
      @for(String theme : List.of("system", "light", "dark"))
        <button class="btn" type="button" data-theme-choice="${theme}" disabled>${page.word("settings.theme", theme)}</button>
      @endfor
    </div>
    <p class="note">${page.text("settings.theme.about")}</p>
  `)
  @template.frame.setting(page.text("languages.heading"), body = @`
    @template.part.form(Form.forAction(page, "/act/language"), css = "row", body = @`@template.language.buttons()`)
    <p class="note">${page.text("languages.about")}</p>
  `)
  @template.frame.setting(page.text("settings.sound"), body = @`
    <p id="sound-setting" data-live>
      <button class="btn" type="button" data-sound-test data-held="${page.hasPendingHandover()}">
        ${page.text(page.hasPendingHandover() ? "frame.sound.held" : "frame.sound.test")}
      </button>
    </p>
    <p class="note">${page.text("settings.sound.about")}</p>
  `)
  @template.frame.setting(page.text("settings.notifications"), body = @`
    <p>
      <button class="btn" type="button" data-notify>${page.text("frame.notify")}</button>
      <span class="notifications-on">${page.text("settings.notifications.on")}</span>
      <span class="notifications-off">${page.text("settings.notifications.off")}</span>
    </p>
    <p class="note">${page.text("settings.notifications.about")}</p>
  `)
  @if(!page.isObserver() && !page.isTrial())
    @template.frame.setting(page.text("calls.title"), body = @`@template.call.microphoneTest(page)`)
  @endif
  @template.frame.setting(page.text("settings.account"), body = @`
    <div class="row">@template.frame.visitor(page, buttonCss = "btn")</div>
    @if(page.visitor().officer() != null)<p><a href="/account">${page.text("account.title")}</a></p>@endif
    @if(!page.isObserver() && !page.isTrial() && page.visitor().officer() == null)
      <p class="note">${new OfficerKeySigning(page).status().sentence()}</p>
    @elseif(!page.isObserver() && !page.isTrial())
      <p><a href="/watch#own-key">${page.text("signing.heading")}</a></p>
    @endif
  `)
  @template.frame.setting(page.text("settings.keys"), body = @`
    <dl class="facts">
      <dt><kbd>F2</kbd></dt><dd>${page.text("settings.keys.acknowledge")}</dd>
      @if(!page.isTrial())
        <dt><kbd>F8</kbd></dt><dd>${page.text("settings.keys.send", page.text("message.kind.stop"))}</dd>
        <dt><kbd>F9</kbd></dt><dd>${page.text("settings.keys.send", page.text("message.kind.distress"))}</dd>
        <dt><kbd>F7</kbd></dt><dd>${page.text("settings.keys.call")}</dd>
        <dt><kbd>F4</kbd></dt><dd>${page.text("settings.keys.talk")}</dd>
      @endif
    </dl>
  `)
  @template.frame.setting(page.text("settings.line"), body = @`
    <p>${page.line().name()} · ${page.text("frame.date", Format.date(page.now()))}</p>
    <p class="note" id="line-facts" data-live>
      @if(page.line().lastProven() != null)${page.text("todo.calm.tested", page.line().lastProven())}@endif
      @if(record.confirmedAt() != null)${page.text("frame.confirmed", record.confirmedAt())}@endif
      @if(!page.hasUrgentProfile() && !page.isTrial())
        ${page.text("frame.unconfirmed", record.size() - record.confirmedSize(), page.line().outbox().waiting())}
      @endif
    </p>
    <p class="note" id="build">${page.text("frame.build", BuildInfo.CURRENT.version(), BuildInfo.CURRENT.shortCommit())}</p>
  `)
</main>
