-- Lists the attributes, memberships, settings and labels that the role :old has and :new lacks, each with the statement that adds it.
-- Both are members of :owner. VALID UNTIL is left out, because it belongs to the old password.
SELECT quote_ident(:'old')::regrole::oid AS old_id, quote_ident(:'new')::regrole::oid AS new_id,
  quote_ident(:'owner')::regrole::oid AS owner_id \gset
WITH attributes AS (
  SELECT oid, CASE WHEN is_set THEN '' ELSE 'NO' END || keyword AS attribute
  FROM pg_roles, LATERAL (VALUES ('SUPERUSER', rolsuper), ('INHERIT', rolinherit), ('CREATEROLE', rolcreaterole),
    ('CREATEDB', rolcreatedb), ('REPLICATION', rolreplication), ('BYPASSRLS', rolbypassrls),
    ('CONNECTION LIMIT ' || rolconnlimit, true)) v (keyword, is_set)
),
-- PostgreSQL 15 has only the first option.
memberships AS (
  SELECT member, roleid, bool_or(admin_option) AS admin, bool_or((to_json(m)->>'inherit_option')::bool) AS inherits,
    bool_or((to_json(m)->>'set_option')::bool) AS sets
  FROM pg_auth_members m GROUP BY member, roleid
),
settings AS (
  SELECT setrole, setdatabase, split_part(setting, '=', 1) AS name, substr(setting, strpos(setting, '=') + 1) AS value
  FROM pg_db_role_setting, unnest(setconfig) setting
)
SELECT coalesce(json_agg(q ORDER BY what), '[]') FROM (
  SELECT 'the attribute ' || attribute AS what, format('ALTER ROLE %I %s', :'new', attribute) AS statement
  FROM (SELECT attribute FROM attributes WHERE oid = :old_id EXCEPT SELECT attribute FROM attributes WHERE oid = :new_id) a
  UNION ALL
  SELECT 'the role ' || roleid::regrole, format('GRANT %s TO %I', roleid::regrole, :'new') || CASE
    WHEN sets IS NOT NULL THEN upper(' WITH ADMIN ' || admin || ', INHERIT ' || inherits || ', SET ' || sets)
    WHEN admin THEN ' WITH ADMIN OPTION' ELSE '' END
  FROM (SELECT roleid, admin, inherits, sets FROM memberships WHERE member = :old_id
    EXCEPT SELECT roleid, admin, inherits, sets FROM memberships WHERE member IN (:new_id, :owner_id)) m
  UNION ALL
  SELECT concat('the setting ', name, ' in the database ' || datname), CASE
    -- A custom setting may be a secret, and a literal would turn a list into one item. So the server copies these.
    WHEN name ~ '\.|^(search_path|temp_tablespaces)$|_libraries$' THEN format(
      'SELECT count(set_config(%L, substr(s, %s), true)) FROM pg_db_role_setting, unnest(setconfig) s'
      ' WHERE setrole = %s AND setdatabase = %s AND split_part(s, ''='', 1) = %L; %s FROM CURRENT',
      name, length(name) + 2, :old_id, setdatabase, name, command)
    ELSE format('%s = %L', command, value) END
  FROM (SELECT setdatabase, name, value FROM settings WHERE setrole = :old_id
    EXCEPT SELECT setdatabase, name, value FROM settings WHERE setrole = :new_id) s
  LEFT JOIN pg_database d ON d.oid = setdatabase,
    format('ALTER ROLE %I%s SET %I', :'new', ' IN DATABASE ' || quote_ident(datname), name) command
  UNION ALL
  SELECT 'a security label for ' || provider, format('SECURITY LABEL FOR %I ON ROLE %I IS %L', provider, :'new', label)
  FROM (SELECT provider, label FROM pg_shseclabel WHERE classoid = 'pg_authid'::regclass AND objoid = :old_id
    EXCEPT SELECT provider, label FROM pg_shseclabel WHERE classoid = 'pg_authid'::regclass AND objoid = :new_id) l
) q;
