import type { Problem } from "./types";

/**
 * Whether Hearth itself has answered. A reverse proxy or a captive portal answers too, with any
 * status, and that only ever means "try later". The problems of releases up to 0.5 lack the header.
 */
export async function isFromHome(response: Response): Promise<boolean> {
  const { headers } = response;
  if (headers.has("Hearth-Answer")) return true;
  if (headers.get("Content-Type") !== "application/problem+json") return false;
  const problem = (await response
    .clone()
    .json()
    .catch(() => null)) as Partial<Problem> | null;
  return `${problem?.type}`.startsWith("urn:hearth:problem:");
}
