-- The table of grain states, and the queries that the ADO.NET provider of Orleans looks up. A change that finds another version than it
-- expects answers with the expected one, which the provider reports as a conflict.
-- The provider splits the id of a grain into two numbers and a text.
CREATE TABLE IF NOT EXISTS faultline_state (
    kind text, id text, version integer NOT NULL, payload bytea NOT NULL, PRIMARY KEY (kind, id));

CREATE TABLE IF NOT EXISTS OrleansQuery (QueryKey text PRIMARY KEY, QueryText text NOT NULL);

WITH removal (query) AS (VALUES ('
    WITH removed AS (
        DELETE FROM faultline_state
        WHERE kind = @GrainTypeString AND id = concat_ws(''/'', @GrainIdN0, @GrainIdN1, @GrainIdExtensionString)
        AND version = @GrainStateVersion RETURNING version)
    SELECT COALESCE((SELECT version + 1 FROM removed), @GrainStateVersion) AS NewGrainStateVersion'))
INSERT INTO OrleansQuery VALUES
('ReadFromStorageKey', '
    SELECT payload AS PayloadBinary, version AS Version FROM faultline_state
    WHERE kind = @GrainTypeString AND id = concat_ws(''/'', @GrainIdN0, @GrainIdN1, @GrainIdExtensionString)'),
('WriteToStorageKey', '
    WITH written AS (
        INSERT INTO faultline_state AS old
        VALUES (@GrainTypeString, concat_ws(''/'', @GrainIdN0, @GrainIdN1, @GrainIdExtensionString), 1, @PayloadBinary)
        ON CONFLICT (kind, id) DO UPDATE SET version = old.version + 1, payload = excluded.payload
        WHERE old.version = @GrainStateVersion RETURNING version)
    SELECT COALESCE((SELECT version FROM written), @GrainStateVersion) AS NewGrainStateVersion'),
('ClearStorageKey', (SELECT query FROM removal)),
('DeleteStorageKey', (SELECT query FROM removal))
ON CONFLICT DO NOTHING;
