// The invitation that `hearth start` brings as #/join/INVITATION. It only fills in a form.

import { replace, route } from "./router";

const [page, text] = route.peek().parts;

export const linkedInvitation = page === "join" ? text : undefined;

// A home that is past its first run has the form there.
if (page === "join") replace("#/settings/account");
