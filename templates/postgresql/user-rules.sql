-- Lists the authentication rules that match the user :old, but not :new. Neither needs to exist.
WITH users (name) AS (VALUES (:'old'), (:'new')),
rules (rule, patterns, databases) AS (
  SELECT format('pg_hba.conf has the rule "%s"', concat_ws(' ', type, array_to_string(database, ','),
    array_to_string(user_name, ','), address, netmask, auth_method)), user_name, database FROM pg_hba_file_rules
  UNION ALL
  SELECT format('pg_ident.conf has the rule "%s %s %s"', map_name, sys_name, pg_username), array_agg(pg_username)
    OVER (PARTITION BY map_name, sys_name), '{all}' FROM pg_ident_file_mappings
),
matches AS (
  SELECT rule, databases, name FROM rules, unnest(patterns) pattern, users
  WHERE CASE WHEN pattern LIKE '/%' THEN name ~ substr(pattern, 2) ELSE pattern IN ('all', name, '+' || name, '+' || :'owner') END
)
SELECT coalesce(json_agg(q ORDER BY rule), '[]') FROM (
  SELECT rule, CASE WHEN rule LIKE 'pg_ident%' THEN 'add the same rule for ' || :'new'
    ELSE format('add +%s to the users of that .hba line, and apply. It matches every user of the login', :'owner') END AS fix
  FROM matches GROUP BY rule HAVING every(name = :'old')
  UNION
  -- The database keeps the name of the first user.
  SELECT rule, format('add %s to the databases of that .hba line, and apply', name) FROM matches
  WHERE name = :'old' AND databases && '{sameuser,samerole,samegroup}' AND NOT databases && ARRAY['all', name]
    AND EXISTS (SELECT FROM pg_database WHERE datname = name)
) q;
