import urql, { fetchExchange, gql, useMutation, useQuery } from '@urql/vue';
import { createApp, h, ref } from 'vue';

createApp({
  setup() {
    const title = ref(''), ideas = useQuery({ query: gql`query Ideas { ideas { id title votes } }` });
    const adding = useMutation(gql`mutation Add($title: String!) { addIdea(title: $title) { id } }`);
    const voting = useMutation(gql`mutation Vote($ideaId: ID!) { vote(ideaId: $ideaId) }`);
    const change = (mutation, variables) => mutation.executeMutation(variables).then(() => ideas.executeQuery());
    const onKeyup = event => event.key === 'Enter' && change(adding, { title: title.value });
    return () => h('main', [
      h('input', { placeholder: 'An idea', onInput: event => { title.value = event.target.value; }, onKeyup }),
      ...(ideas.data.value?.ideas ?? []).map(idea => h('p', [
        `${idea.title}: ${idea.votes} `,
        h('span', { style: 'cursor: pointer', onClick: () => change(voting, { ideaId: idea.id }) }, '▲'),
      ])),
    ]);
  },
}).use(urql, { url: '/data', exchanges: [fetchExchange], preferGetMethod: false }).mount('#app');
