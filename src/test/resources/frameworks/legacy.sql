-- A database of another server: several owners, among them its superuser, and extensions in two schemas.
CREATE ROLE shop_app LOGIN;
CREATE ROLE "Audit's team";
CREATE ROLE analyst LOGIN;
CREATE DATABASE legacy OWNER shop_app;
\connect legacy
CREATE EXTENSION vector;
CREATE SCHEMA extensions;
GRANT USAGE ON SCHEMA extensions TO PUBLIC;
CREATE EXTENSION pg_trgm SCHEMA extensions;
CREATE TABLE countries (id serial PRIMARY KEY, name text);
INSERT INTO countries (name) VALUES ('Peru');
CREATE SCHEMA audit AUTHORIZATION "Audit's team";
CREATE FUNCTION audit.on_ddl() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN END';
ALTER FUNCTION audit.on_ddl OWNER TO "Audit's team";
CREATE EVENT TRIGGER on_ddl ON ddl_command_end EXECUTE FUNCTION audit.on_ddl();

SET ROLE "Audit's team";
CREATE TABLE audit.log AS SELECT 'created' AS entry;

SET ROLE shop_app;
CREATE SCHEMA sales;
CREATE TYPE sales.state AS ENUM ('new', 'paid');
CREATE TABLE sales.items (id int GENERATED ALWAYS AS IDENTITY, name text, state sales.state, embedding vector(2));
CREATE INDEX ON sales.items USING gin (name extensions.gin_trgm_ops);
INSERT INTO sales.items (name, state, embedding) SELECT 'item ' || n, 'new', ARRAY[n, n] FROM generate_series(1, 1000) n;
CREATE MATERIALIZED VIEW sales.totals AS SELECT count(*) FROM sales.items;
CREATE FUNCTION sales.definer() RETURNS name LANGUAGE sql SECURITY DEFINER AS 'SELECT current_user';
ALTER TABLE sales.items ENABLE ROW LEVEL SECURITY;
CREATE POLICY paid ON sales.items TO analyst USING (state = 'paid');
GRANT SELECT ON sales.items TO analyst;
SELECT lo_from_bytea(4711, 'invoice');
