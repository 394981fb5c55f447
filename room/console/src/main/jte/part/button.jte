<%-- A button that sends its form with a value for one field. --%>
@import gg.jte.Content
@import hotline.console.page.Form
@param Form form
@param String name
@param Object value
@param Content label
@param String css = "btn big"
<button class="${css}" name="${form.checkedFieldName(name)}" value="${value.toString()}">${label}</button>
