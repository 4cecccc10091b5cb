let field = document.getElementById("body");
document.addEventListener("focusin", (event) => {
  if (event.target.matches("#subject, #body")) field = event.target;
});
document.addEventListener("click", (event) => {
  if (event.target.name !== "insert") return;
  event.preventDefault();
  field.setRangeText(event.target.value, field.selectionStart, field.selectionEnd, "end");
  field.focus();
});
