create table users (email text primary key, password text, token text)
create table posts (id uuid primary key default gen_random_uuid(), title text)
create table outbox (post uuid)
create table trips (id serial, airport text, status text default 'pending', created timestamptz default now())
create table accounts (id serial primary key, name text, balance int, likes int default 0, version int default 1)
create table request_keys (key text primary key)
create table seats (id serial, name text)
create table banner as select 'Welcome' as text
