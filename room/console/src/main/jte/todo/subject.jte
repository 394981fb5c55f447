<%-- The name of a feed, a setting or a task. It is an identifier, and is not translated. --%>
@param String name
<code dir="ltr">${name}</code>
