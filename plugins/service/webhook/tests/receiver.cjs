// SPDX-License-Identifier: Apache-2.0
//
// receiver.cjs PORT_FILE SECRET OTHER_SECRET: an HTTPS receiver that verifies each request with the
// reference library, and prints it as one line of JSON. The file status.NAME, if there is one, has
// the HTTP status for the path /NAME, or "hang". The path /rotated knows only the other secret.
"use strict";
const fs = require("node:fs");
const https = require("node:https");
const { Webhook } = require("standardwebhooks");

const [portFile, secret, otherSecret] = process.argv.slice(2);

/** @param {string} name @param {Buffer} body @param {object} headers @returns {string} */
function chooseStatus(name, body, headers) {
  try {
    new Webhook(name === "rotated" ? otherSecret : secret).verify(body, headers);
  } catch {
    return "401";
  }
  const file = `status.${name}`;
  return (fs.existsSync(file) && fs.readFileSync(file, "utf8").trim()) || "204";
}

const tls = { key: fs.readFileSync("receiver.key"), cert: fs.readFileSync("receiver.crt") };
const server = https.createServer(tls, async (request, response) => {
  const chunks = [];
  for await (const chunk of request) {
    chunks.push(chunk);
  }
  const name = request.url.slice(1);
  const body = Buffer.concat(chunks);
  const status = chooseStatus(name, body, request.headers);
  const id = request.headers["webhook-id"];
  fs.writeSync(1, JSON.stringify({ name, status, id, at: Date.now(), ...JSON.parse(body) }) + "\n");
  if (status !== "hang") {
    const headers = { 429: { "Retry-After": "1" }, 302: { Location: "/redirected" } }[status];
    response.writeHead(Number(status), headers).end();
  }
});
server.listen(0, "127.0.0.1", () => fs.writeFileSync(portFile, String(server.address().port)));
