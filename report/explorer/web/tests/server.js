// server.js — stands in for `csnake explore`: the same contract, answers from memory. For tests of the page alone.
import { createServer } from 'node:http';

export const token = 'token-of-the-tests';

// Resolves to { url, answers, publish, close }. `answers` may be changed while it runs; `publish` sends a Live object to every page.
export async function serve(page, answers) {
  const streams = new Set();
  let live = { running: false, version: '1' };
  const send = (response, status, body) => response.writeHead(status, { 'Content-Type': 'application/json' }).end(JSON.stringify(body));

  async function triage(request, response) {
    if (request.headers['x-csnake-token'] !== token) return send(response, 403, { error: 'This page may only read. Open the address that csnake explore printed.' });
    const chunks = [];
    for await (const chunk of request) chunks.push(chunk);
    const { changes } = JSON.parse(Buffer.concat(chunks).toString());
    const rows = new Map(answers['/api/findings'].findings.map((row) => [row.id, row]));
    const decisions = () => Object.fromEntries(changes.map(({ id }) => [id, rows.get(id).triage ?? { state: 'open', revision: '' }]));
    if (changes.some(({ id, revision }) => (rows.get(id).triage?.revision ?? '') !== revision)) return send(response, 409, { decisions: decisions() });
    for (const { id, revision, ...decision } of changes) {
      rows.get(id).triage = { ...decision, revision: `${revision}+` };
      if (answers[`/api/findings/${id}`]) answers[`/api/findings/${id}`].triage = rows.get(id).triage;
    }
    return send(response, 200, { decisions: decisions() });
  }

  const server = createServer((request, response) => {
    const path = new URL(request.url, 'http://localhost').pathname;
    if (path === '/') return response.writeHead(200, { 'Content-Type': 'text/html; charset=utf-8' }).end(page);
    if (path === '/api/live') {
      response.writeHead(200, { 'Content-Type': 'text/event-stream' }).write(`data: ${JSON.stringify(live)}\n\n`);
      streams.add(response);
      return request.on('close', () => streams.delete(response));
    }
    if (path === '/api/triage' && request.method === 'POST') return void triage(request, response);
    return path in answers ? send(response, 200, answers[path]) : send(response, 404, { error: `There is nothing at ${path}.` });
  });
  await new Promise((done) => { server.listen(0, '127.0.0.1', done); });
  return {
    url: `http://127.0.0.1:${server.address().port}/?token=${token}`,
    answers,
    streams,
    publish(next) { live = next; for (const stream of streams) stream.write(`data: ${JSON.stringify(next)}\n\n`); },
    close() { server.closeAllConnections(); server.close(); },
  };
}
