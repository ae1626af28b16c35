CREATE TABLE notes (note text);
-- The test reads who connected: the application's pod, or a pooler.
CREATE TABLE migrated_from AS SELECT host(inet_client_addr());
