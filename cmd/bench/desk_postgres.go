package bench

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"sync/atomic"

	_ "github.com/lib/pq" // the driver "postgres"

	"motcua/cmd/bench/scratchpg"
)

// The peer of an acceptance is the same act in PostgreSQL, unsigned: a dossier of 1.5 KiB with three indexes, and its
// event. Every setting is the default, so a commit is on the disk when it returns.
const (
	deskTables = `
CREATE TABLE dossiers (
  id bigint PRIMARY KEY, code text NOT NULL, applicant text NOT NULL, due timestamptz NOT NULL, body bytea NOT NULL);
CREATE UNIQUE INDEX ON dossiers (code);
CREATE INDEX ON dossiers (applicant);
CREATE INDEX ON dossiers (due);
CREATE TABLE events (dossier bigint, seq int, body bytea NOT NULL, PRIMARY KEY (dossier, seq))`
	insertDossier = `INSERT INTO dossiers VALUES ($1, $2, $3, now() + interval '15 days', $4)`
	insertEvent   = `INSERT INTO events VALUES ($1, 0, $2)`
	insertBoth    = `WITH d AS (` + insertDossier + `) INSERT INTO events VALUES ($1, 0, $5)`

	dossierBytes = 1536
	eventBytes   = 300
)

// postgresDesks is a PostgreSQL with one connection for each desk.
type postgresDesks struct {
	server *scratchpg.Server
	db     *sql.DB
	desks  []postgresDesk
	last   atomic.Int64
}

// postgresDesk is a connection with its prepared statements.
type postgresDesk struct {
	conn                 *sql.Conn
	dossier, event, both *sql.Stmt
}

func openPostgresDesks(ctx context.Context, dir string, desks int) (p *postgresDesks, err error) {
	p = &postgresDesks{}
	if p.server, err = scratchpg.Start(dir); err != nil {
		return nil, err
	}
	if err = p.connect(ctx, desks); err != nil {
		return nil, errors.Join(fmt.Errorf("PostgreSQL: %w", err), p.close())
	}
	return p, nil
}

func (p *postgresDesks) connect(ctx context.Context, desks int) (err error) {
	if p.db, err = sql.Open("postgres", p.server.URL+"?sslmode=disable"); err != nil {
		return err
	}
	if _, err = p.db.ExecContext(ctx, deskTables); err != nil {
		return err
	}
	p.desks = make([]postgresDesk, desks)
	for i := range p.desks {
		d := &p.desks[i]
		if d.conn, err = p.db.Conn(ctx); err != nil {
			return err
		}
		for stmt, text := range map[**sql.Stmt]string{&d.dossier: insertDossier, &d.event: insertEvent,
			&d.both: insertBoth} {
			if *stmt, err = d.conn.PrepareContext(ctx, text); err != nil {
				return err
			}
		}
	}
	return nil
}

func (p *postgresDesks) close() error {
	for _, d := range p.desks {
		if d.conn != nil {
			d.conn.Close()
		}
	}
	if p.db != nil {
		p.db.Close()
	}
	return p.server.Close()
}

// next makes up a dossier and its event.
func (p *postgresDesks) next() (id int64, code, applicant string, dossier, event []byte) {
	id, body := p.last.Add(1), make([]byte, dossierBytes+eventBytes)
	rand.Read(body)
	return id, fmt.Sprintf("%s-261124-%07d", loneCode, id), rand.Text(), body[:dossierBytes], body[dossierBytes:]
}

// transaction is an acceptance as programs write it. The driver watches a context with a goroutine for each call, so
// it gets none: the peer is not to be slowed.
func (p *postgresDesks) transaction(desk int) error {
	d, ctx := p.desks[desk], context.Background()
	id, code, applicant, dossier, event := p.next()
	_, errBegin := d.conn.ExecContext(ctx, "BEGIN")
	_, errDossier := d.dossier.Exec(id, code, applicant, dossier)
	_, errEvent := d.event.Exec(id, event)
	_, errCommit := d.conn.ExecContext(ctx, "COMMIT")
	return errors.Join(errBegin, errDossier, errEvent, errCommit)
}

// statement is an acceptance in one round trip.
func (p *postgresDesks) statement(desk int) error {
	_, err := p.desks[desk].both.Exec(p.next())
	return err
}
