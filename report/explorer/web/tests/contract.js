// contract.js — answers against ../../api/openapi.yaml.
//
//   node tests/contract.js ANSWERS.json            what a saved page holds, or a sample
//   node tests/contract.js 'http://127.0.0.1:PORT/?token=...'   a running `csnake explore`, by the address that it printed
import Ajv from 'ajv/dist/2020.js';
import { load } from 'js-yaml';
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

const contract = load(readFileSync(new URL('../../api/openapi.yaml', import.meta.url), 'utf8'));
const ajv = new Ajv({ strict: false, allErrors: true });
ajv.addFormat('date', /^\d{4}-\d\d-\d\d$/);
ajv.addSchema(contract, 'contract');

function schemaOf(path) {
  const template = Object.keys(contract.paths).find((one) => new RegExp(`^${one.replace(/\{\w+\}/g, '[^/]+')}$`).test(path));
  const response = contract.paths[template]?.get?.responses['200'].$ref;
  if (!response) throw new Error(`The contract has no GET ${path}`);
  return `contract${contract.components.responses[response.split('/').at(-1)].content['application/json'].schema.$ref}`;
}

// What breaks the contract, a line each; at most five for each answer.
export function breaches(answers) {
  return Object.entries(answers).flatMap(([path, answer]) => {
    const check = ajv.getSchema(schemaOf(path));
    return check(answer) ? [] : check.errors.slice(0, 5).map((error) => `${path}${error.instancePath}: ${error.message} ${JSON.stringify(error.params)}`);
  });
}

export async function ask(base) {
  const headers = { 'X-CSnake-Token': new URL(base).searchParams.get('token') ?? '' };
  const get = async (path) => [path, await (await fetch(new URL(path, base), { headers })).json()];
  const answers = Object.fromEntries(await Promise.all(['overview', 'findings', 'map', 'runs', 'trials', 'health'].map((name) => get(`/api/${name}`))));
  const { findings } = answers['/api/findings'], { runs } = answers['/api/runs'];
  const more = [...findings.slice(0, 20).map((row) => `/api/findings/${row.id}`), ...runs.slice(0, 20).map((run) => `/api/runs/${run.id}`),
    ...answers['/api/trials'].trials.slice(0, 5).map((trial) => `/api/trials/${trial.id}`),
    ...new Set(findings.flatMap((row) => row.faults.map((fault) => `/api/sites/${fault.site}`)).slice(0, 20))];
  for (const path of more) answers[path] = (await get(path))[1];
  return answers;
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  const from = process.argv[2] ?? '';
  const answers = from.startsWith('http') ? await ask(from) : JSON.parse(readFileSync(from, 'utf8'));
  const found = breaches(answers);
  console.log(found.length > 0 ? found.join('\n') : `${Object.keys(answers).length} answers keep the contract`);
  process.exitCode = found.length > 0 ? 1 : 0;
}
