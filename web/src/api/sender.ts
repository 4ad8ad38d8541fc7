/**
 * Whether Hearth itself has answered. A reverse proxy or a captive portal answers too, with any
 * status, and that only ever means "try later".
 */
export const isFromHome = (response: Response): boolean => response.headers.has("Hearth-Answer");

/** The service worker leaves this address of the app to the network, and so to a proxy's login. */
export const uncachedApp = "/?network";
