// Prints the answer to one GET over HTTP/2. curl sends no URL of more than 64 KiB there.

import { readFileSync } from "node:fs";
import { connect } from "node:http2";

const [origin, address, ca, path] = process.argv.slice(2);
const session = connect(`https://${address}`, {
  ca: readFileSync(ca),
  servername: new URL(origin).hostname,
  maxSendHeaderBlockLength: 1 << 20,
});
const request = session.request({ ":authority": new URL(origin).host, ":path": path });
request.on("end", () => session.close()).pipe(process.stdout);
