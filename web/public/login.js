// Keeps the page key where only this origin can read it, and goes on to the library. `replace`
// takes the link, which contains the token, out of the tab's history.

localStorage.setItem("page-key", document.querySelector('meta[name="page-key"]').content);
location.replace(`/${location.hash}`);
