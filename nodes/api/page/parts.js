// What all places of the page use.

export const at = (id) => document.getElementById(id);

/// Answer and ETag of the API. An error has the words of its problem.
export async function call(path, { method = "GET", body, headers } = {}) {
  const response = await fetch(`/api/v1${path}`, {
    method,
    headers: { ...headers, "Hearth-Page-Key": localStorage.getItem("page-key") ?? "" },
    body: body && JSON.stringify(body),
  });
  if (response.status === 401) {
    throw new Error("This browser is not logged in. Run “hearth open” for the login link.");
  }
  const answer = response.status === 204 ? {} : await response.json();
  if (!response.ok) {
    throw Object.assign(new Error(answer.detail || answer.title), { status: response.status });
  }
  return { answer, etag: response.headers.get("etag") };
}

export async function ask(path, options) {
  return (await call(path, options)).answer;
}

export function make(tag, properties = {}, ...children) {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...children);
  return element;
}

// Another account's home says whose it is.
export function name_of(home) {
  const name = home?.name || "A home";
  return home?.owner ? `${name} of ${home.owner.name || "another account"}` : name;
}
