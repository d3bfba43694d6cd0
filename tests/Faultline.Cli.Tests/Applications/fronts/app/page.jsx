import { revalidatePath } from 'next/cache';
import { addIdea, listIdeas, vote } from '../store.mjs';
import Ideas from './ideas.jsx';

export const dynamic = 'force-dynamic';

async function add(title) {
  'use server';
  await addIdea(title);
  revalidatePath('/');
}

async function support(id) {
  'use server';
  await vote(id);
  revalidatePath('/');
}

export default async function Page() {
  return <Ideas ideas={await listIdeas()} add={add} support={support} />;
}
