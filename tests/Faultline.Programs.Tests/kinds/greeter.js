// A server that takes a minute for each greeting, and three clients.
const http = require('http');
const server = http.createServer((request, response) => setTimeout(() => response.end('hello'), 60000));
const ask = () => new Promise(done => http.get('http://127.0.0.1:7000/', response => {
  response.on('data', text => console.log(String(text), new Date().toISOString(), Math.random())).on('end', done);
}));
server.listen(7000, '127.0.0.1', () => Promise.all([ask(), ask(), ask()]).then(() => process.exit(0)));
