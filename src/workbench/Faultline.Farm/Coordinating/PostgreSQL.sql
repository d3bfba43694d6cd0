-- The table of grain states, and the queries that the ADO.NET provider of Orleans looks up. A change that finds another
-- version than it expects answers with the expected one, which the provider reports as a conflict. A grain without a
-- row expects no version, or 0 after it has deleted the row.
-- The provider splits the id of a grain into two numbers and a text.
CREATE TABLE IF NOT EXISTS faultline_state (
    kind text, id text, version integer NOT NULL, payload bytea NOT NULL, PRIMARY KEY (kind, id));

CREATE TABLE IF NOT EXISTS OrleansQuery (QueryKey text PRIMARY KEY, QueryText text NOT NULL);

WITH removal (query) AS (VALUES ('
    WITH removed AS (
        DELETE FROM faultline_state
        WHERE kind = @GrainTypeString AND id = concat_ws(''/'', @GrainIdN0, @GrainIdN1, @GrainIdExtensionString)
        AND version = @GrainStateVersion RETURNING version)
    SELECT COALESCE((SELECT 0 FROM removed), @GrainStateVersion) AS NewGrainStateVersion'))
INSERT INTO OrleansQuery VALUES
('ReadFromStorageKey', '
    SELECT payload AS PayloadBinary, version AS Version FROM faultline_state
    WHERE kind = @GrainTypeString AND id = concat_ws(''/'', @GrainIdN0, @GrainIdN1, @GrainIdExtensionString)'),
('WriteToStorageKey', '
    WITH created AS (
        INSERT INTO faultline_state
        SELECT @GrainTypeString, concat_ws(''/'', @GrainIdN0, @GrainIdN1, @GrainIdExtensionString), 1, @PayloadBinary
        WHERE COALESCE(@GrainStateVersion, 0) = 0 ON CONFLICT DO NOTHING RETURNING version),
    changed AS (
        UPDATE faultline_state SET version = version + 1, payload = @PayloadBinary
        WHERE kind = @GrainTypeString AND id = concat_ws(''/'', @GrainIdN0, @GrainIdN1, @GrainIdExtensionString)
        AND version = @GrainStateVersion RETURNING version)
    SELECT COALESCE((TABLE created), (TABLE changed), @GrainStateVersion) AS NewGrainStateVersion'),
('ClearStorageKey', (SELECT query FROM removal)),
('DeleteStorageKey', (SELECT query FROM removal))
ON CONFLICT (QueryKey) DO UPDATE SET QueryText = excluded.QueryText;
