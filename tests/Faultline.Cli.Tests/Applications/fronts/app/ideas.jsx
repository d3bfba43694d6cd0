'use client';
import { useState } from 'react';

export default function Ideas({ ideas, add, support }) {
  const [title, setTitle] = useState('');
  return <main>
    <input aria-label="Title" value={title} onChange={event => setTitle(event.target.value)} />
    <button onClick={() => add(title).then(() => setTitle(''))}>Add</button>
    {ideas.map(idea => <p key={idea.id}>
      {`${idea.title} has ${idea.votes} votes`} <button onClick={() => support(idea.id)}>▲</button>
    </p>)}
  </main>;
}
