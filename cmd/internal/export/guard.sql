-- Guards the schema that search_path names first, so that an office changes no rows of another.
-- Run it as the role that owns the tables. It may run again, and it changes no row.
-- Then admit each office: SELECT motcua_admit('dien_an', 'H32.22693');
BEGIN;

DO $$
DECLARE
	holder name := (SELECT tableowner FROM pg_tables WHERE schemaname = current_schema() AND tablename = 'tu_dien');
BEGIN
	IF holder <> current_user THEN
		RAISE EXCEPTION 'the tables belong to the role %; run this after SET ROLE %', holder, quote_ident(holder);
	END IF;
	EXECUTE format('REVOKE CREATE ON SCHEMA %I FROM PUBLIC', current_schema());
	-- The functions keep this path, so that nothing of their callers stands in for a table.
	PERFORM set_config('search_path', format('%I, pg_temp', current_schema()), true);
END $$;

CREATE TABLE IF NOT EXISTS motcua_admitted (login name, office text, PRIMARY KEY (login, office));

-- The offices whose rows the role writes that has signed in.
CREATE OR REPLACE FUNCTION motcua_offices() RETURNS SETOF text
LANGUAGE sql STABLE SECURITY DEFINER SET search_path FROM CURRENT
AS 'SELECT office FROM motcua_admitted WHERE login = session_user';

-- A table of this schema; null if there is none. The functions ask it before they name a table that may be missing.
CREATE OR REPLACE FUNCTION motcua_table(called text) RETURNS regclass
LANGUAGE sql STABLE SET search_path FROM CURRENT
AS $$ SELECT to_regclass(format('%I.%I', current_schema(), called)) $$;

CREATE OR REPLACE FUNCTION motcua_has_column(t regclass, called text) RETURNS boolean
LANGUAGE sql STABLE SET search_path FROM CURRENT
AS 'SELECT EXISTS (SELECT FROM pg_attribute WHERE attrelid = t AND attname = called AND NOT attisdropped)';

-- Whether the caller may replace a row that an office has exported (source) about the work of an office (subject).
-- An office's row about its own work is for that office alone. A copy gives way to the office that it is about, and to
-- the one that answers for the dossier.
CREATE OR REPLACE FUNCTION motcua_may_replace(source text, subject text, dossier text) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path FROM CURRENT AS $$
DECLARE
	own text[] := ARRAY(SELECT motcua_offices());
BEGIN
	IF source = ANY (own) OR subject = ANY (own) THEN
		RETURN true;
	ELSIF source = subject OR motcua_table('ho_so') IS NULL THEN
		RETURN false;
	END IF;
	RETURN EXISTS (SELECT FROM ho_so WHERE id_ho_so = dossier AND ma_co_quan = ANY (own));
END $$;

-- The same for an export, which leaves out a copy that it may not write. It never leaves out its own work.
CREATE OR REPLACE FUNCTION motcua_replaces(source text, subject text, dossier text, own_work boolean) RETURNS boolean
LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
	IF motcua_may_replace(source, subject, dossier) THEN
		RETURN true;
	ELSIF own_work THEN
		RAISE EXCEPTION 'office % has a row of dossier %; if this office has taken over from it, the owner runs: %',
			source, left(dossier, 12), format('SELECT motcua_admit(%L, %L)', session_user, source);
	END IF;
	RETURN false;
END $$;

CREATE OR REPLACE FUNCTION motcua_is_purpose(purpose text) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path FROM CURRENT AS $$
BEGIN
	IF motcua_table('dong_bo') IS NULL THEN
		RETURN false;
	END IF;
	RETURN NOT EXISTS (SELECT FROM dong_bo WHERE muc_dich <> purpose);
END $$;

-- Gives one table its policies, and opens it to the admitted roles. They only read the dictionary.
CREATE OR REPLACE FUNCTION motcua_protect(called text) RETURNS void
LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
DECLARE
	t regclass := motcua_table(called);
	own text := 'nguon IN (SELECT motcua_offices())';
	written text := own;
	replaced text := own;
	rights text := 'SELECT, INSERT, UPDATE, DELETE';
	admitted name;
BEGIN
	IF called = 'tu_dien' THEN
		rights := 'SELECT';
	ELSIF NOT EXISTS (SELECT FROM pg_policy WHERE polrelid = t AND polname = 'motcua_update') THEN
		IF called = 'dong_bo' THEN
			written := own || ' AND motcua_is_purpose(muc_dich)';
		ELSE
			replaced := format('%s OR motcua_may_replace(nguon, %s, id_ho_so)', own,
				CASE WHEN motcua_has_column(t, 'ma_co_quan') THEN 'ma_co_quan' ELSE 'NULL' END);
		END IF;
		EXECUTE format('ALTER TABLE %s ENABLE ROW LEVEL SECURITY', t);
		EXECUTE format('CREATE POLICY motcua_select ON %s FOR SELECT USING (true)', t);
		EXECUTE format('CREATE POLICY motcua_insert ON %s FOR INSERT WITH CHECK (%s)', t, written);
		EXECUTE format('CREATE POLICY motcua_update ON %s FOR UPDATE USING (%s) WITH CHECK (%s)', t, replaced, written);
		EXECUTE format('CREATE POLICY motcua_delete ON %s FOR DELETE USING (%s)', t, own);
	END IF;
	FOR admitted IN SELECT rolname FROM pg_roles WHERE rolname IN (SELECT login FROM motcua_admitted)
		AND NOT has_table_privilege(oid, t, CASE called WHEN 'tu_dien' THEN 'SELECT' ELSE 'UPDATE' END)
	LOOP
		EXECUTE format('GRANT %s ON %s TO %I', rights, t, admitted);
	END LOOP;
END $$;

-- Protects every table of the dictionary. After a table was dropped, it has all offices send their rows again.
CREATE OR REPLACE FUNCTION motcua_tidy() RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS $$
BEGIN
	IF motcua_table('tu_dien') IS NULL THEN
		RETURN;
	END IF;
	DELETE FROM tu_dien WHERE bang IN (
		SELECT bang FROM (SELECT DISTINCT bang FROM tu_dien) listed WHERE motcua_table(bang) IS NULL);
	IF FOUND AND motcua_table('dong_bo') IS NOT NULL THEN
		UPDATE dong_bo SET vi_tri = '';
	END IF;
	PERFORM motcua_protect(bang) FROM (SELECT DISTINCT bang FROM tu_dien) listed;
END $$;

-- Makes a table or adds the columns that it lacks. Words are its rows of the dictionary, the key first.
CREATE OR REPLACE FUNCTION motcua_define(called text, words jsonb) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS $$
DECLARE
	t regclass := motcua_table(called);
	fresh boolean := t IS NULL;
	c record;
BEGIN
	IF NOT EXISTS (SELECT motcua_offices()) OR called !~ '^[a-z0-9_]{1,63}$' OR jsonb_array_length(words) = 0
		OR motcua_table('tu_dien') IS NULL AND called <> 'tu_dien' THEN
		RAISE insufficient_privilege USING MESSAGE = format('the role %s may not make this table', session_user);
	ELSIF fresh THEN
		IF called <> 'tu_dien' THEN
			IF EXISTS (SELECT FROM tu_dien WHERE bang = called) THEN
				PERFORM motcua_tidy();
			END IF;
		END IF;
		EXECUTE format('CREATE TABLE %I.%I ()', current_schema(), called);
		t := motcua_table(called);
		EXECUTE format('COMMENT ON TABLE %s IS %L', t, words->0->>'mo_ta_bang');
	ELSIF NOT EXISTS (SELECT FROM tu_dien WHERE bang = called) THEN
		RAISE insufficient_privilege USING MESSAGE = format('%s is no table of an export', called);
	END IF;
	FOR c IN SELECT * FROM jsonb_to_recordset(words) AS (cot text, kieu text, y_nghia text) LOOP
		CONTINUE WHEN motcua_has_column(t, c.cot);
		IF c.kieu NOT IN ('text', 'bigint', 'numeric', 'boolean', 'date', 'timestamptz', 'jsonb') THEN
			RAISE EXCEPTION 'the type % is unknown; the owner runs the guard of this version', c.kieu;
		END IF;
		EXECUTE format('ALTER TABLE %s ADD COLUMN %I %s %s', t, c.cot, c.kieu,
			CASE WHEN called = 'dong_bo' THEN 'NOT NULL' WHEN c.cot = 'id_ho_so' THEN 'COLLATE "C"' END);
		EXECUTE format('COMMENT ON COLUMN %s.%I IS %L', t, c.cot, c.y_nghia);
	END LOOP;
	IF fresh THEN
		EXECUTE format('ALTER TABLE %s ADD PRIMARY KEY (%I)', t, words->0->>'cot');
		IF words->1->>'cot' = 'id_ho_so' THEN
			EXECUTE format('CREATE INDEX ON %s (id_ho_so)', t);
		END IF;
		PERFORM motcua_protect(called);
	END IF;
	INSERT INTO tu_dien (id, bang, cot, kieu, y_nghia, y_nghia_en, ca_nhan, mo_ta_bang, mo_ta_bang_en)
		SELECT called || '.' || cot, called, cot, kieu, y_nghia, y_nghia_en, ca_nhan, mo_ta_bang, mo_ta_bang_en
		FROM jsonb_populate_recordset(NULL::tu_dien, words)
		ON CONFLICT (id) DO UPDATE SET y_nghia = excluded.y_nghia, y_nghia_en = excluded.y_nghia_en,
			ca_nhan = excluded.ca_nhan, mo_ta_bang = excluded.mo_ta_bang, mo_ta_bang_en = excluded.mo_ta_bang_en;
END $$;

-- Lets a role write the rows of an office. Only the owner may.
CREATE OR REPLACE FUNCTION motcua_admit(role_name name, office_code text) RETURNS void
LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
DECLARE
	holder name := (SELECT pg_get_userbyid(relowner) FROM pg_class WHERE oid = motcua_table('motcua_admitted'));
BEGIN
	IF pg_has_role(role_name, holder, 'MEMBER')
		OR (SELECT rolbypassrls OR rolcreaterole FROM pg_roles WHERE rolname = role_name) THEN
		RAISE EXCEPTION 'the role % could lift the guard; give it no special right, and first run: %', role_name,
			format('REVOKE %I FROM %2$I; ALTER ROLE %2$I RESET role', holder, role_name);
	END IF;
	INSERT INTO motcua_admitted VALUES (role_name, upper(trim(office_code))) ON CONFLICT DO NOTHING;
	EXECUTE format('GRANT USAGE ON SCHEMA %I TO %I', current_schema(), role_name);
	PERFORM motcua_tidy();
END $$;

REVOKE ALL ON FUNCTION motcua_admit, motcua_protect FROM PUBLIC;
DO $$
DECLARE
	members text := (SELECT string_agg(rolname, ', ' ORDER BY rolname) FROM pg_roles
		WHERE rolcanlogin AND NOT rolsuper AND rolname <> current_user AND pg_has_role(oid, current_user, 'MEMBER'));
BEGIN
	PERFORM motcua_tidy();
	IF members IS NOT NULL THEN
		RAISE WARNING 'these roles are members of the owner, and can still change every row: %', members
			USING HINT = format('For each office among them: REVOKE %I FROM ROLE_NAME; '
				'ALTER ROLE ROLE_NAME RESET role; then admit it with motcua_admit.', current_user);
	END IF;
END $$;
COMMIT;
