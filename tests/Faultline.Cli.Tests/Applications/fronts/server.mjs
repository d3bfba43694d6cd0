// node server.mjs react|vue: serves a bundle, with tRPC for React and with GraphQL for Vue.
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { initTRPC } from '@trpc/server';
import { createHTTPHandler } from '@trpc/server/adapters/standalone';
import { buildSchema, execute, NoSchemaIntrospectionCustomRule, parse, specifiedRules, validate } from 'graphql';
import { addIdea, listIdeas, vote } from './store.mjs';

const { router, procedure } = initTRPC.create();
const taking = key => procedure.input(input => {
  if (typeof input?.[key] !== 'string') throw new Error('bad input');
  return input[key];
});
const trpc = createHTTPHandler({
  basePath: '/rpc/',
  router: router({
    idea: router({
      list: procedure.query(listIdeas),
      add: taking('title').mutation(({ input }) => addIdea(input)),
      vote: taking('ideaId').mutation(({ input }) => vote(input)),
    }),
  }),
});

const schema = buildSchema(`
  type Idea { id: ID!  title: String!  votes: Int! }
  type Query { ideas: [Idea!]! }
  type Mutation { addIdea(title: String!): Idea!  vote(ideaId: ID!): Boolean! }`);
const rootValue = { ideas: listIdeas, addIdea: ({ title }) => addIdea(title), vote: ({ ideaId }) => vote(ideaId) };

async function graphql(request) {
  const { query, variables } = await json(request), document = parse(query);
  const errors = validate(schema, document, [...specifiedRules, NoSchemaIntrospectionCustomRule]);
  return errors.length ? { errors } : execute({ schema, document, rootValue, variableValues: variables });
}

const page = '<!doctype html><meta charset="utf-8"><div id="app"></div><script src="/app.js"></script>';

createServer(async (request, response) => {
  const send = (type, body) => response.writeHead(200, { 'Content-Type': type }).end(body);
  const front = process.argv[2];
  if (request.url === '/') return send('text/html', page);
  if (request.url === '/app.js') return send('text/javascript', readFileSync(`built/${front}.js`));
  if (front === 'react' && request.url.startsWith('/rpc/')) return trpc(request, response);
  if (front === 'react' || request.url !== '/data' || request.method !== 'POST') return response.writeHead(404).end();
  return send('application/json', JSON.stringify(await graphql(request).catch(error => ({ errors: [`${error}`] }))));
}).listen(3000);
