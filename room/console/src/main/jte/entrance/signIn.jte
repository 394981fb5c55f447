@import hotline.console.page.Format
@import hotline.console.page.Texts
@import hotline.api.page.SignInOptions
@import hotline.api.view.LineMode
@import hotline.api.view.Views
@import java.util.Locale
@param Views.Line line
@param CharSequence why
@param SignInOptions options = null
<main class="signed-out stack" id="main" data-mode="${line.mode().name().toLowerCase(Locale.ROOT)}">
  <p>
    <strong>Hotline</strong> · <b>${Format.party(line.party())}</b>
    @if(line.mode() != LineMode.LIVE)<span class="mode">${line.mode()}</span>@endif
  </p>
  <h1>${Texts.text("entrance.sign-in")}</h1>
  <p role="status">${Texts.localise(why)}</p>
  @if(options == null)
    @template.entrance.passwordForm("btn go big")
  @else
    <a class="btn big ${options.preferLocal() ? "" : "go"}" id="single-sign-on" href="${SignInOptions.START_PATH}">${Texts.text("entrance.sso")}</a>
    @if(options.offerProviderSignOut())
      <p><a href="${SignInOptions.PROVIDER_SIGN_OUT_PATH}">${Texts.text("entrance.sso.sign-out")}</a></p>
    @endif
    <details id="local-account" open="${options.preferLocal()}">
      <summary>${Texts.text("entrance.local")}</summary>
      <p class="note">${Texts.text("entrance.local.about")}</p>
      @template.entrance.passwordForm(options.preferLocal() ? "btn go big" : "btn big")
    </details>
  @endif
  <p>${Texts.text("entrance.no-alarms")}</p>
  @if(options == null)
    <p class="note">${Texts.text("entrance.forgotten", @`<code>hotline officer password</code>`)}</p>
  @endif
  @template.language.outside()
</main>
