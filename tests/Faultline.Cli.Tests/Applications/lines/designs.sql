create table likes (id int primary key, total int)
insert into likes values (1, 0)
create table fans (name text)
