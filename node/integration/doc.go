// Package integration holds what joins an office to other systems. The REST API is [motcua/node/web/api].
//
// # Packages
//
// Begin with national.
//
//   - national: the National Portal: its client, the bridge, and online payment.
//   - events: the event feed, and webhooks.
//   - dataset: the tables of the SQL and Parquet export.
//   - migrate, mapping: migration from a previous system, and what its columns mean.
package integration
