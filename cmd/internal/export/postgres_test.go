//go:build e2e && unix

package export

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"motcua/cmd/bench/scratchpg"
	"motcua/node/testkit/officetest"
)

func startPostgres(t *testing.T) *scratchpg.Server {
	s, err := scratchpg.Start("", "fsync=off", "timezone=Asia/Ho_Chi_Minh", "log_min_error_statement=panic")
	if errors.Is(err, scratchpg.ErrMissing) {
		t.Fatalf("%v: run apt-get install postgresql", err)
	}
	must(t, err)
	t.Cleanup(func() { s.Close() })
	return s
}

func TestPostgreSQL(t *testing.T) {
	server, schemas := startPostgres(t), 0
	address, password := server.URL, server.Password
	fresh := func(t *testing.T) testDB {
		schemas++
		to := fmt.Sprintf("%s?options=-csearch_path%%3Ds%d", address, schemas)
		db := testDB{t, to, []string{"psql", "-XAtq", "-v", "ON_ERROR_STOP=1", to}}
		db.ask(fmt.Sprintf("CREATE SCHEMA s%d", schemas))
		return db
	}
	testDatabase(t, fresh)
	n := officetest.NewProvince(t).WithFields().Offices[commune]

	t.Run("following outlasts a broken connection and a dropped table", func(t *testing.T) {
		db, written := fresh(t), 0
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		j := newJob(n, db.to, births)
		j.Once, j.Target.Every, j.Failed = false, 0, func(err error) { t.Log(err) }
		j.Done = func(Report) {
			db.expect("SELECT count(*) FROM ho_tich", fmt.Sprint(written))
			switch written++; written {
			case 2:
				db.ask("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'motcua';" +
					"DROP TABLE ho_tich")
			case 3:
				stop()
			}
			n.ReceivesBirth()
		}
		must(t, j.Run(ctx))
		db.expect("SELECT obj_description('ho_tich'::regclass)", "Hồ sơ lĩnh vực Hộ tịch")
	})

	t.Run("no error holds the password", func(t *testing.T) {
		for _, wrong := range []string{"WRONG", "WRONG%zz", "12/WRONG", "12#WRONG", "12?WRONG", "a@WRONG", "a WRONG"} {
			j, to := newJob(n, address, births), strings.Replace(address, password, wrong, 1)
			target, err := ParseTarget(to)
			if err == nil && target.Name == j.Target.Name {
				j.Target = target
				err = j.Run(t.Context())
			}
			if err == nil || strings.Contains(err.Error(), "WRONG") || !strings.Contains(err.Error(), "PGPASSWORD") {
				t.Errorf("%s: %v", wrong, err)
			}
		}
	})
}
