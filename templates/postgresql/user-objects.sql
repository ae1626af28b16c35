-- Lists what the role :old has in this database and :new lacks, each with the statement that adds it. Both are members of :owner.
-- Objects that belong to no database count as those of postgres.
SELECT quote_ident(:'old')::regrole::oid AS old_id, quote_ident(:'new')::regrole::oid AS new_id,
  quote_ident(:'owner')::regrole::oid AS owner_id \gset
WITH dependencies AS (
  SELECT classid, objid, objsubid, deptype FROM pg_shdepend, pg_database d
  WHERE refclassid = 'pg_authid'::regclass AND refobjid = :old_id AND datname = current_database()
    AND (dbid = d.oid OR dbid = 0 AND datname = 'postgres')
),
acls (classid, objid, objsubid, kind, acl) AS (
  SELECT tableoid, oid, 0, CASE relkind WHEN 'S' THEN 'SEQUENCE' ELSE 'TABLE' END, relacl FROM pg_class
  UNION ALL SELECT 'pg_class'::regclass, attrelid, attnum, 'TABLE', attacl FROM pg_attribute
  UNION ALL SELECT tableoid, oid, 0, 'SCHEMA', nspacl FROM pg_namespace
  UNION ALL SELECT tableoid, oid, 0, 'ROUTINE', proacl FROM pg_proc
  UNION ALL SELECT tableoid, oid, 0, 'TYPE', typacl FROM pg_type
  UNION ALL SELECT tableoid, oid, 0, 'LANGUAGE', lanacl FROM pg_language
  UNION ALL SELECT 'pg_largeobject'::regclass, oid, 0, 'LARGE OBJECT', lomacl FROM pg_largeobject_metadata
  UNION ALL SELECT tableoid, oid, 0, 'FOREIGN DATA WRAPPER', fdwacl FROM pg_foreign_data_wrapper
  UNION ALL SELECT tableoid, oid, 0, 'FOREIGN SERVER', srvacl FROM pg_foreign_server
  UNION ALL SELECT tableoid, oid, 0, 'DATABASE', datacl FROM pg_database
  UNION ALL SELECT tableoid, oid, 0, 'TABLESPACE', spcacl FROM pg_tablespace
  UNION ALL SELECT tableoid, oid, 0, 'PARAMETER', paracl FROM pg_parameter_acl
),
privileges AS (
  SELECT format('%s ON %s %s', string_agg(DISTINCT concat(privilege_type, ' (' || quote_ident(attname) || ')'), ', '),
    kind, (pg_identify_object(classid, objid, 0)).identity) AS privilege, is_grantable
  FROM dependencies JOIN acls USING (classid, objid, objsubid)
    LEFT JOIN pg_attribute ON attrelid = objid AND attnum = objsubid, aclexplode(acl) a
  WHERE deptype = 'a' AND grantee = :old_id AND NOT EXISTS (SELECT FROM aclexplode(acl) b
    WHERE b.grantee IN (:new_id, :owner_id) AND b.privilege_type = a.privilege_type AND b.is_grantable >= a.is_grantable)
  GROUP BY classid, objid, kind, is_grantable
),
kinds (code, kind) AS (
  VALUES ('r', 'TABLES'), ('S', 'SEQUENCES'), ('f', 'FUNCTIONS'), ('T', 'TYPES'), ('n', 'SCHEMAS'), ('L', 'LARGE OBJECTS')
),
-- The differences from the built-in defaults. An entry for a schema can only add to them.
defaults AS (
  SELECT defaclrole AS creator, defaclnamespace AS namespace, kind, c.*
  FROM pg_default_acl JOIN kinds ON code = defaclobjtype::text,
    LATERAL (SELECT CASE defaclnamespace WHEN 0 THEN acldefault(replace(code, 'S', 's')::"char", defaclrole) END) b (built_in),
    LATERAL (SELECT 'GRANT %s ON %s TO %s' AS change, * FROM (SELECT * FROM aclexplode(defaclacl) EXCEPT SELECT * FROM aclexplode(built_in)) g
      UNION ALL
      SELECT 'REVOKE %s ON %s FROM %s', * FROM (SELECT * FROM aclexplode(built_in) EXCEPT SELECT * FROM aclexplode(defaclacl)) r) c
),
missing_defaults AS (
  SELECT CASE creator WHEN :old_id THEN :new_id ELSE creator END AS creator, namespace, kind, change, privilege_type, is_grantable,
    CASE grantee WHEN :old_id THEN :new_id ELSE grantee END AS grantee
  FROM defaults WHERE :old_id IN (creator, grantee)
  EXCEPT
  SELECT creator, namespace, kind, change, privilege_type, is_grantable,
    unnest(ARRAY[grantee, CASE grantee WHEN :owner_id THEN :new_id::oid END]) FROM defaults
)
SELECT coalesce(json_agg(q ORDER BY what, statement), '[]') FROM (
  SELECT privilege AS what, format('GRANT %s TO %I%s', privilege, :'new', CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END) AS statement
  FROM privileges
  UNION ALL
  SELECT 'default privileges on ' || lower(kind), concat('ALTER DEFAULT PRIVILEGES FOR ROLE ', creator::regrole,
    ' IN SCHEMA ' || nullif(namespace, 0)::regnamespace, ' ',
    format(change, string_agg(privilege_type, ', ' ORDER BY privilege_type), kind, coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC')),
    CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END)
  FROM missing_defaults GROUP BY creator, namespace, kind, change, grantee, is_grantable
  UNION ALL
  SELECT format('the policy %I on %s', polname, polrelid::regclass),
    format('ALTER POLICY %I ON %s TO %s, %I', polname, polrelid::regclass, array_to_string(polroles::regrole[], ', '), :'new')
  FROM pg_policy WHERE :old_id = ANY (polroles) AND NOT polroles && ARRAY[:new_id, :owner_id]::oid[]
  UNION ALL
  -- Its options have a password, so the server copies them.
  SELECT format('a user mapping for %I', srvname), format(
    'CREATE USER MAPPING FOR %I SERVER %I; SET search_path = pg_catalog;'
    ' UPDATE pg_user_mapping SET umoptions = (SELECT umoptions FROM pg_user_mapping WHERE oid = %s) WHERE umuser = %s AND umserver = %s',
    :'new', srvname, umid, :new_id, srvid)
  FROM pg_user_mappings WHERE umuser = :old_id AND srvid NOT IN (SELECT umserver FROM pg_user_mapping WHERE umuser = :new_id)
  UNION ALL
  SELECT concat('the ownership of the ', min(type || ' ' || identity), ' and ' || nullif(count(*) - 1, 0) || ' more'),
    format('REASSIGN OWNED BY %I TO %I', :'old', :'owner')
  FROM dependencies, pg_identify_object(classid, objid, 0)
  WHERE deptype = 'o' AND classid NOT IN ('pg_default_acl'::regclass, 'pg_user_mapping'::regclass) AND coalesce(schema, '') !~ '^pg_temp'
  HAVING count(*) > 0
) q;
