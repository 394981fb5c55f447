// The evidence form. A file that is dropped anywhere on the page is put into the form, and its name
// is proposed as the description. Nothing is signed until the user submits the form.
(() => {
  "use strict";
  const form = document.getElementById("evidence");
  if (form?.tagName !== "FORM") return;
  const { file: input, title, sort } = form.elements;
  const zone = input.closest(".drop-zone");
  const error = document.getElementById("evidence-error");
  let proposedTitle = "";

  function describeChosenFile() {
    const [file] = input.files;
    error.textContent = "";
    if (!file) return;
    if (file.size > Number(input.dataset.bytesMax)) {
      input.value = "";
      error.textContent = hotlineText("script.evidence.large");
      return;
    }
    if (title.value === proposedTitle) title.value = proposedTitle = file.name.slice(0, title.maxLength);
    if (/^(audio|video)\//.test(file.type)) sort.value = "RECORDING";
  }

  const carriesFiles = (event) => event.dataTransfer?.types.includes("Files");
  const isOtherFileField = ({ target }) => target !== input && target.type === "file";

  input.addEventListener("change", describeChosenFile);
  hotline.on("dragover", (event) => {
    if (!carriesFiles(event) || isOtherFileField(event)) return;
    event.preventDefault(); // Otherwise the browser would leave the console to display the file.
    zone.classList.add("over");
  });
  hotline.on("dragleave", () => zone.classList.remove("over"));
  hotline.on("drop", (event) => {
    zone.classList.remove("over");
    if (!carriesFiles(event) || isOtherFileField(event)) return;
    event.preventDefault();
    form.closest("details")?.setAttribute("open", "");
    form.scrollIntoView({ block: "nearest" });
    if (event.dataTransfer.files.length !== 1) {
      error.textContent = hotlineText("script.evidence.one");
      return;
    }
    input.files = event.dataTransfer.files;
    input.dispatchEvent(new Event("change", { bubbles: true }));
    title.focus();
  });
})();
