package export

import (
	"cmp"
	"context"
	"crypto/tls"
	"database/sql"
	"errors"
	"fmt"
	"net/netip"
	"net/url"
	"strings"
	"time"

	"github.com/lib/pq"

	"motcua/node/integration/dataset"
)

const (
	connectTime   = 20 * time.Second
	statementTime = 10 * time.Minute // a batch over a slow line, behind those of other offices
	exportLock    = 0x6d6f74637561   // "motcua"
)

func postgresTarget(address string) (Target, error) {
	// The parser's errors quote the address. A mark in a password would have a part of it read as host or database.
	u, err := url.Parse(address)
	if err != nil || u.Opaque != "" || strings.Contains(address, "#") || strings.Contains(u.Path+u.RawQuery, "@") {
		return Target{}, errors.New("the address cannot be read; write postgres://USER@HOST:PORT/DATABASE, " +
			"and give the password in PGPASSWORD or ~/.pgpass, or with marks like @ / ? # % percent-encoded")
	}
	cfg, err := pq.NewConfig(address)
	if err != nil {
		return Target{}, err
	}
	if cfg.SSLMode == "" {
		cfg.SSLMode = defaultTLS(cfg)
	}
	cfg.ConnectTimeout = cmp.Or(cfg.ConnectTimeout, connectTime)
	cfg.ApplicationName = cmp.Or(cfg.ApplicationName, "motcua")
	name := fmt.Sprintf("postgres://%s@%s:%d/%s", cfg.User, cfg.Host, cfg.Port, cfg.Database)
	return Target{Name: name, Every: 250 * time.Millisecond, open: func(t dataset.Terms) (sink, error) {
		c, err := pq.NewConnectorConfig(cfg)
		if err != nil {
			return nil, err
		}
		c.Dialer(patientDialer{statementTime})
		return &database{engine: postgres{sql.OpenDB(c)}, dialect: postgresDialect, terms: t}, nil
	}}, nil
}

// defaultTLS lets no data leave the machine unless the server has proven its name.
func defaultTLS(cfg pq.Config) pq.SSLMode {
	addr, _ := netip.ParseAddr(cfg.Host)
	if (cfg.Host == "localhost" || addr.IsLoopback()) && !cfg.Hostaddr.IsValid() && len(cfg.Multi) == 0 {
		return pq.SSLModePrefer
	}
	return pq.SSLModeVerifyFull
}

var postgresDialect = dialect{
	columns: "SELECT c.relname, a.attname FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid " +
		"JOIN pg_namespace n ON n.oid = c.relnamespace WHERE n.nspname = current_schema() " +
		"AND c.relkind <> 'i' AND a.attnum > 0 AND NOT a.attisdropped",
	typeName: func(t dataset.Type) string { return string(t) },
	literal:  func(_ dataset.Type, s string) string { return pq.QuoteLiteral(s) },
	comments: true,
	bytewise: ` COLLATE "C"`,
	guard: "SELECT proname FROM pg_proc p JOIN pg_namespace n ON n.oid = p.pronamespace " +
		"WHERE n.nspname = current_schema() AND proname = 'motcua_offices'",
}

type postgres struct{ db *sql.DB }

// run sends one simple query, which PostgreSQL runs as one transaction.
func (p postgres) run(ctx context.Context, statements string) error {
	ctx, cancel := context.WithTimeout(ctx, statementTime)
	defer cancel()
	lock := fmt.Sprintf("SELECT pg_advisory_xact_lock(%d);\n", int64(exportLock))
	_, err := p.db.ExecContext(ctx, lock+statements)
	return withRemedy(err)
}

func (p postgres) query(ctx context.Context, statement string) (out [][]string, err error) {
	ctx, cancel := context.WithTimeout(ctx, statementTime)
	defer cancel()
	rows, err := p.db.QueryContext(ctx, statement)
	if err != nil {
		return nil, withRemedy(err)
	}
	defer rows.Close()
	names, err := rows.Columns()
	for err == nil && rows.Next() {
		row, into := make([]string, len(names)), make([]any, len(names))
		for i := range row {
			into[i] = &row[i]
		}
		out, err = append(out, row), rows.Scan(into...)
	}
	return out, errors.Join(err, rows.Err())
}

func (p postgres) close() { p.db.Close() }

// remedies are by SQLSTATE.
var remedies = map[string]string{
	"28P01": "give the password in PGPASSWORD or ~/.pgpass",
	"3D000": "make it with createdb",
	"3F000": "make the schema that search_path names; a guarded one must admit the user",
	"42501": "the user must own the schema and its tables, or be admitted by motcua_admit; " +
		"see manual/integration/databases.md",
	"22P05": "make the database with the encoding UTF8",
}

func withRemedy(err error) error {
	if e := pq.As(err); e != nil && remedies[string(e.Code)] != "" {
		return fmt.Errorf("%s; %s", e.Message, remedies[string(e.Code)])
	}
	if errors.Is(err, pq.ErrSSLNotSupported) || errors.As(err, new(*tls.CertificateVerificationError)) {
		return fmt.Errorf("%w; give the server a certificate and name its issuer with ?sslrootcert=FILE, "+
			"or choose another ?sslmode= inside a network that you trust", err)
	}
	return err
}
