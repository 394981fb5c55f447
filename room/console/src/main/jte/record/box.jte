<%-- A box of the paper form: filled in, or with a pattern to write into. --%>
@import gg.jte.Content
@import hotline.console.page.Format
@import hotline.console.page.Texts
@import java.util.Optional
@param Content name
@param Optional<?> value = java.util.Optional.empty()
@param String blank = ""
@param String css = null
<div class="${css}"><b>${name}</b><br>${value.isPresent() ? Texts.localise(value.get()) : Format.isolateWrappableValue(blank)}</div>
