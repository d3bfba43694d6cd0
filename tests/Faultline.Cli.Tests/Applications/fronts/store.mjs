// The data of all three applications. A vote reads and then writes its counter, unless TWIN is "fixed".
import { randomUUID } from 'node:crypto';
import { createClient } from 'redis';

let connecting;
const store = () => connecting ??= createClient({ url: 'redis://redis', RESP: 2 }).on('error', () => {}).connect();

export async function listIdeas() {
  const redis = await store();
  const ideas = (await redis.lRange('ideas', 0, -1)).map(text => JSON.parse(text));
  for (const idea of ideas) idea.votes = Number(await redis.get(`votes:${idea.id}`));
  return ideas;
}

export async function addIdea(title) {
  const idea = { id: randomUUID(), title };
  await (await store()).rPush('ideas', JSON.stringify(idea));
  return { ...idea, votes: 0 };
}

export async function vote(id) {
  const redis = await store();
  if (!(await redis.lRange('ideas', 0, -1)).some(text => JSON.parse(text).id === id)) throw new Error('no such idea');
  if (process.env.TWIN === 'fixed') await redis.incr(`votes:${id}`);
  else await redis.set(`votes:${id}`, Number(await redis.get(`votes:${id}`)) + 1);
  return true;
}
