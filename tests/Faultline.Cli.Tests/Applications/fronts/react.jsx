import { createTRPCClient, httpBatchLink } from '@trpc/client';
import React, { useEffect, useState } from 'react';
import { createRoot } from 'react-dom/client';

const api = createTRPCClient({ links: [httpBatchLink({ url: `${location.origin}/rpc` })] });

function Ideas() {
  const [ideas, setIdeas] = useState([]), [title, setTitle] = useState(null);
  const load = () => api.idea.list.query().then(setIdeas);
  useEffect(() => { load(); }, []);
  const save = () => api.idea.add.mutate({ title }).then(load).then(() => setTitle(null));
  return <main>
    <button onClick={() => setTitle('')}>New idea</button>
    {title !== null && <div role="dialog">
      <input aria-label="Title" value={title} onChange={event => setTitle(event.target.value)} />
      <button disabled={!title} onClick={save}>Save</button>
    </div>}
    {ideas.map(idea => <p key={idea.id}>
      {idea.title}: {idea.votes} <button onClick={() => api.idea.vote.mutate({ ideaId: idea.id }).then(load)}>▲</button>
    </p>)}
  </main>;
}

createRoot(document.getElementById('app')).render(<Ideas />);
