@import hotline.console.page.Form
@param Form form
@param String name
@param Object value
<input type="hidden" name="${form.checkedFieldName(name)}" value="${value.toString()}">
