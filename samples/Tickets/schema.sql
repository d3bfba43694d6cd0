CREATE TABLE tickets (number serial PRIMARY KEY, printed boolean NOT NULL DEFAULT false);
CREATE TABLE seats (name text NOT NULL);
