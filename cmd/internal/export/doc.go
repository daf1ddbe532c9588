// Package export exports data: it writes the tables of [motcua/node/integration/dataset] to PostgreSQL, SQLite or
// Parquet. It runs beside the node, which never learns a database's password and never waits for one.
//
// # What it promises
//
//   - A batch and its cursor are one transaction. An export that is killed goes on from the cursor in the database.
//   - Many offices may write to one database. A dossier that two of them hold has one row.
//   - Under the [Guard], PostgreSQL lets no office change what another has exported of its own work.
//   - A database has one purpose, so personal data never joins tables that were opened to statisticians.
//   - Other programs' tables are left alone. No error message contains a password.
//
// SQLite is written through the program sqlite3, and Parquet by [motcua/cmd/internal/export/parquet]. As libraries
// they would add 6.8 MB and 10.4 MB to the program of every office.
package export
