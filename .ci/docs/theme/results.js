// Shows the results on search.html. It is a file, because a home lets no inline script run.

const query = new URLSearchParams(location.search).get("q") ?? "";
const found = search(searchIndex, query);
// The index holds escaped HTML.
const plain = (html) => new DOMParser().parseFromString(html, "text/html").body.textContent;
const add = (parent, tag, html = "") =>
  parent.appendChild(Object.assign(document.createElement(tag), { textContent: plain(html) }));
const results = document.getElementById("results");
for (const { entry, page, at } of found.slice(0, 50)) {
  const title = page.title === entry.title ? entry.title : `${page.title} › ${entry.title}`;
  add(add(results, "dt"), "a", title).href = entry.location;
  add(results, "dd", `${at ? "…" : ""}${entry.text.slice(at, at + 240)}…`);
}
document.querySelector("input").value = query;
document.getElementById("count").textContent = `Matching sections: ${found.length}`;
